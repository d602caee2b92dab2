## Guard: Debian's postgresql.service starts the clusters that pg_lsclusters(1) lists, if their start.conf says "auto".
config=@config@ data=@data@ port=@port@
pg_lsclusters --no-header | awk '{ sub(/\/+$/, "", $6); print "/etc/postgresql/" $1 "/" $2, $6, $3 }' | grep -q -x -F "$config $data $port" ||
  { echo "set data_directory to $data and port to $port in $config/postgresql.conf"; exit 1; }
grep -q '^auto' "$config/start.conf" || { echo "write 'auto' in $config/start.conf, and keep postgresql.service disabled"; exit 1; }
