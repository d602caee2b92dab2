#!/bin/sh
# 'lab up' with warm caches, and 'status', of examples/ha.yaml against commit e40a9e18.
# CAIRN_BENCH_OLDER names a built clone to compare with instead.
set -eu
cd "$(dirname "$0")/.."
. bench/support/common.sh

older=${CAIRN_BENCH_OLDER:-$own/older}
if [ -z "${CAIRN_BENCH_OLDER:-}" ]; then
  mkdir "$older"
  git archive e40a9e18 | tar -x -C "$older"
fi
file=$own/lab.yaml
sed 's/^cluster: ha$/cluster: bench-lab/' examples/ha.yaml > "$file"

counters() { ssh -F "$labs/bench-lab/ssh_config" db1 sh -s counters < bench/support/node-cost.sh; }

figures() { # CAIRN: a line with the milliseconds of 'lab up', and db1's processes and CPU time since its boot
  measure "$1" lab down -f "$file" > /dev/null
  up=$(measure "$1" lab up -f "$file")
  # again, if that run has filled a cache
  ! grep -q '^lab: .* once' "$log" || { figures "$1"; return; }
  echo "$up $(counters)"
}

# The launcher builds Cairn, and its first 'lab up' records Java's startup cache.
cat > "$own/warm.yaml" <<'END'
cluster: bench-warm
nodes: { a: { ssh: root@10.1.0.5 } }
layers: { fs: { type: ext4, over: /dev/disk/by-id/virtio-a, mount: /srv/a } }
lab: { memory: 768M, disks: { a: 64M } }
END
for cairn in ./cairn "$older/cairn"; do
  measure "$cairn" lab up -f "$own/warm.yaml" > /dev/null
  measure "$cairn" lab down -f "$own/warm.yaml" > /dev/null
done

figures "$older/cairn" > "$own/up-older"
figures ./cairn > "$own/up-today"
# in turn on one lab: the host's speed changes within minutes
for _ in 1 2 3 4 5; do
  measure "$older/cairn" status --lab -f "$file" >> "$own/status-older"
  measure ./cairn status --lab -f "$file" >> "$own/status-today"
done
for version in today older; do echo "$(median < "$own/status-$version") $(cat "$own/up-$version")"; done > "$own/figures"
printf '%-32s %8s %8s %6s\n' '' today older ratio
awk 'NR == 1 { split($0, today); next } {
  split("status, ms;lab up, ms;db1 after lab up, processes;db1 after lab up, CPU ms", names, ";")
  for (i = 1; i <= NF; i++) printf "%-32s %8d %8d %6.2f\n", names[i], today[i], $i, today[i] / $i
}' "$own/figures"
