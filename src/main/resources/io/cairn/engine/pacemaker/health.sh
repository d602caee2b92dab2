#!/bin/sh
# Sourced by the resource agent "stack": whether the systemd units over $resource work, as a client would see it.
# shellcheck disable=SC2034,SC2154

read_clock() { read -r now rest < /proc/uptime; now=${now%.*}; }

# The units that do the work of one without a process, such as postgresql.service (systemd.unit(5), Wants= and PartOf=).
parts() {
  case $1 in cairn-* | *.mount) return 0 ;; esac
  # PARTS
}

dead_parts() {
  case $1 in cairn-* | *.mount) return 0 ;; esac
  # DEAD PARTS
}

# A unit without a process of its own, with no running part and at least one failed part: it never came up.
has_only_failed_parts() {
  [ "$main_pid" = 0 ] && all=$(parts "$unit") && [ -n "$all" ] || return 1
  # shellcheck disable=SC2086
  case " $(systemctl is-active -- $all | tr '\n' ' ')" in
    *' active '* | *' activating '* | *' reloading '*) return 1 ;;
    *' failed '*) ;;
    *) return 1 ;;
  esac
}

# One query for all units that stop with this one; it succeeds if any has failed (systemctl(1), is-failed).
has_broken_parts() {
  case $unit in cairn-* | *.mount) return 1 ;; esac
  # shellcheck disable=SC2086
  [ -n "$consists_of" ] && systemctl --quiet is-failed -- $consists_of || return 1
  [ -n "$(dead_parts "$unit")" ] || has_only_failed_parts
}

# Prints a paragraph for each unit, in the order of the arguments, and stops at an error (systemctl-show.c, verb_show).
show_units() {
  [ $# = 0 ] || systemctl show --property=ActiveState,NRestarts,Where,Job,MainPID,ConsistsOf -- "$@"
}

# Reads the next paragraph of show_units.
read_unit() {
  active='' restarts=0 where='' job='' main_pid='' consists_of=''
  while IFS='=' read -r key value && [ -n "$key" ]; do
    case $key in
      ActiveState) active=$value ;;
      NRestarts) restarts=$value ;;
      Where) where=$value ;;
      Job) job=$value ;;
      MainPID) main_pid=$value ;;
      ConsistsOf) case $value in *\"*) consists_of=$(parts "$unit") ;; *) consists_of=$value ;; esac ;; # an escaped name is quoted
    esac
  done
  [ -n "$active" ]
}

# With RestartSec= of some seconds a unit never reaches systemd's start limit, and so never fails. Here three restarts
# within five minutes count as a failure.
is_looping() {
  [ "$restarts" != 0 ] || { [ ! -e "$run/restarts-$unit" ] || rm -f "$run/restarts-$unit"; return 1; }
  counted=$restarts since=0
  [ ! -e "$run/restarts-$unit" ] || read -r counted since < "$run/restarts-$unit"
  if [ "$since" = 0 ] || [ $((now - since)) -gt 300 ] || [ "$restarts" -lt "$counted" ]; then
    echo "$restarts $now" > "$run/restarts-$unit"
    return 1
  fi
  [ $((restarts - counted)) -ge 2 ]
}

# With Linux 6.1.176 an aborted ext4 fails writes, but is listed as rw, and passes the fsync of a directory. The kernel logs
# this line again after such writes (fs/ext4/super.c, ext4_handle_error). Without a recorded error no process is started.
is_aborted() {
  for each in /sys/fs/ext4/*; do
    [ -e "$each/errors_count" ] && read -r count < "$each/errors_count" && [ "$count" != 0 ] &&
      [ "$(cat "/sys/class/block/${each##*/}/dev")" = "$(mountpoint --fs-devno -- "$where")" ] &&
      dmesg | grep -E "EXT4-fs \(${each##*/}\): (mounted|unmounting|Remounting) filesystem" |
      tail -n 1 | grep -q 'Remounting filesystem read-only' && return 0
  done
  return 1
}

# After an error ext4 and XFS may still be listed as rw, but fail every fsync (fs/ext4/fsync.c, fs/xfs/xfs_file.c).
is_writable() {
  [ ! -e "/etc/systemd/system/$unit" ] || while IFS='=' read -r key value; do
    case $key:,$value, in Options:*,ro,*) return 0 ;; esac
  done < "/etc/systemd/system/$unit"
  if [ ! -w "$where" ] || is_aborted; then echo 'it is read-only' >&2; return 1; fi
  sync -- "$where"
}

# Less than two of PostgreSQL's WAL segments, or half of a smaller file system; or no inode. Btrfs counts no inodes.
is_full() {
  for each in $mounts; do
    # shellcheck disable=SC2046
    set -- $(stat --file-system --format='%a %S %d %c %b' -- "$(systemctl show --property=Where --value -- "$each")")
    [ $# = 5 ] || continue
    if [ $(($1 * $2)) -lt 33554432 ] && [ $((2 * $1)) -lt "$5" ]; then return 0; fi
    if [ "$4" != 0 ] && [ "$3" -lt 16 ]; then return 0; fi
  done
  return 1
}

# In the background: a check that touches a stalled device cannot be killed, and must not make the monitor time out.
begin_check() {
  checked="$checked $unit"
  if [ ! -s "$run/result-$unit" ] && [ -s "$run/checker-$unit" ]; then
    read -r checker < "$run/checker-$unit"
    ! kill -0 "$checker" 2> /dev/null || return 0
  fi
  : > "$run/result-$unit"
  {
    "$@" 2> "$run/reason-$unit"
    echo $? > "$run/result-$unit"
  } < /dev/null > /dev/null 2>&1 &
  echo $! > "$run/checker-$unit"
}

await_checks() {
  begun=$now
  for unit in $checked; do
    while [ ! -s "$run/result-$unit" ] && [ $((now - begun)) -lt 20 ]; do
      sleep 0.2
      read_clock
    done
  done
}

fail() { # KIND REASON
  failed="$failed $1:$unit"
  say warning "$unit $2"
}

forget_checks() { rm -f "$run/silent-$1" "$run/answered-$1" "$run/restarts-$1"; }

# The share of the last minute, in percent, in which a task waited for a CPU (Linux, Documentation/accounting/psi.rst).
cpu_pressure() { sed -n 's/^some .*avg60=\([0-9]*\).*/\1/p' "$1" 2> /dev/null | grep . || echo 0; }

# CPU starvation is not a hang, and a restart adds crash recovery to the load. Either the check itself did not reach its
# verdict on a saturated node, or it gave up while the service's own processes waited for a CPU, as stopped ones never do.
is_starved() {
  case $result:$reason in
    late:* | 124: | 137: | *'timed out') [ "$(cpu_pressure /proc/pressure/cpu)" -lt 50 ] || return 0 ;;
    *'no reply within'*) ;;
    *) return 1 ;;
  esac
  for each in "$unit" $(parts "$unit"); do
    group=$(systemctl show --property=ControlGroup --value -- "$each")
    [ -z "$group" ] || [ "$(cpu_pressure "/sys/fs/cgroup$group/cpu.pressure")" -lt 20 ] || return 0
  done
  return 1
}

# Prints each device whose clients (ap) wait for the peer (pe), with its write ticks, which grow when a write completes
# (DRBD User's Guide 8.4, "Performance indicators"; Linux, Documentation/block/stat.rst).
pending_on_peer() {
  while read -r key rest; do
    case $rest in
      *' pe:'[1-9]*' ap:'[1-9]*) read -r _ _ _ _ _ _ _ ticks _ < "/sys/block/drbd$number/stat" && echo "$number $ticks" ;;
      cs:*) number=${key%:} ;;
    esac
  done < /proc/drbd
}

# DRBD waits for a peer whose disk hangs for 'timeout' times 'ko-count' (drbd.conf(5)), and shows no suspension meanwhile.
# The answer holds for one more round, since the wait may end during a check.
waits_for_peer() {
  if [ -z "$peer_stalls" ]; then
    peer_stalls=no sample=$(pending_on_peer)
    if [ -n "$sample" ] && sleep 2 && pending_on_peer | grep -q -x -F "$sample"; then
      (say warning 'writes wait for the peer: this time does not count against a health check') # keeps $last_words
      peer_stalls=yes
      : > "$run/peer-stalled-$resource"
    elif rm "$run/peer-stalled-$resource" 2> /dev/null; then
      peer_stalls=yes
    fi
  fi
  [ "$peer_stalls" = yes ]
}

# Sets $tolerance for a silent unit. After a start, whoever asked for it, the first answer has as long as in 'cairn apply'.
read_patience() {
  read_tolerance "$unit"
  [ "$tolerance" != 0 ] && [ -z "$overdue" ] || return 0
  answered=$now
  [ ! -s "$run/answered-$unit" ] || read -r answered < "$run/answered-$unit"
  case $reason in *'shutting down') answered=-1 ;; *) stop_limit=0 ;; esac
  [ "$started" -le "$answered" ] || rm -f "$run/answered-$unit"
  [ ! -e "$run/answered-$unit" ] || return 0
  prolong_restart "$unit"
  for each in "${answer_limit:-300}" "${stop_limit:-0}"; do [ "$tolerance" -ge "$each" ] || tolerance=$each; done
}

# 75: it is alive, and still recovers its data.
judge_check() {
  result=late reason=''
  [ ! -s "$run/result-$unit" ] || read -r result < "$run/result-$unit"
  read -r reason < "$run/reason-$unit"
  case $result:$unit in
    0:* | 75:*)
      [ "$result" != 0 ] || echo "$now" > "$run/answered-$unit"
      for each in "$run/silent-$unit" "$run/hung-$unit"; do [ ! -e "$each" ] || rm -f "$each"; done
      return ;;
    late:*.mount) return ;;
    *.mount) fail fatal "is not writable: $reason"; return ;;
  esac
  ! waits_for_peer || { rm -f "$run/silent-$unit"; pending=yes; return; }
  ! may_be_frozen || { pending=yes; return; }
  ! is_under_way "$unit" || { rm -f "$run/silent-$unit"; prolong_restart "$unit"; pending=yes; return; }
  since=$begun
  if [ -s "$run/silent-$unit" ]; then read -r since < "$run/silent-$unit"; else echo "$since" > "$run/silent-$unit"; fi
  read_patience
  # a floating IP has no tolerance for being absent, but a check that has not ended does not show that
  [ "$result:$tolerance" != late:0 ] || tolerance=60
  if [ $((now - since)) -ge "$tolerance" ] && { [ $((now - since)) -ge 300 ] || ! is_starved; }; then
    : > "$run/hung-$unit"
    fail silent "has not answered for $((now - since)) s${reason:+: $reason}"
  else
    pending=yes
  fi
}

is_stopped_or_paused() {
  set -- "/etc/systemd/system/$1.d"/cairn-state-*.conf
  [ -e "$1" ]
}

# Sets $failed to words KIND:UNIT, where KIND is ended, silent or fatal; and $pending if a result is still outstanding.
examine() { # [units-only]
  failed='' pending='' checked='' mounts='' peer_stalls=''
  read_clock
  examined=''
  for unit in $(units); do
    if is_stopped_or_paused "$unit"; then forget_checks "$unit"; else examined="$examined $unit"; fi
  done
  # shellcheck disable=SC2086
  show_units $examined > "$run/unit-$resource"
  for unit in $examined; do
    read_unit <&8 || { pending=yes; continue; }
    if is_looping; then
      fail fatal 'is in a restart loop'
    elif [ -n "$job" ] || { [ "$active" != active ] && [ "$active" != inactive ] && [ "$active" != failed ]; }; then
      [ $# != 0 ] || prolong_restart "$unit"
      pending=yes
    elif [ "$active" != active ] || has_broken_parts; then
      fail ended 'does not run'
    elif [ -n "$where" ]; then
      mounts="$mounts $unit"
      [ $# != 0 ] || begin_check is_writable
    else
      read_tolerance "$unit"
      [ $# != 0 ] || [ -z "$tolerance" ] || begin_check check_health "$unit"
    fi
  done 8< "$run/unit-$resource"
  await_checks
  # while DRBD waits for the peer to be fenced nothing can answer, and no other node would do better
  read_state
  for unit in $checked; do
    if is_suspended; then rm -f "$run/silent-$unit"; else judge_check; fi
  done
}
