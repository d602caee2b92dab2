#!/bin/sh
# Sets up a scratch system that is both the node and its running container: lxc-attach only checks that it gets pipes.
# A package is installed if /var/lib/installed has its name, and the archive answers unless /var/lib/offline exists.
mkdir -p /usr/local/bin /etc/app /var/lib/installed
PATH=/usr/local/bin:$PATH
echo app:x:500:500::/:/bin/sh >> /etc/passwd
printf 'a\nb\n' > /etc/app/app.conf
: > /var/log/calls

program() { { echo '#!/bin/sh'; cat; } > "/usr/local/bin/$1"; chmod +x "/usr/local/bin/$1"; }
program progress < /dev/null
program sync < /dev/null
program dpkg < /dev/null
program lxc-info <<'END'
if [ -e /var/lib/stopped ]; then echo 'State: STOPPED'; else echo 'State: RUNNING'; fi
END
program lxc-attach <<'END'
for descriptor in 0 1 2; do [ -p /proc/self/fd/$descriptor ] || { echo "$descriptor is not a pipe"; exit 1; }; done
while [ "$1" != -- ]; do shift; done
shift
echo $$ > /run/attached
exec env -i "$@"
END
program dpkg-query <<'END'
while [ "$1" != -- ]; do format=$1; shift; done
for name; do
  [ ! -e "/var/lib/installed/$name" ] || case $format in *Package*) echo "installed $name" ;; *) echo installed ;; esac
done
END
program apt-get <<'END'
case $* in
  *Error-Mode=any*update) [ ! -e /var/lib/offline ] || { echo 'E: Failed to fetch' >&2; exit 100; } ;;
  *update) ;;
  *)
    while [ "$1" != -- ]; do shift; done
    shift
    case $* in *typo*) echo 'E: Unable to locate package typo' >&2; exit 100 ;; esac
    [ ! -e /var/lib/offline ] || { echo "E: Unable to locate package $1" >&2; exit 100; }
    echo "install $*" >> /var/log/calls
    for name; do : > "/var/lib/installed/$name"; done ;;
esac
END
# The user's daemon: it rejects the word "fatal", and quotes its configuration then.
program reload <<'END'
[ ! -e /var/lib/interrupt ] || { rm /var/lib/interrupt; kill -9 "$(cat /run/attached)"; exit 1; }
echo reload >> /var/log/calls
! grep -r -h fatal /etc/app
END
