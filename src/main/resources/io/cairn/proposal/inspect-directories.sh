## Probe: directories on a server's own file systems, the services that use them, and each obstacle to copying them.
## It follows inspect-users.sh.
## Inputs: mounts with_commands
holder() { findmnt --noheadings --raw --output "$1" --target "$directory" | tail -n 1; }

## In all mount namespaces (proc_pid_mountinfo(5)). systemd binds a directory onto itself for ReadWritePaths=.
bind_mounts() {
  top=$(holder TARGET) root=$(holder FSROOT)
  cat /proc/[0-9]*/mountinfo 2> /dev/null |
    awk -v device="$(holder MAJ:MIN)" -v inner="${root%/}${directory#"${top%/}"}" -v directory="$directory" \
      '$3 == device && index($4 "/", inner "/") == 1 && $5 != directory substr($4, length(inner) + 1) { print $5 }' | sort -u
}

inspect_directory() {
  [ -d "$directory" ] || { obstacle "$directory is not a directory"; return; }
  real=$(readlink -f -- "$directory")
  [ "$real" = "$directory" ] || { obstacle "$directory leads through a link; name $real"; return; }
  ! mountpoint --quiet -- "$directory" || { obstacle "$directory is a mount point, which can only be protected alone"; return; }
  case $(holder FSTYPE):$(holder SOURCE) in
    *:/dev/drbd*) obstacle "$directory is on DRBD already" ;;
    ext[34]:* | xfs:*) ;;
    ## rsync takes a subvolume for another file system; its root has this inode (btrfs-subvolume(8))
    btrfs:*) find "$directory" -mindepth 1 -xdev -type d -inum 256 -printf 'obstacle %p is a Btrfs subvolume, and would not be copied\n' ;;
    *) obstacle "$directory is on $(holder FSTYPE), not on ext4, XFS or Btrfs" ;;
  esac
  findmnt --raw --noheadings --output TARGET | while read -r target; do
    ! is_below "$target" "$directory" || obstacle "$target is mounted below $directory"
  done
  findmnt --fstab --raw --noheadings --output SOURCE,TARGET | while read -r from target; do
    case " $from/ $target/" in *" $directory/"*) obstacle "/etc/fstab mounts $from at $target" ;; esac
  done
  bind_mounts | while read -r target; do obstacle "$directory is also mounted at $target, perhaps in a container"; done
  for each in "$directory.before-cairn" "$directory.cairn-undo"; do
    [ ! -e "$each" ] || obstacle "$each is left from an earlier protection; rename or remove it"
  done
}

## The usage of the whole file system is an upper limit.
usage() { # DU-OPTION DF-COLUMN
  used=$(timeout 20 du --summarize --one-file-system "$1" -- "$directory" 2> /dev/null | cut -f 1)
  echo "${used:-$(df --block-size=1 --output="$2" -- "$directory" | tail -n 1 | tr -d ' ')}"
}

measure() {
  echo "directory $directory $(usage --block-size=1 used) $(usage --inodes iused)"
  dpkg-query --search "$directory" 2> /dev/null | sed -n 's/: \/.*//p' | tr -d , | tr ' ' '\n' | sed 's/:.*//; s/^/owner /'
}

for directory in $mounts; do
  inspect_directory
  [ "$with_commands" = 0 ] || [ ! -d "$directory" ] || measure
done
# shellcheck disable=SC2034 # for the other parts
mount_unit='' unmounted=inside
inspect_users
echo 'inspected all'
