#!/bin/sh
# The resync of a large resource against the slower of link and disk, and the writes that an application keeps meanwhile.
set -eu
cd "$(dirname "$0")/.."
. bench/support/common.sh

file=$own/resync.yaml
cat > "$file" <<'END'
cluster: bench-resync
nodes:
  n1: { ssh: root@10.1.0.5, address: 10.0.254.1 }
  n2: { ssh: root@10.1.0.6, address: 10.0.254.2 }
networks:
  replication: { subnet: 10.0.254.0/30, interface: eth1 }
layers:
  vg:   { type: vg, over: /dev/disk/by-id/virtio-data }
  pool: { type: thinpool, over: vg, size: 24G }
  disk: { type: thin, over: pool, size: 20G }
  r0:   { type: drbd, over: disk, prefer: n1 }
lab: { disks: { data: 32G } }
END
on() { timeout 600 ssh -n -F "$labs/bench-resync/ssh_config" "$@"; }

# Emulated nodes cannot fill 1 Gbit/s or a hard disk of 120 MiB/s. So both, and the rates that Cairn has chosen, are divided by 30.
# The lab's NICs report no speed, so Cairn has chosen for 1 Gbit/s, which 33 Mbit/s stand for; its ceiling follows the link.
scale_rates() { # MBIT
  options=$(awk -v link="$1" '$1 == "c-max-rate" { $2 *= link / 33 }
    $1 ~ /^((resync|c-max|c-min)-rate|c-fill-target)$/ { printf "--%s=%d ", $1, $2 / 30 }' "$own/chosen")
  for node in n1 n2; do on $node "drbdsetup disk-options 0 $options"; done
}
# field 48 is KiB/s (fio(1), terse output, version 3)
writes() {
  on n1 "fio --name=bench --filename=/dev/drbd0 --direct=1 --rw=write --bs=128k --ioengine=libaio --iodepth=4 --minimal --terse-version=3 $*" |
    awk -F ';' '$1 == 3 { print int($48) }'
}
application() { writes --size=16M --time_based --runtime=20; }
resync_rate() { # KiB/s
  on n2 'sleep 5; cat /proc/uptime /proc/drbd; sleep 20; cat /proc/uptime /proc/drbd' |
    awk -F 'oos:' '/^[0-9]+\./ { time[++n] = $0 + 0 } NF == 2 { left[n] = $2 } END { print int((left[1] - left[2]) / (time[2] - time[1])) }'
}
row() { # TEXT MBIT MIB: the link and the disks
  measure ./cairn lab link delay n1 n2 --ms 0 --mbit "$2" -f "$file" > /dev/null
  for node in n1 n2; do throttle bench-resync $node 0 "$3" data; done
  scale_rates "$2"
  limit=$(($2 * 122 < $3 * 1024 ? $2 * 122 : $3 * 1024))
  alone=$(application)
  on n2 drbdadm resume-sync r0
  idle=$(resync_rate)
  busy=$(application)
  on n2 drbdadm pause-sync r0
  echo "$1: idle resync $idle of $limit KiB/s, ratio $(ratio "$idle" $limit); writes $busy of $alone KiB/s, ratio $(ratio "$busy" "$alone")"
}

fresh_nodes "$file"
measure ./cairn apply --yes --lab -f "$file" > /dev/null
# unwritten blocks would be resynchronized as discards
writes --size=320M > /dev/null
# the replicas are equal, so only checksums would cross the link
for node in n1 n2; do on $node 'sed -i /csums-alg/d /etc/drbd.d/r0.res; drbdadm adjust r0'; done
on n1 drbdsetup show r0 > "$own/chosen"
scale_rates 33
on n2 'drbdadm invalidate r0; until grep -q SyncTarget /proc/drbd; do sleep 1; done; drbdadm pause-sync r0'
row 'the link is slower' 33 13
row 'the disks are slower' 66 4
