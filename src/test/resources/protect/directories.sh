# shellcheck shell=sh disable=SC2034,SC2317 # the steps use the variables, and call the functions
# A server whose file system "root" has the directories db and www, and a new file system for each; in a private mount
# namespace. Only systemd is faked. Its one service is running while the file "running" exists.
cd "$1" || exit
mount -t tmpfs units /etc/systemd/system
truncate --size 32M root.img db.img
truncate --size 8M www.img
for name in root db www; do
  mkfs.ext4 -q -I 256 "$name.img"
  losetup --find --show "$name.img" > "$name.device"
  # the device is detached once this shell has ended (losetup(8))
  case $name in root) exec 4< "$(cat root.device)" ;; db) exec 5< "$(cat db.device)" ;; www) exec 6< "$(cat www.device)" ;; esac
  losetup --detach "$(cat "$name.device")"
done
mkdir root
mount "$(cat root.device)" root
mkdir -p 'root/db/#temp' root/www
echo first > root/db/table
echo hidden > 'root/db/#temp/table'
echo page > root/www/index
: > running

mounts="$1/root/db $1/root/www" record=$1/record resource=r0 services=app.service scratch=$1/scratch
entries="ext4:$(cat db.device):$1/root/db ext4:$(cat www.device):$1/root/www"
mkdir "$record"
echo "$mounts" > "$record/directories"

progress() { :; }
journalctl() { :; }
before_stop() { :; }

systemctl() {
  verb=$1
  for unit; do
    case $verb:$unit in
      is-active:app.service) if [ -e running ]; then echo active; else echo inactive; fi ;;
      is-enabled:app.service) echo enabled ;;
      start:app.service | start:r0.target) : > running ;;
      stop:app.service) before_stop; rm -f running ;;
      start:*.mount) mountpoint -q "root/${unit%.mount}" || mount "$(cat "${unit%.mount}.device")" "root/${unit%.mount}" ;;
      stop:*.mount) ! mountpoint -q "root/${unit%.mount}" || umount "root/${unit%.mount}" ;;
    esac
  done
}

xargs() {
  case $* in
    *systemctl*)
      shift
      set -- "$@" "$(cat)"
      "$@" ;;
    *) command xargs "$@" ;;
  esac
}

# All that a copy must keep of the files in a directory.
describe() (
  cd "$1" || exit
  find . -mindepth 1 ! -type d -printf '%p %y %m %U %G %s %T@ %n %l\n' -o -printf '%p %m %U %G\n' | sort
  find . -type f -exec cksum {} + | sort
  find . ! -type l -print0 | sort -z | xargs -0 getfacl --skip-base
  stat --format='%a %u %g' .
)
