## The built-in data check of PostgreSQL, run in a copy of the node. A server that answers may still lack a locale, which it
## checks after the login (postinit.c, CheckMyDatabase), or a library or a tablespace, which it opens at their first use.
place=@place@ checked=''
session() { PGOPTIONS='-c lc_messages=C' runuser -u "$owner" -- psql --cluster "$version/$cluster" -X -q -A -t -w "$@"; }
sql() { session -c "$1" < /dev/null; }
## PostgreSQL's own functions have OIDs below 16384 (transam.h, FirstNormalObjectId). A library may refuse to be loaded after
## the start, which is no fault (dfmgr.c has the messages).
check_database() {
  said=$(session 2>&1 << 'END'
select distinct format('load %L', probin) from pg_proc where probin is not null and oid >= 16384 \gexec
END
  ) || { printf '%s\n' "$said"; return 1; }
  ! printf '%s\n' "$said" | grep -E 'could not (access file|load library)|incompatible library'
}
cd / || exit
while read -r version cluster _ status owner directory _; do
  case $status:$(readlink -f -- "$directory")/ in online*:"$place"/*) checked=yes ;; *) continue ;; esac
  export PGDATABASE=template1
  if ! sql 'select 1' > /dev/null 2>&1; then
    # this change is discarded with the copy
    sed -i "1i local all $owner peer" "$(pg_conftool --short "$version" "$cluster" show hba_file)"
    pg_ctlcluster --skip-systemctl-redirect "$version" "$cluster" reload
    sleep 1
  fi
  # the size is null without the tablespace's directory (dbsize.c, calculate_tablespace_size)
  lost=$(sql "select spcname from pg_tablespace where spcname !~ '^pg_' and pg_tablespace_size(oid) is null") || exit 1
  [ -z "$lost" ] || { echo "the tablespace $lost has no data on this node"; exit 1; }
  databases=$(sql 'select datname from pg_database where datallowconn and datconnlimit <> -2') || exit 1
  printf '%s\n' "$databases" | while IFS= read -r PGDATABASE; do
    check_database || { echo "the database $PGDATABASE cannot be used"; exit 1; }
  done || exit 1
done << END
$(pg_lsclusters --no-header)
END
[ -n "$checked" ] || { echo "no PostgreSQL cluster runs with its data in $place"; exit 1; }
unset PGDATABASE
