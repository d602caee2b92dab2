## Guard: Debian's postgresql.service starts the clusters that pg_lsclusters(1) lists, if their start.conf says "auto".
# shellcheck disable=SC2013 # the names have no spaces
for process in $(grep -l -s -x -e postgres -e postmaster /proc/[0-9]*/comm); do
  data=$(readlink "${process%/comm}/cwd") || continue
  [ -e "$data/postmaster.pid" ] || continue
  found=
  for config in $(pg_lsclusters --no-header | awk '{ print "/etc/postgresql/" $1 "/" $2 ":" $6 }'); do
    [ "$(readlink -f "${config#*:}")" != "$data" ] || found=${config%%:*}
  done
  [ -n "$found" ] || { echo "no cluster of pg_lsclusters has the data directory $data"; exit 1; }
  grep -q '^auto' "$found/start.conf" || { echo "write 'auto' in $found/start.conf, on all nodes, and keep postgresql.service disabled"; exit 1; }
done
