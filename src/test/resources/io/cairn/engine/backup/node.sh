#!/bin/sh
# sh node.sh DIRECTORY RESTIC CASE, in a mount and PID namespace of its own.
# Makes this machine look like a node to DIRECTORY/backup.sh, with an empty repository, and runs the case.
set -eu
export LC_ALL=C PATH="$1/bin:/usr/sbin:/usr/bin:/sbin:/bin"
work=$1 real_restic=$2 scenario=$3 fixtures=$(cd "$(dirname "$0")" && pwd)
home=/var/lib/cairn/backup
mkdir "$work/bin" "$work/etc" "$work/repository"
cd "$work"
cp "$real_restic" bin/real-restic
cp "$scenario" case.sh
cp -a /etc/passwd /etc/group /etc/ld.so.cache etc
ln -s "$(realpath /usr/bin/awk)" bin/awk

# Its key has the password "test" and the lowest cost for scrypt: "restic init" would make each call take half a second.
mkdir repository/data repository/index repository/keys repository/locks repository/snapshots
base64 --decode "$fixtures/repository-config.base64" > repository/config
cp "$fixtures/repository-key.json" "repository/keys/$(sha256sum < "$fixtures/repository-key.json" | cut -c 1-64)"

mount --bind etc /etc
for directory in /run /srv /mnt /var/lib /var/cache; do mount -t tmpfs -o mode=0755 test $directory; done
# as systemd has it
mount --make-shared /srv
mv repository /mnt/backup
mkdir -p $home
echo test > $home/password
cat > $home/settings <<'END'
cluster=c to=/mnt/backup at=00:00 keep='--keep-daily 14 --keep-weekly 8 --keep-monthly 12'
END

# program NAME: puts the shell on the standard input first in the PATH
program() { { echo '#!/bin/sh'; cat; } > "$work/bin/$1"; chmod +x "$work/bin/$1"; }
# The script's restic runs the shell in before-COMMAND first, where a case has written one.
program restic <<END
[ ! -e "$work/before-\$1" ] || . "$work/before-\$1"
exec real-restic "\$@"
END
# there is no device-mapper here
program lvs <<'END'
exit 5
END

restic() { RESTIC_PASSWORD=test real-restic --no-cache --repo /mnt/backup "$@"; }
node() { sh "$work/backup.sh" "$@"; }
ids() { restic snapshots --json --tag "$1" | grep -o '"short_id":"[^"]*"' | cut -d '"' -f 4; }
nobody() { setpriv --reuid=65534 --regid=65534 --clear-groups "$@"; }

# file_system TYPE NAME: a new one at /srv/NAME
file_system() {
  truncate --size=300M "$work/$2.img"
  "mkfs.$1" -q "$work/$2.img" > /dev/null
  mkdir -p "/srv/$2"
  mount -o loop "$work/$2.img" "/srv/$2"
}
# volume NAME SIZE: $device, over the sparse file NAME.img; the kernel detaches it when the case ends (losetup(8), --detach)
volume() {
  truncate --size="$2" "$work/$1.img"
  device=$(losetup --find --show "$work/$1.img")
  mkfifo "$work/$1.open"
  { echo > "$work/$1.open"; exec sleep infinity; } < "$device" > /dev/null 2>&1 &
  read -r _ < "$work/$1.open"
  losetup --detach "$device"
}
scribble() { dd if=/dev/urandom of="$device" bs=1M seek="$1" count="$2" iflag=fullblock conv=fsync status=none; }
# From now on the script's restic cannot read that file.
unreadable() {
  chown 65534 "$1"
  chmod 600 "$1"
  echo 'exec setpriv --bounding-set=-dac_override,-dac_read_search real-restic "$@"' > "$work/before-backup"
}

failed() { echo "FAILED: $*" >&2; exit 1; }
same() { [ "$1" = "$2" ] || failed "expected '$2', but it is '$1'"; }
has() { case $1 in *"$2"*) ;; *) failed "expected '$2' in '$1'" ;; esac; }
absent() { [ ! -e "$1" ] || failed "$1 exists"; }
# refused TEXT COMMAND...: it fails, and says that
refused() {
  expected=$1
  shift
  if output=$("$@" 2>&1); then failed "'$*' succeeded: $output"; fi
  has "$output" "$expected"
}

# shellcheck source=/dev/null
. ./case.sh
echo 'end of the case'
