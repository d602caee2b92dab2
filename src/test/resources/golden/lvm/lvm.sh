# Managed by Cairn. Changes here are overwritten; change the cluster file.
# sh lvm.sh activate|deactivate|boot|later GROUP DEVICE...
# Run by the units cairn-vg-GROUP.service: 'boot' for a volume group that is always active, the others for one over DRBD.
# The devices are the expected physical volumes.
set -eu
export LC_ALL=C LVM_SUPPRESS_FD_WARNINGS=1
verb=$1 group=$2
shift 2

say() { printf '%s: %s\n' "$group" "$*"; }

nodes() { while read -r device; do readlink -f "$device"; done | sort; }

# Prints the warnings in that file that concern this volume group or its devices: LVM also warns about all others.
warnings() {
  grep -q WARNING "$1" || return 0
  said=$1
  set -- -e "$group"
  for word in $(vgs --noheadings --options pv_uuid,pv_name -- "$group" 2> /dev/null); do
    set -- "$@" -e "$word"
  done
  grep WARNING "$said" | grep -w -F "$@" || true
}

switch_on() {
  say 'activating the logical volumes; for thin pools with many snapshots that can take half an hour'
  # the second attempt releases blocks of a thin pool that a power cut has leaked
  vgchange --activate y "$@" -- "$group" ||
    vgchange --activate y "$@" --config 'global/thin_check_options=["-q","--clear-needs-check-flag"]' -- "$group" || return 1
  udevadm settle --timeout=30 || true
}

# DRBD's backing disk shows the same volume group, and writes to that disk would not be replicated.
activate() {
  udevadm settle --timeout=30 || true
  beside=$(mktemp)
  trap 'rm -f "$beside"' EXIT
  found=$(vgs --noheadings --options pv_name -- "$group" 2> "$beside") || { cat "$beside" >&2; exit 1; }
  warned=$(warnings "$beside")
  [ -z "$warned" ] || { echo "$warned" >&2; exit 1; }
  found=$(echo "$found" | nodes)
  [ "$found" = "$(printf '%s\n' "$@" | nodes)" ] || {
    echo "$group: LVM finds it on $found, not on $*" >&2
    exit 1
  }
  begun=$(date +%s)
  switch_on
  [ $(($(date +%s) - begun)) -lt 60 ] || start_target
}

# At boot the target starts this unit and the layers over it together: those have timed out on their devices by now.
start_target() {
  target=$(systemctl show --property=PartOf --value -- "cairn-vg-$group.service")
  [ -z "$(systemctl show --property=Job --value -- "$target")" ] || systemctl start --no-block -- "$target"
}

# A file system that was just unmounted, or udev, may still hold a volume open for a moment. If the physical
# volume is gone, LVM cannot report on the volume group: then its device-mapper devices are checked.
deactivate() {
  mapped=/dev/mapper/$(printf '%s' "$group" | sed 's/-/--/g')-
  tries=0
  until vgchange --activate n -- "$group"; do
    ls -d "$mapped"[!-]* > /dev/null 2>&1 || return 0
    tries=$((tries + 1))
    [ "$tries" -lt 30 ] || return 1
    sleep 1
  done
}

is_whole() {
  missing=$(vgs --noheadings --options vg_missing_pv_count -- "$group" 2> /dev/null) && [ "$missing" -eq 0 ]
}

# Names the missing devices, for a message.
absent() {
  gone=
  for device in "$@"; do [ -b "$device" ] || gone="$gone $device"; done
  echo "${gone:- one of its devices, which LVM cannot find}"
}

# The layers above wait for this unit, so it must finish: with a device missing, it activates the complete volumes after a minute.
boot() {
  begun=$(date +%s)
  tries=0
  until is_whole; do
    [ $((tries % 10)) -gt 0 ] || say "waiting for$(absent "$@")"
    tries=$((tries + 1))
    [ "$tries" -lt 30 ] || break
    sleep 2
  done
  if is_whole && switch_on; then
    [ $(($(date +%s) - begun)) -lt 60 ] || resume
    return 0
  fi
  if is_whole; then why='LVM failed'; else why="missing$(absent "$@")"; fi
  say "$why: activating only the complete volumes now, and the others as soon as possible"
  switch_on --activationmode degraded || true
  resume
  systemd-run --quiet --collect --unit="cairn-later-$group" /bin/sh "$0" later "$group" "$@" || true
}

later() {
  pause=15
  until is_whole && switch_on; do
    sleep "$pause"
    # rescan for a disk that has come back: LVM remembers the devices on which it found nothing (lvm.conf(5), "hints")
    pvscan --cache > /dev/null 2>&1 || true
    # each attempt repeats the check of a pool that fails
    ! is_whole || pause=600
  done
  resume
}

# systemd waits 90 s for a device (systemd-system.conf(5), DefaultDeviceTimeoutSec=): the units over the volume group
# have timed out by now. Only enabled units are started.
resume() {
  for unit in $(over "cairn-vg-$group.service" | sort -u); do
    [ "$(systemctl is-enabled -- "$unit" 2> /dev/null)" != enabled ] || systemctl start --no-block -- "$unit"
  done
}

over() {
  # names with a backslash come quoted, as in "srv-my\\x2ddata.mount"
  for above in $(systemctl show --property=RequiredBy,WantedBy --value -- "$1" | sed 's/"//g; s/\\\\/\\/g'); do
    case $above in
      *.target) ;;
      *)
        echo "$above"
        over "$above"
        ;;
    esac
  done
}

case $verb in
  activate | deactivate | boot | later) "$verb" "$@" ;;
  *) echo "unknown command: $verb" >&2; exit 64 ;;
esac
