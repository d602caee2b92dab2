#!/bin/sh
# The downtime of a move and the freeze of a backup, with a full dirty cache against an empty one.
set -eu
cd "$(dirname "$0")/.."
. bench/support/common.sh

file=$own/dirty.yaml
cat > "$file" <<'END'
cluster: bench-dirty
nodes:
  n1: { ssh: root@10.1.0.5, address: 10.0.254.1 }
  n2: { ssh: root@10.1.0.6, address: 10.0.254.2 }
networks:
  replication: { subnet: 10.0.254.0/30, interface: eth1 }
layers:
  vg:   { type: vg, over: /dev/disk/by-id/virtio-data }
  lv:   { type: lv, over: vg, size: 256M }
  r0:   { type: drbd, over: lv, prefer: n1 }
  data: { type: ext4, over: r0, mount: /srv/data }
backup: { to: /mnt }
lab: { disks: { data: 1G } }
END
on() { timeout 600 ssh -n -F "$labs/bench-dirty/ssh_config" "$@"; }

# The flush of 64 MiB takes 16 s.
dirty() { on "$1" "sync; dd if=/dev/zero of=/srv/data/file bs=1M count=$2 conv=notrunc status=none"; } # NODE MIB
downtime() { # MIB: the mean of a move and the way back
  dirty n1 "$1"; moved data n2 "$file"; first=$down
  dirty n2 "$1"; moved data n1 "$file"
  echo $(((first + down) / 2))
}
longest_gap() { awk 'NR > 1 && $1 - last > most { most = $1 - last } { last = $1 } END { print int(most * 1000) }'; }
freeze() { # MIB
  dirty n1 "$1"
  # shellcheck disable=SC2016 # for the node's bash
  on n1 ': > /run/frozen; while echo "${EPOCHREALTIME%???}"; do sleep 0.1; done > /srv/data/times &
    sh /usr/local/lib/cairn/backup.sh run data /srv/data > /dev/null; status=$?; kill $!; cat /srv/data/times; exit $status' > "$own/times-$1"
  on n1 cat /run/frozen | longest_gap
}
row() { # TEXT FUNCTION
  # the emulator translates the code in the first run
  $2 0 > /dev/null
  empty=$($2 0)
  full=$($2 64)
  echo "$1: $full ms with 64 MiB dirty, $empty ms with none, ratio $(ratio "$full" "$empty")"
}

fresh_nodes "$file"
for node in n1 n2; do on $node mount -t tmpfs backups /mnt; done
measure ./cairn apply --yes --lab -f "$file" > /dev/null
for node in n1 n2; do
  on $node 'systemctl stop cairn-backup-data.timer; sysctl -q vm.dirty_writeback_centisecs=0 vm.dirty_background_ratio=50 vm.dirty_ratio=60'
  throttle bench-dirty $node 0 4 data
done
on n1 "printf '%s\n' '#!/bin/sh' 'date +%s.%N >> /run/frozen' 'exec /usr/sbin/fsfreeze \"\$@\"' | install /dev/stdin /usr/local/sbin/fsfreeze"
row 'freeze of a backup' freeze
echo "longest pause of a writer, also before the freeze: $(longest_gap < "$own/times-64") ms and $(longest_gap < "$own/times-0") ms"
row 'downtime of a move' downtime
