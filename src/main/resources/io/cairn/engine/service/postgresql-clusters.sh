## Probe: each PostgreSQL cluster that this node can start, with its start mode, port and data directory.
## The conditions are those of Debian's postgresql-generator (postgresql-common).
for conf in /etc/postgresql/*/*/postgresql.conf; do
  dir=${conf%/*}
  name=${dir#/etc/postgresql/}
  [ -x "/usr/lib/postgresql/${name%/*}/bin/postgres" ] || continue
  start=auto
  [ ! -e "$dir/start.conf" ] || start=$(awk '{ sub(/#.*/, "") } NF { print $1 }' "$dir/start.conf")
  name=${name%/*}-${name#*/}
## systemd follows start.conf only from its next reload on
  if [ -L "/run/systemd/generator/postgresql.service.wants/postgresql@$name.service" ]; then
    [ "$start" = auto ] || start=until-reload
  elif [ "$start" = auto ]; then
    start=after-reload
  fi
  awk -F "[ \t\r='#]+" -v cluster="$name $start" -v port=5432 '
    { sub(/^[ \t]+/, "") } $1 == "port" { port = $2 } $1 == "data_directory" { data = $2 }
    END { print "postgresql", cluster, port, data }' "$conf"
done
