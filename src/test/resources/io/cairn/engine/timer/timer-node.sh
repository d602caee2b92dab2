#!/bin/sh
# A node with a clock that the test sets, an imitated systemctl, and the real systemd-analyze.
mkdir -p /usr/local/bin /srv/my-data
mount -t tmpfs data /srv/my-data
export PATH="/usr/local/bin:$PATH"
cat > /usr/local/bin/systemctl <<'END'
#!/bin/sh
case $* in
  *TimersCalendar*) sed -n 's/^OnCalendar=..*/{ & ; next_elapse=(null) }/p' /etc/systemd/system/cairn-timer-tidy.timer ;;
  *ActiveEnter*) date --date="2027-01-04 $ACTIVATED" '+ActiveEnterTimestamp=@%s' ;;
  'is-active -- '*) echo "${JOB:-inactive}" ;;
esac
END
cat > /usr/local/bin/date <<'END'
#!/bin/sh
[ "$*" != +%s ] || set -- --date="${NOW:-now}" +%s
exec /usr/bin/date "$@"
END
chmod +x /usr/local/bin/*
tidy() { sh /usr/local/lib/cairn/timers/tidy.sh "$1"; }
begin() { # TIME
  read -r INVOCATION_ID < /proc/sys/kernel/random/uuid
  export INVOCATION_ID NOW="2027-01-04 $1"
  if tidy begin > /dev/null 2>&1; then echo "$1 runs"; else echo "$1 exit $?"; fi
}
end() { SERVICE_RESULT=$1 EXIT_STATUS=${2-} tidy end; }
failure() { tidy report | grep '^failure' || echo fine; }
