## The functions for the services and the record on the server that has the data.
## Inputs: disk mounts record resource services
refuse() { echo "$*" >&2; exit 1; }

# replace FILE COMMAND...: gives the file that output, atomically and durably
replace() {
  file=$1; shift
  mkdir -p "${file%/*}"
  [ ! -e "$file" ] || cp -p "$file" "$file.cairn-new"
  "$@" > "$file.cairn-new"
  sync "$file.cairn-new"
  mv "$file.cairn-new" "$file"
  sync --file-system "$file"
}

# The services, the units that are part of them, and their sockets and timers.
# shellcheck disable=SC1003,SC2020 # tr unquotes escaped names
all_units() {
  for service in $services; do
    echo "$service"
    systemctl show --property=ConsistsOf,TriggeredBy --value -- "$service"
  done | tr -s ' "\\' '\n\n\\' | grep . | sort -u
}

# After I/O errors, a service may be between two restarts.
running_units() {
  for unit in $(all_units); do
    case $(systemctl is-active -- "$unit") in active | reloading | refreshing | activating) echo "$unit" ;; esac
  done
}

stop_units() { # UNIT...
  [ $# != 0 ] || return 0
  @reportedStop@
}

record_services() {
  replace "$record/units" all_units
  replace "$record/running" running_units
  replace "$record/enabled" echo "$(for unit in $(all_units); do [ "$(systemctl is-enabled -- "$unit")" != enabled ] || echo "$unit"; done)"
}

enable_recorded_services() { xargs --no-run-if-empty systemctl enable --quiet --no-reload -- < "$record/enabled"; }

start_recorded_services() {
  # a service that failed with the disk may have reached its start limit
  all_units | xargs --no-run-if-empty systemctl reset-failed -- 2> /dev/null || true
  # shellcheck disable=SC2013 # unit names have no spaces
  for unit in $(cat "$record/running"); do
    # an upgrade may have removed an instance since
    ! all_units | grep -q -x -F -e "$unit" || systemctl start -- "$unit"
  done
  # services that were added to the cluster file later
  for unit in $services; do
    grep -q -x -F -e "$unit" "$record/units" || systemctl enable --quiet --now -- "$unit"
  done
}

# shellcheck disable=SC2086 # a list of paths
require_mount() {
  for unit in $(all_units | grep '\.service$'); do
    replace "/etc/systemd/system/$unit.d/protect-$resource.conf" printf '[Unit]\nAssertPathIsMountPoint=%s\n' $mounts
  done
}

users_of() { # DIRECTORY
  find /proc/[0-9]*/cwd /proc/[0-9]*/fd -maxdepth 1 \( -lname "$1" -o -lname "$1/*" \) 2> /dev/null | cut -d / -f 3 | sort -u
}

# Saves a stop that would be in vain.
refuse_other_users() {
  own=$(all_units | sed 's,^,/,')
  for each in $mounts; do
    for pid in $(users_of "$each"); do
      { group=$(cat "/proc/$pid/cgroup") && name=$(cat "/proc/$pid/comm"); } 2> /dev/null || continue
      printf '%s\n' "$group" | grep -q -F -e "$own" || refuse "$each is in use by $name (PID $pid). No service was stopped."
    done
  done
}

# Also false while the file system is mounted in another mount namespace.
is_closed() {
  for _ in 1 2 3 4 5; do
    case $(readlink -f "$disk") in
      /dev/dm-*) [ "$(dmsetup info --columns --noheadings --options open "$disk" | tr -d ' ')" != 0 ] || return 0 ;;
      # O_EXCL fails on a block device that is mounted or held (open(2)); perl-base is an essential package
      *) ! perl -MFcntl -e 'sysopen(F, shift, O_RDONLY | O_EXCL) or exit 1' "$disk" || return 0 ;;
    esac
    sleep 1
  done
  return 1
}
