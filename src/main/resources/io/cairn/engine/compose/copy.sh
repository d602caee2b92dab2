## The part of compose.sh that runs a copy of the application, for the restore test or a rehearsal.
## Inputs: daemon isolation mount name root run
# shellcheck shell=bash disable=SC2317,SC2329

# The containers know their files by path, so the copy is mounted over the file system, in this unit only.
copy_unit=cairn-trial-$name.service
run_copy() { # COPY SYSTEMD-RUN-ARGUMENT...
  [ -e "$1$root/current" ] || fail "the copy has no version of $name"
  [ ! -s "$1$root/current/outside" ] ||
    fail "a copy of $name could write to $(head -n 1 "$1$root/current/outside"): it needs try-backup: false, and no rehearse"
  trap 'systemctl stop -- "$copy_unit" 2> /dev/null || :' EXIT
  systemd-run --quiet --wait --pipe --collect --unit="$copy_unit" "${isolation[@]/#/--property=}" \
    --property="RuntimeDirectory=${run#/run/}_trial" --setenv="CAIRN_RESTORED_COPY=$(stat --format=%d:%i -- "$1$mount")" "${@:2}"
}
start_copy() {
  [ "$(stat --format=%d:%i -- "$mount")" = "$CAIRN_RESTORED_COPY" ] || fail 'the copy was not found'
  open_project
  start_daemon &> "$run/dockerd.log"
  MAINPID=$daemon start_containers
  await_healthy
}
kill_copy() { systemctl kill --signal=KILL -- "$copy_unit"; }

trial() { run_copy "$1" --property="RequiresMountsFor=$mount" --property=RuntimeMaxSec=1h "$0" serve_copy; } # COPY
serve_copy() {
  # the backup script's own path to the copy exists only in its mount namespace
  mount --bind "$mount/.cairn/trial$mount" "$mount"
  start_copy
}

# The unit must not require the mount, which would promote the standby. The snapshot is mounted only in the caller's
# namespace, so the unit mounts it again. CHECK is passed as input, since systemd expands variables in arguments.
rehearse() { # COPY CHECK
  local device type options memory
  read -r device type options < <(findmnt --noheadings --output SOURCE,FSTYPE,OPTIONS --mountpoint "$1$mount")
  memory=$(awk '$1 == "MemAvailable:" { printf "%.0f", $2 * 768 }' /proc/meminfo)
  run_copy "$1" --property="MemoryMax=$memory" --property=OOMScoreAdjust=1000 "$0" serve_snapshot "$device" "$type" "$options" <<< "$2"
}
serve_snapshot() { # DEVICE TYPE OPTIONS
  local check took
  check=$(cat)
  mount --types "$2" --options "$3" -- "$1" "$mount"
  start_copy
  took=$SECONDS
  PATH=/usr/local/sbin:/usr/local/bin:$PATH sh -c "$check" || fail "'check' ended with exit status $?"
  printf '\n%s\n' $took
}
