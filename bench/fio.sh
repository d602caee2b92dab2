#!/bin/sh
# I/O through all layers of examples/vps.yaml against a plain disk, and with and without a cache.
set -eu
cd "$(dirname "$0")/.."
. bench/support/common.sh

# The disks of a lab are files in the page cache of this machine: as fast as its memory. So the first figures tell what
# the layers cost the processor. For the cache, which is for disks that are slower than SSDs, the hard disks are held
# back to what one does: 150 requests and 150 MiB a second.
fio() {
  # without the container; beside the stack a plain disk, and two equal volumes of which one has a cache
  sed -e 's/^cluster: vps$/cluster: bench-fio/' -e '/^  shop: /d' -e '/^failover:/,$d' examples/vps.yaml > "$own/fio.yaml"
  cat >> "$own/fio.yaml" <<'END'
  plain:     { type: ext4, over: { livenode1: /dev/disk/by-id/virtio-plain }, mount: /srv/plain }
  slow:      { type: lv, over: VG1, on: hdd, size: 256M, nodes: [livenode1] }
  slowdata:  { type: ext4, over: slow, mount: /srv/slow }
  quick:     { type: lv, over: VG1, on: hdd, size: 256M, nodes: [livenode1], cache: { on: ssd, size: 256M, mode: writethrough } }
  quickdata: { type: ext4, over: quick, mount: /srv/quick }
failover: manual
lab:
  system: debian/12
  memory: 1G
  disks: { hdd1: 20G, hdd2: 20G, ssd1: 5G, ssd2: 5G, plain: 1G }
END
  fresh_nodes "$own/fio.yaml"
  measure ./cairn apply --yes --lab -f "$own/fio.yaml" > /dev/null
  echo "                                    plain disk   all layers   ratio"
  compare plain shop
  # what the other two replicas cost, over the lab's emulated network
  ssh -n -F "$labs/bench-fio/ssh_config" livenode1 'drbdadm disconnect r0 && drbdadm disconnect r0-lower'
  echo "without the other replicas          plain disk   all layers   ratio"
  compare plain shop
  # what is read again and again is in the cache before the disks become slow
  fio_on quick randread 4k 20 > /dev/null
  throttle bench-fio livenode1 150 150 hdd1 hdd2
  echo "hard disks held back to 150/s       no cache     cache        ratio"
  compare slow quick
  ./cairn lab down -f "$own/fio.yaml" > "$log" 2>&1
}
compare() { # two directories below /srv
  while read -r title mode block unit; do
    one=$(fio_on "$1" "$mode" "$block" 10 "$unit")
    other=$(fio_on "$2" "$mode" "$block" 10 "$unit")
    printf '%-28s %7s   %10s   %10s   %5s\n' "$(echo "$title" | tr _ ' ')" "$unit" "$one" "$other" "$(ratio "$other" "$one")"
  done <<'END'
4k_random_reads randread 4k /s
4k_random_writes,_each_synced randwrite 4k /s
sequential_writes write 1M KiB/s
END
}
# requests or KiB a second, past the node's own page cache (fio(1), terse output, version 3)
fio_on() { # DIRECTORY below /srv, MODE, BLOCK size, SECONDS, UNIT
  case $2 in randwrite) sync=--fdatasync=1 ;; write) sync=--end_fsync=1 ;; *) sync= ;; esac
  ssh -n -F "$labs/bench-fio/ssh_config" livenode1 "fio --name=bench --filename=/srv/$1/bench --size=64M --direct=1 \
    --ioengine=psync --rw=$2 --bs=$3 $sync --time_based --runtime=$4 --minimal --terse-version=3" > "$log" || {
    cat "$log" >&2
    echo "bench: fio failed on $1" >&2
    exit 1
  }
  awk -F ';' -v mode="$2" -v unit="${5:-/s}" '$1 == 3 { at = mode == "randread" ? 7 : 48; print int($(unit == "/s" ? at + 1 : at)) }' "$log"
}

fio
