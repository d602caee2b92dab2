#!/bin/sh
# The commits of PostgreSQL during a rehearsal on a thick snapshot, against those without one.
set -eu
cd "$(dirname "$0")/.."
. bench/support/common.sh

file=$own/rehearsal.yaml
cat > "$file" << 'END'
cluster: bench-rehearsal
nodes:
  db1: { ssh: root@10.1.0.5, address: 10.0.254.1 }
  db2: { ssh: root@10.1.0.6, address: 10.0.254.2 }
networks:
  replication: { subnet: 10.0.254.0/30, interface: eth1 }
layers:
  vg: { type: vg, over: /dev/disk/by-id/virtio-data }
  db: { type: service, unit: postgresql, packages: [postgresql], rehearse: { every: "*-02-29 04:00" },
        storage: { over: vg, size: 512M, mount: /var/lib/postgresql } }
lab: { system: debian/13, memory: 1G, disks: { data: 2G } }
END
ssh_config=$labs/bench-rehearsal/ssh_config
# shellcheck disable=SC2029 # for the node's shell
on() { ssh -F "$ssh_config" "$@"; }

# pgbench reports the commits of each second
rate() { # COMMAND...: the mean while it runs
  first=$(on db1 'wc -l < progress')
  measure "$@" > /dev/null
  on db1 "tail -n +$((first + 1)) progress" | awk '$1 == "progress:" { sum += $4; count++ } END { printf "%.1f", sum / count }'
}
rehearse() { on db2 'systemctl start cairn-rehearse-db.service && [ ! -e /var/lib/cairn/rehearsal/db.inconclusive ] && [ ! -e /var/lib/cairn/rehearsal/db.failed ]'; }

measure ./cairn lab up -f "$file" > /dev/null
measure on db1 'cd / && runuser -u postgres -- pgbench --initialize --quiet && until grep -q ds:UpToDate/UpToDate /proc/drbd; do sleep 1; done' > /dev/null
on db1 'setsid --fork runuser -u postgres -- pgbench --client=2 --time=3600 --progress=1 < /dev/null > /dev/null 2> progress'
measure on db1 'until grep -q "^progress: 10" progress; do sleep 1; done' > /dev/null
for _ in 1 2; do
  without=$(rate sleep 20)
  during=$(rate rehearse)
  echo "commits a second: $without without a rehearsal, $during during one; ratio $(ratio "$during" "$without")"
done
