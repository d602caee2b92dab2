## Probe: a mounted file system, the services that use it, and each obstacle to putting it under DRBD.
## It follows inspect-users.sh.
## Inputs: mount
column() { findmnt --noheadings --nofsroot --output "$1" --mountpoint "$mount"; }

inspect_mounts() {
  [ "$(column FSROOT)" = / ] || obstacle "$mount is a subvolume or a bind mount, not a whole file system"
  findmnt --raw --noheadings --nofsroot --output TARGET,SOURCE | while read -r target from; do
    case $target in
      "$mount") ;;
      "$mount"/*) obstacle "$target is mounted below it" ;;
      *) [ "$from" != "$source" ] || obstacle "it is also mounted at $target" ;;
    esac
  done
  # shellcheck disable=SC2016 # the inner shell expands it
  hidden=$(unshare --mount --propagation private sh -ec 'umount --no-mtab --lazy "$1"; ls -A "$1"' sh "$mount") ||
    obstacle 'the directory below the mount cannot be read'
  [ -z "$hidden" ] || obstacle "the mount hides files in $mount; move them away through a bind mount of the parent file system"
  case $(column FSTYPE) in
    btrfs) btrfs inspect-internal dump-super "$source" | grep -q '^num_devices[[:space:]]*1$' ;;
    ext4) ! dumpe2fs -h "$source" 2> /dev/null | grep -q '^Journal device' ;;
    xfs) ! column OPTIONS | grep -q -e logdev= -e rtdev= ;;
  esac || obstacle 'the file system has a second device'
  case $(column FSTYPE):$(column LABEL) in xfs:*' '*) obstacle 'xfs_io could not restore a label with a space' ;; esac
}

inspect_fstab() {
  ## the types of /home and /srv (systemd-gpt-auto-generator(8))
  case $(lsblk --nodeps --noheadings --output PARTTYPE "$device") in 933ac7e1-* | 3b8f8425-*)
    obstacle "systemd may mount a partition of this type without /etc/fstab; change the type to 'Linux filesystem'" ;;
  esac
  findmnt --fstab --evaluate --raw --noheadings --output SOURCE,TARGET,OPTIONS | while read -r from target options; do
    if [ "$(readlink -f "$from")" = "$device" ] && [ "${target%/}" = "$mount" ]; then echo "fstab $options"
    elif [ "$(readlink -f "$from")" = "$device" ]; then obstacle "/etc/fstab also mounts it at $target"
    else case " $from/ $target/" in *" $mount/"*) obstacle "/etc/fstab mounts $from at $target" ;; esac
    fi
  done
  [ ! -e "/etc/systemd/system/$mount_unit" ] || obstacle "it has the unit file /etc/systemd/system/$mount_unit"
}

if source=$(column SOURCE); then
  device=$(readlink -f "$source")
  mount_unit=$(systemd-escape --path --suffix=mount "$mount")
  echo "source $source"
  echo "format $(column FSTYPE)"
  inspect_mounts
  inspect_fstab
  inspect_users
else
  obstacle "$mount is not a mount point; the data needs a file system of its own"
fi
echo 'inspected all'
