## Probe: the node's locales, and the defaults with which Debian's package creates a PostgreSQL cluster
## (postgresql-common, maintscripts-functions, set_system_locale).
for each in $(locale -a 2> /dev/null); do echo "locale $each"; done
[ ! -r /etc/default/locale ] || while read -r each || [ -n "$each" ]; do
  case $each in LANG=* | LC_*=*) printf 'locale-default %s\n' "$each" ;; esac
done < /etc/default/locale
! each=$(readlink /etc/localtime) || echo "time-zone ${each#*/zoneinfo/}"
