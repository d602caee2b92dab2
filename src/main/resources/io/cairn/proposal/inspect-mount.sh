## Probe: a mounted file system, the services that use it, and each obstacle to putting it under DRBD.
## It follows data-paths.sh, data-names.sh, find-jobs.sh and idle-users.sh.
## Inputs: mount named with_commands
obstacle() { echo "obstacle $*"; }
column() { findmnt --noheadings --nofsroot --output "$1" --mountpoint "$mount"; }
property() { systemctl show --property="$1" --value -- "$2"; }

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

## inspect_links DIRECTORY: such as PostgreSQL's pg_wal, and its tablespaces in pg_tblspc.
inspect_links() {
  find "$1" -xdev -maxdepth 4 -type l -xtype d | while read -r link; do
    case $(readlink -f "$link")/ in "$mount"/* | /usr/share/* | /usr/lib/* | /etc/*) ;; *) obstacle "$link leads to data that would not be replicated" ;; esac
  done
}

## The running services that stop with these units.
dependents() {
  for each; do property RequiredBy,BoundBy "$each"; done | tr ' ' '\n' | grep '\.service$' | while read -r each; do
    ! systemctl --quiet is-active -- "$each" || echo "$each"
  done
}

users() {
  find /proc/[0-9]*/cwd /proc/[0-9]*/fd -maxdepth 1 \( -lname "$mount" -o -lname "$mount/*" \) 2> /dev/null |
    cut -d / -f 3 | sort -u | while read -r pid; do
      ## the survey itself may run below the SSH server's unit
      sed -n '/\/ssh[.@]/d; s|^0::/system.slice/\(.*/\)\{0,1\}\([^/]*\.service\).*|\2|p' "/proc/$pid/cgroup" 2> /dev/null
    done
  dependents "$mount_unit"
}

## Debian's postgresql@17-main.service is a part of postgresql.service.
with_umbrellas() {
  sort -u | while read -r each; do
    property PartOf "$each" | grep -x '[^ ]*\.service' || echo "$each"
    dependents "$each"
  done | sort -u
}

is_loaded() { [ "$(property LoadState "$1")" = loaded ]; }
is_certain() { echo "$busy" | grep -q -x -F -e "$service"; }

## A service that is only suspected prevents nothing.
unfit() { ! is_certain || obstacle "$@"; }

inspect_services() {
  for each in $named; do
    is_loaded "$each" || obstacle "--service $each: the first server has no such unit, or it is masked"
  done
  busy=$({ users; for each in $named; do ! is_loaded "$each" || property Id "$each"; done; } | with_umbrellas | with_umbrellas)
  for service in $({ echo "$busy"; idle_services | with_umbrellas; } | sort -u); do
    is_certain || echo "idle $service"
    file=$(property FragmentPath "$service")
    package=$(dpkg-query --search "/usr${file#/usr}" "${file#/usr}" 2> /dev/null | sed -n '1s/:.*//p')
    case $package in
      '') unfit "$service depends on it, and is not from a package" ;;
      cron | systemd* | docker* | containerd* | podman | libvirt* | lxc* | nfs-* | samba | openssh*) unfit "$service uses it, and cannot become a service layer" ;;
      *) echo "service $service $package" ;;
    esac
    (moving=$mount shared='' accepted='' node_specific='' data_paths)
    [ "$service" != postgresql.service ] || pg_lsclusters --no-header | while read -r version name port state _ data _; do
      ## postgresql.service starts only the clusters whose start.conf says "auto" (pg_createcluster(1))
      [ "$state" = down ] || ! grep -q -s -E '^[[:space:]]*(manual|disabled)' "/etc/postgresql/$version/$name/start.conf" ||
        obstacle "write 'auto' in /etc/postgresql/$version/$name/start.conf"
      case $data/ in
        "$mount"/*) inspect_links "$data"; [ "$state" = down ] || echo "postgresql $port" ;;
        *) obstacle "the PostgreSQL cluster $version/$name has its data in $data" ;;
      esac
    done
  done
}

if source=$(column SOURCE); then
  device=$(readlink -f "$source")
  mount_unit=$(systemd-escape --path --suffix=mount "$mount")
  echo "source $source"
  echo "format $(column FSTYPE)"
  inspect_mounts
  inspect_fstab
  inspect_links "$mount"
  # shellcheck disable=SC2034 # for the other parts
  links=$(links_to_mount)
  inspect_services
  inspect_settings
  inspect_sockets
  find_jobs "$with_commands"
else
  obstacle "$mount is not a mount point; the data needs a file system of its own"
fi
echo 'inspected all'
