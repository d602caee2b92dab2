#!/bin/sh
# Writes and a full resync with Cairn's DRBD settings, DRBD's defaults and LINBIT's tuning, on a fast and a delayed link.
set -eu
cd "$(dirname "$0")/.."
. bench/support/common.sh

# "stock" restores the defaults of drbd.conf-8.4(5). "guide" adds the User's Guide 8.4, "Optimizing DRBD throughput", without the
# settings that need a battery-backed write cache.
file=$own/drbd.yaml
cat > "$file" <<'END'
cluster: bench-drbd
nodes:
  alpha: { ssh: root@10.1.0.5, address: 10.0.254.1 }
  beta:  { ssh: root@10.1.0.6, address: 10.0.254.2 }
networks:
  replication: { subnet: 10.0.254.0/30, interface: eth1 }
layers:
  cairn: { type: drbd, over: /dev/disk/by-id/virtio-a, prefer: alpha, rate: 100M }
  stock: { type: drbd, over: /dev/disk/by-id/virtio-b, prefer: alpha, rate: 100M, options: { max-buffers: 2048, max-epoch-size: 2048, c-fill-target: 50K, c-min-rate: 250K } }
  guide: { type: drbd, over: /dev/disk/by-id/virtio-c, prefer: alpha, rate: 100M, options: { sndbuf-size: 512K, al-extents: 3389, c-fill-target: 50K, c-min-rate: 250K } }
lab: { system: debian/12, memory: 768M, disks: { a: 64M, b: 64M, c: 64M } }
END

on() { ssh -n -F "$labs/bench-drbd/ssh_config" "$@"; }
# field 48 is KiB/s, field 49 requests/s (fio(1), terse output, version 3)
writes() { # RESOURCE, FIELD, options of fio
  on alpha "fio --name=bench --filename=\$(drbdadm sh-dev $1) --direct=1 --time_based --runtime=8 --minimal --terse-version=3 $3" |
    awk -F ';' -v field="$2" '$1 == 3 { print int($field) }'
}
synced() { writes "$1" 49 '--rw=randwrite --bs=4k --fdatasync=1'; }
sequential() { writes "$1" 48 '--rw=write --bs=1M --ioengine=libaio --iodepth=8'; }
resync() { measure on beta "drbdadm invalidate $1 && until [ \"\$(drbdadm dstate $1)\" = UpToDate/UpToDate ]; do sleep 0.2; done"; }
row() { printf '%-34s %8s %8s %8s\n' "$2" "$($1 cairn)" "$($1 stock)" "$($1 guide)"; }
table() {
  printf '%-34s %8s %8s %8s\n' "$1" Cairn DRBD guide
  row synced '4 KiB random writes, synced, /s'
  row sequential 'sequential writes, KiB/s'
  row resync 'resync of 64 MiB, ms'
}

fresh_nodes "$file"
measure ./cairn apply --yes --lab -f "$file" > /dev/null
table 'fast link'
measure ./cairn lab link delay alpha beta --ms 20 -f "$file" > /dev/null
table 'link delayed by 20 ms'
