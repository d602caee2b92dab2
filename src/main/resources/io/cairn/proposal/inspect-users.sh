## Functions that find the services and jobs which use the data, and the obstacles among them.
## They follow data-paths.sh, data-names.sh, find-jobs.sh and idle-users.sh.
## Inputs: mounts mount_unit named with_commands
obstacle() { echo "obstacle $*"; }
property() { systemctl show --property="$1" --value -- "$2"; }

## inspect_links DIRECTORY: such as PostgreSQL's pg_wal, and its tablespaces in pg_tblspc.
inspect_links() {
  find "$1/" -xdev -maxdepth 4 -type l -xtype d | while read -r link; do
    is_below "$(readlink -f "$link")" "$mounts /usr/share /usr/lib /etc" || obstacle "$link leads to data that would not be replicated"
  done
}

## The running services that stop with these units.
dependents() {
  for each; do property RequiredBy,BoundBy "$each"; done | tr ' ' '\n' | grep '\.service$' | while read -r each; do
    ! systemctl --quiet is-active -- "$each" || echo "$each"
  done
}

users() {
  for each in $mounts; do
    find /proc/[0-9]*/cwd /proc/[0-9]*/fd -maxdepth 1 \( -lname "$each" -o -lname "$each/*" \) 2> /dev/null
  done | cut -d / -f 3 | sort -u | while read -r pid; do
    ## the survey itself may run below the SSH server's unit
    sed -n '/\/ssh[.@]/d; s|^0::/system.slice/\(.*/\)\{0,1\}\([^/]*\.service\).*|\2|p' "/proc/$pid/cgroup" 2> /dev/null
  done
  [ -z "$mount_unit" ] || dependents "$mount_unit"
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
    (moving=$mounts shared='' accepted='' node_specific='' data_paths)
    [ "$service" != postgresql.service ] || pg_lsclusters --no-header | while read -r version name port state _ data _; do
      ## postgresql.service starts only the clusters whose start.conf says "auto" (pg_createcluster(1))
      [ "$state" = down ] || ! grep -q -s -E '^[[:space:]]*(manual|disabled)' "/etc/postgresql/$version/$name/start.conf" ||
        obstacle "write 'auto' in /etc/postgresql/$version/$name/start.conf"
      is_below "$data" "$mounts" || { obstacle "the PostgreSQL cluster $version/$name has its data in $data"; continue; }
      inspect_links "$data"
      [ "$state" = down ] || echo "postgresql $port"
    done
  done
}

inspect_users() {
  for each in $mounts; do inspect_links "$each"; done
  # shellcheck disable=SC2034 # for the other parts
  links=$(links_to_mounts)
  inspect_services
  inspect_settings
  inspect_sockets
  find_jobs "$with_commands"
}
