#!/bin/sh
# Slow starts and stops: a unit within its limit is left alone, and a hang is ended long before Pacemaker's timeout.
# shellcheck disable=SC2034,SC2154

# Of the unit and its parts: sets $phase and $phase_began, if one starts or stops, and $started to the latest start; both are
# uptimes (org.freedesktop.systemd1(5)). A crash is no stop, and a restart loop no start. With SendSIGKILL=no, as for
# MariaDB, a process is "lingering" once systemd has given up on it (systemd.kill(5)).
read_transition() { # UNIT
  # shellcheck disable=SC2046
  set -- $(systemctl show --property=SubState,Job,NRestarts,InactiveExitTimestampMonotonic,ActiveExitTimestampMonotonic,StateChangeTimestampMonotonic \
    -- "$1" $(parts "$1") | awk -v RS= -F '[=\n]' '
    {
      split("", is)
      for (i = 1; i < NF; i += 2) is[$i] = $(i + 1)
      up = int(is["InactiveExitTimestampMonotonic"] / 1e6); down = int(is["ActiveExitTimestampMonotonic"] / 1e6)
      if (is["NRestarts"] < 2 && up > started) started = up
      if (is["NRestarts"] < 2 && is["SubState"] ~ /^(start|mounting)/) phase = "starting " up
      if (is["Job"] != "" && is["SubState"] ~ /^(stop|stop-sigterm|stop-post|final-sigterm)$/)
        phase = (is["SubState"] ~ /^final/ ? "lingering " : "stopping ") (down > up ? down : int(is["StateChangeTimestampMonotonic"] / 1e6))
    }
    END { print started + 0, phase }')
  started=$1 phase=${2-} phase_began=${3-}
}

# The seconds by which Pacemaker's timeout, which an administrator may have raised, exceeds the sum of all limits (StackLimits).
# The capped units share them.
read_spare_time() {
  allowed=$((${OCF_RESKEY_CRM_meta_timeout:-0} / 1000))
  spare_start=$((allowed - 600)) spare_stop=$((allowed - 300)) sharers=0
  for each in $(layer_units); do
    read_limits "$each"
    spare_start=$((spare_start - ${start_limit:-0} - ${answer_limit:-0})) spare_stop=$((spare_stop - ${stop_limit:-0}))
    [ -z "$capped" ] || sharers=$((sharers + 1))
  done
  [ $sharers = 0 ] || spare_start=$((spare_start / sharers)) spare_stop=$((spare_stop / sharers))
}

# Succeeds while the unit starts or stops within its limit. Past a workload's limit, it sets $overdue to that limit.
is_under_way() { # UNIT
  read_spare_time
  read_limits "$1"
  read_transition "$1"
  overdue='' elapsed=$((now - ${phase_began:-0} - ${suspension:-0}))
  # only a cap that the cluster file does not declare grows
  case $capped in *start*) [ $spare_start -le 0 ] || start_limit=$((start_limit + spare_start)) ;; esac
  case $capped in *stop*) [ $spare_stop -le 0 ] || stop_limit=$((stop_limit + spare_stop)) ;; esac
  case $phase in
    starting) [ $elapsed -ge "${start_limit:-540}" ] || return 0; overdue=$start_limit ;;
    stopping) [ $elapsed -ge "${stop_limit:-240}" ] || return 0; overdue=$stop_limit ;;
    lingering) [ $elapsed -lt "${stop_limit:-240}" ] || overdue=$stop_limit ;;
  esac
  return 1
}

# A start that takes longer than ten minutes and then fails must not earn the unit another restart in place.
prolong_restart() { [ ! -e "$run/restarted-$1" ] || ! is_recent "$run/restarted-$1" 10 || touch "$run/restarted-$1"; }

# Snapshots and backups start these units before they freeze a layer, to thaw it if they are interrupted. Only the freeze
# of a VM takes longer than their minute (machine.sh).
may_be_frozen() {
  each=${unit%.service}
  each=/run/cairn/machines/${each#cairn-machine-}.freeze
  [ ! -e "$each" ] || [ -e "$each.stuck" ] || return 0
  for each in /run/systemd/transient/cairn-still-* /run/systemd/transient/cairn-backup-thaw-*; do
    [ ! -e "$each" ] || ! is_recent "$each" 2 || return 0
  done
  return 1
}

# Kills the workloads that have exceeded their limits, and succeeds if the operation still advances.
advances() { # start|stop
  advancing=''
  for unit in $(layer_units); do
    if is_under_way "$unit"; then
      [ "$1" = stop ] && [ -e "$run/hung-$unit" ] || advancing=yes
    elif [ -n "$overdue" ]; then
      say err "$unit is still $phase after $overdue s: killing it"
      # shellcheck disable=SC2046
      systemctl kill --signal=KILL -- "$unit" $(parts "$unit") 2> /dev/null
    elif [ "$1" = start ] && [ -e "$run/silent-$unit" ]; then
      advancing=yes
    fi
  done
  # an unmount writes out the dirty cache
  written_before=$written written=$(sed -n "/^ *$minor: /{n;s/.* dw:\([0-9]*\).*/\1/p;}" /proc/drbd)
  [ -n "$advancing" ] || { [ "$1" = stop ] && [ "$written" != "$written_before" ]; }
}

# Ends the agent once the operation has taken those seconds, and has not advanced for a minute. As at its own timeout,
# Pacemaker then counts a failure; the agent leads a process group (lib/services/services_linux.c, action_launch_child).
supervise() { # start|stop SECONDS
  {
    read_clock
    begun=$now advanced=$now written='' suspension=0
    while sleep 15 2> /dev/null && kill -0 $$ 2> /dev/null; do
      previous_round=$now
      read_clock
      read_state
      # nothing can advance while DRBD waits for fencing, and a failed stop would fence the only current replica
      ! is_suspended || { suspension=$((suspension + now - previous_round)) advanced=$now; continue; }
      if advances "$1" && ! is_disk_hung; then advanced=$now; fi
      [ $((now - begun - suspension)) -ge "$2" ] && [ $((now - advanced)) -ge 60 ] || continue
      say crit "the $1 has taken $((now - begun)) s, and does not advance"
      give_up
      kill -s KILL -- -$$ 2> /dev/null || kill -s KILL $$
    done
  } < /dev/null > /dev/null &
  supervisor=$!
  trap 'kill $supervisor 2> /dev/null' EXIT
}
