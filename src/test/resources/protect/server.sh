# shellcheck shell=sh disable=SC2317 # the probe calls the functions
# An empty server with a volume at /srv, in private namespaces. Only systemd, dpkg and lsblk are faked.
[ $$ = 1 ] || exit 1
awk=$(readlink -f /usr/bin/awk)
mount -t tmpfs in/etc /etc
mkdir /etc/alternatives
ln -s "$awk" /etc/alternatives/awk
: > /etc/fstab
for each in /home /opt /root /srv /usr/local /usr/share /var; do mount -t tmpfs "in$each" "$each"; done
mkdir -p /srv/www /var/www /etc/php/8.4/fpm /etc/nginx/sites-enabled
ip address add 10.1.0.5/24 dev lo

# put FILE LINE...
put() {
  to=$1; shift
  mkdir -p "${to%/*}"
  printf '%s\n' "$@" > "$to"
  chmod +x "$to"
}

site() {
  put /etc/nginx/sites-available/site "$@"
  ln -s ../sites-available/site /etc/nginx/sites-enabled/
}

lsblk() { :; }

systemctl() {
  case $* in
    *LoadState*typo*) echo not-found ;;
    *LoadState*) echo loaded ;;
    *=Id\ *) echo "$5" ;;
    *=FragmentPath\ *) echo "/usr/lib/systemd/system/$5" ;;
  esac
}

# shellcheck disable=SC2016 # the script expands it
put /usr/local/bin/dpkg-query '#!/bin/sh' 'echo "$(basename "$2" .service): $2"'
export PATH=/usr/local/bin:/usr/sbin:/usr/bin LC_ALL=C
