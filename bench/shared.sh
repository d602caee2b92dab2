#!/bin/sh
# Shared file access on GFS2, GlusterFS and plain NFS.
set -eu
cd "$(dirname "$0")/.."
. bench/support/common.sh

# The example clusters, without what serves pages. NFS is a directory of one server, as /etc/exports has it.
shared() {
  echo "accesses a second            one server: reads  writes   two at once: reads  writes"
  for way in gfs2 gluster; do
    sed -e "s/^cluster: .*/cluster: bench-$way/" -e '/^  \(nginx\|ip[12]\):/d' -e '/^    /d' -e '/^firewall:/d' "examples/$way.yaml" > "$own/$way.yaml"
    fresh_nodes "$own/$way.yaml"
    measure ./cairn apply --yes --lab -f "$own/$way.yaml" > /dev/null
    accesses "$way" "$way"
    if [ $way = gluster ]; then
      ssh_config=$labs/bench-gluster/ssh_config
      measure ssh -n -F "$ssh_config" g1 'apt-get -qq update && apt-get -qq install --yes --no-install-recommends nfs-kernel-server &&
        mkdir /srv/brick/plain && echo "/srv/brick/plain *(rw,sync,no_root_squash,no_subtree_check)" > /etc/exports && exportfs -ra' > /dev/null
      for node in web1 web2; do
        measure ssh -n -F "$ssh_config" $node 'apt-get -qq update && apt-get -qq install --yes --no-install-recommends nfs-common &&
          mount -t nfs 10.1.0.11:/srv/brick/plain /srv/www' > /dev/null
      done
      accesses nfs "$way"
    fi
    ./cairn lab down -f "$own/$way.yaml" > "$log" 2>&1
  done
}
accesses() { # TITLE, and whose file
  one=$(load_from "$own/$2.yaml" web1)
  two=$(load_from "$own/$2.yaml" web1 web2)
  printf '%-28s %17s %7s %20s %7s\n' "$1" ${one% *} ${one#* } ${two% *} ${two#* }
}
load_from() { # FILE NODE...: reads and writes a second, of all of them together
  cluster=$1
  shift
  asking=
  for node in "$@"; do
    ./cairn load www --for 30s --from "$node" --json --lab -f "$cluster" > "$own/load-$node" 2> "$own/failed-$node" &
    asking="$asking $!"
  done
  for one in $asking; do wait "$one" || { cat "$own"/failed-* >&2; exit 1; }; done
  for node in "$@"; do grep -o '"perSecond" *: *[0-9.]*' "$own/load-$node"; done |
    awk -F : '{ sum[NR % 2] += $2 } END { printf "%d %d\n", sum[1], sum[0] }'
}

shared
