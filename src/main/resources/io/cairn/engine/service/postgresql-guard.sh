# sh postgresql-guard.sh VERSION/NAME: fails if that PostgreSQL cluster was replaced on another node.
# pg_upgradecluster(1) keeps the old data directory, and records the change only in that node's /etc/postgresql.
# shellcheck disable=SC3013 # dash has -nt and -ef
data=$(sed -n "s/^data_directory *= *'\([^']*\)'.*/\1/p" "/etc/postgresql/$1/postgresql.conf")
# after a crash the cluster was in use to the end
[ -e "$data/global/pg_control" ] && [ ! -e "$data/postmaster.pid" ] || exit 0

# A server writes its command line to postmaster.opts when it starts, and pg_control when it stops (PostgreSQL, "Database File Layout").
for options in /var/lib/postgresql/*/*/postmaster.opts "$data"/../*/postmaster.opts "$data"/../../*/*/postmaster.opts; do
  [ -f "$options" ] || continue
  [ "$options" -nt "$data/global/pg_control" ] || continue
  IFS='"' read -r _ _ _ successor _ _ _ setting _ < "$options"
  # a copy of a data directory names its original
  [ "$successor" -ef "${options%/*}" ] || continue
  case $setting in config_file=/etc/postgresql/*) conf=${setting#*=} ;; *) continue ;; esac
  [ ! -e "$conf" ] || continue
  echo "PostgreSQL $1 is not started: $successor was started after its last shutdown, and this node lacks $conf." >&2
  echo "Copy /etc/postgresql from the node that has that file. If $1 does have the current data: rm $successor/postmaster.opts" >&2
  exit 1
done
