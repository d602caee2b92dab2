#!/bin/sh
# Sets up a scratch system with a running app.service, which proxy.service requires, and edge.service in turn.
# Time passes only in sleep. A word in a file below /etc/app decides how the daemon takes a start or a reload:
#   fatal  the job fails            crash  the job succeeds, and the daemon exits 2 s later
#   slow   it answers after 100 s   loop   likewise, but Restart= starts it again
mkdir -p /usr/local/bin /etc/app/15/conf.d /run/units
PATH=/usr/local/bin:$PATH
echo app:x:500:500::/:/bin/sh >> /etc/passwd
printf 'a\nb\nc\n' > /etc/app/app.conf
: > /var/log/calls
echo '0.0 0' > /run/units/uptime
mount --bind /run/units/uptime /proc/uptime
echo 0 > /run/units/loaded
echo 0 > /run/units/invocation

program() { { echo '#!/bin/sh'; echo 'cd /run/units; IFS=. read -r now _ < uptime; read -r loaded < loaded'; cat; } > "/usr/local/bin/$1"; chmod +x "/usr/local/bin/$1"; }
program progress < /dev/null
program journalctl <<'END'
grep -r -h '' /etc/app | sed 's/^/journal: /'
END
program ask <<'END'
[ ! -e app.service.down ] && { ! grep -r -q slow /etc/app || [ $((now - loaded)) -ge 100 ]; }
END
program sleep <<'END'
now=$((now + $1))
echo "$now.0 0" > uptime
[ $((now - loaded)) = 2 ] || exit 0
! grep -r -q crash /etc/app || : > app.service.down
! grep -r -q loop /etc/app || echo "$now again" > invocation
END
program systemctl <<'END'
case $* in
  *CanReload*) echo CanReload=yes ;;
  *InvocationID*) cat invocation ;;
  *RequiredBy*app.service) echo proxy.service ;;
  *RequiredBy*proxy.service) echo edge.service ;;
  *is-active*) [ ! -e "$4.down" ] ;;
  daemon-reload) echo daemon-reload >> /var/log/reloads ;;
  start*) shift 2; for unit; do rm -f "$unit.down"; done ;;
  reload* | restart*)
    [ ! -e interrupt ] || { rm interrupt; kill -9 $PPID; }
    echo "$1" >> /var/log/calls
    echo "$now" > loaded
    [ "$1" = reload ] || { echo "$now" > invocation; rm -f app.service.down; }
    grep -r -q fatal /etc/app || exit 0
    [ "$1" = reload ] || touch app.service.down proxy.service.down edge.service.down
    exit 1 ;;
esac
END
