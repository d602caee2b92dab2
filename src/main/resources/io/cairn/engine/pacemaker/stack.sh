#!/bin/sh
# An OCF resource agent (OCF Resource Agent API 1.1): a DRBD resource as primary, with all layers over it.
# shellcheck disable=SC2154
export LC_ALL=C PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
# PAIRS
# the stop of a deleted resource that Pacemaker has only probed gets no parameters, and its failure would fence the node
resource=${OCF_RESKEY_resource:-${OCF_RESOURCE_INSTANCE#cairn-}}
target=cairn-$resource.target
primary=cairn-primary-$resource.service
mark=/var/lib/cairn/holder/$resource
# Pacemaker forgets a failed start after its failure-timeout, without a retry. This file stays until the stack has run here.
start_failure=/var/lib/cairn/pacemaker/start-failed-$resource
# The uptime at which the peer gets another try, and the seconds of the last wait.
retry=/run/cairn/pacemaker/retry-$resource

load() {
  for library in replica health cluster; do
    # shellcheck source=/dev/null
    . "/usr/local/lib/cairn/$library.sh"
  done
  read_state
}

# Fencing can follow a critical message. journald syncs the journal at once (journald.conf(5), SyncIntervalSec=), but only
# for a message without a syslog facility (systemd, src/journal/journald-server.c, server_schedule_sync).
say() { # PRIORITY MESSAGE
  case $1 in
    crit) printf 'SYSLOG_IDENTIFIER=cairn-stack\nPRIORITY=2\nMESSAGE=%s\n' "$resource: $2" | logger --journald ;;
    *) logger --tag cairn-stack --priority "daemon.$1" "$resource: $2" ;;
  esac
  last_words=$2
}
# Pacemaker shows this line beside the failure (Pacemaker Administration, "Resource Agents").
give_up() { echo "ocf-exit-reason:${1:-$last_words}" >&2; }

# Every monitor calls these, so they run no program.
layer_units() {
  while IFS='=' read -r key value; do
    case $key:$value in *:cairn-boot-* | *:cairn-primary-*) ;; Wants:*) printf '%s\n' "$value" ;; esac
  done < "/etc/systemd/system/$target"
}

yields() { # UNIT
  file=/etc/systemd/system/$1
  [ ! -e "$file.d/cairn.conf" ] || file=$file.d/cairn.conf
  [ ! -e "$file" ] || while read -r line; do
    case $line in ExecCondition=*cairn-primary-*) return 0 ;; esac
  done < "$file"
  return 1
}

# Omits units that yield to another resource: systemd stops those at times.
units() { for unit in $(layer_units); do yields "$unit" || printf '%s\n' "$unit"; done; }

# While systemd re-executes, as after an upgrade of libc6, systemctl fails without printing a state
# (github.com/systemd/systemd/issues/25542).
is_promoted() {
  unanswered=0
  until answer=$(systemctl is-active -- "$primary" 2> /dev/null); do
    unanswered=$((unanswered + 1))
    [ -z "$answer" ] && [ $unanswered -lt 30 ] || return 1
    sleep 1
  done
}

is_active() {
  case $state in
    *' ro:Primary/'*) is_promoted ;;
    *' ro:Secondary/Primary '*) rm -f "$mark"; return 1 ;;
    *) return 1 ;;
  esac
}

# A hung process ignores its stop signal, and a stop that times out would have the node fenced.
terminate() {
  : > "$run/hung-$1"
  # shellcheck disable=SC2046
  set -- "$1" $(parts "$1")
  timeout 5 systemctl stop -- "$@" && return
  # Docker kills a hung container itself, and the other containers may have data to save
  case $1 in cairn-compose-*) return ;; esac
  (say err "$1 neither answers nor stops: killing it") # keeps $last_words
  systemctl kill --signal=KILL -- "$@" 2> /dev/null
}

restart() { # UNIT
  forget_checks "$1"
  # a start would replace a stop that still waits for the layers above
  case $1 in cairn-compose-*) systemctl restart --no-block -- "$1" ;; esac
  # shellcheck disable=SC2046
  systemctl start --no-block -- "$1" $(dead_parts "$1") "$target"
}

# A unit is restarted in place once in ten minutes. The next time Pacemaker restarts the whole stack, and finally moves it.
# While the stack stays here in any case, the unit is restarted once a minute, and that does not count.
recover() { # KIND UNIT
  read_repair "$2"
  case $1:$repair in
    fatal:*) return 1 ;;
    silent:) terminate "$2" ;;
    silent:*) timeout 20 sh -c "$repair" && say warning "$2 was repaired"; return ;;
  esac
  stamp=$run/restarted-$2 minutes=10
  [ -z "$stays" ] || stamp=$run/retried-$2 minutes=1
  ! is_recent "$stamp" $minutes || return 1
  : > "$stamp"
  say warning "restarting $2"
  restart "$2"
}

# The disk of a stacked resource is another resource, and its peer is the third node.
is_stacked() { case " $resources " in *" $resource "*) return 1 ;; esac; }

# The peer's attributes are deleted when its Pacemaker leaves the cluster.
peer_attribute() { attrd_updater --query --node "$peer" --name "cairn-$1-$resource" 2> /dev/null; }

is_peer_at_migration_threshold() {
  crm_failcount --query --quiet --resource "cairn-$resource" --node "$peer" 2> /dev/null | grep -q -x -E '[3-9]|[0-9]{2,}|INFINITY'
}

# A ban with a lifetime, which may have ended, is no empty element (Pacemaker, tools/crm_resource_ban.c).
can_peer_take_over() {
  peer_attribute replica | grep -q -E 'value="(uptodate|usable)"' && is_unbanned "$peer" && ! is_peer_at_migration_threshold &&
    ! cibadmin --query --scope constraints 2> /dev/null | grep -q "id=\"cli-ban-cairn-$resource-on-$peer\"[^>]*/>" &&
    ! crm_standby --query --quiet --node "$peer" 2> /dev/null | grep -q -i -x -E 'on|true|yes|y|1'
}

# A private attribute is not written to the CIB (attrd_updater(8)).
report_failure() { # REASON
  attrd_updater --private --name "cairn-failed-$resource" --update "$failed " > /dev/null 2>&1
  give_up "$1"
}

read_retry() {
  due=0 waited=0
  [ ! -s "$retry" ] || read -r due waited < "$retry"
}

# The peer's fault may pass, so this verdict ends. But each try stops the other layers too: the wait begins at five
# minutes, and grows fourfold up to a day.
has_failed_on_both() {
  theirs=$(peer_attribute failed)
  for failure in $failed; do
    case $theirs in *":${failure#*:} "*) ;; *) return 1 ;; esac
  done
  read_retry
  read_clock
  if [ "$due" = 0 ]; then
    is_peer_at_migration_threshold || return 1
    waited=$((waited == 0 ? 300 : waited < 21600 ? 4 * waited : 86400))
    due=$((now + waited))
  fi
  echo "$due $waited" > "$retry"
  [ "$now" -lt "$due" ]
}

# After failures on both nodes, Pacemaker would leave all layers stopped, and the files that need repair unmounted.
is_failover_useless() {
  case $failed in *fatal:*.mount* | *ended:*.mount*) return 1 ;; esac
  if is_full; then
    say err 'a file system is full: not failing over'
  elif is_stacked || [ "${OCF_RESKEY_CRM_meta_clone_max:-1}" -gt 1 ]; then
    return 1
  elif has_failed_on_both; then
    say err "failed on $peer too: the other layers stay up, and $peer is not tried again for $((due - now)) s"
  else
    ! can_peer_take_over && say err "$peer cannot take over: the other layers stay up"
  fi
}

# Whether the local disk has completed no request for two minutes, while clients wait (ap) for that disk (lo), and not for
# the peer (pe). See DRBD User's Guide 8.4, "Performance indicators"; dw and dr count at completion (drbd_req.c, __req_mod).
is_disk_hung() {
  counters='' previous=''
  [ -z "$state" ] || is_suspended || while read -r key rest; do
    [ "$previous" != "$minor:" ] || counters=$rest
    previous=$key
  done < /proc/drbd
  case $counters in *' lo:'[1-9]*' pe:0 '*' ap:'[1-9]*) ;; *)
    [ ! -e "$run/stalled-$resource" ] || rm -f "$run/stalled-$resource"
    return 1 ;;
  esac
  read_clock
  completed=${counters%% al:*} before=''
  [ ! -s "$run/stalled-$resource" ] || read -r since before < "$run/stalled-$resource"
  [ "$before" = "${completed#* dw:}" ] || { echo "$now ${completed#* dw:}" > "$run/stalled-$resource"; return 1; }
  [ $((now - since)) -ge 120 ]
}

can_all_fail_over() {
  # the peer needs the witness's vote (corosync-quorumtool(8))
  ! grep -q -s 'algorithm: ffsplit' /etc/corosync/corosync.conf || corosync-quorumtool -s | grep -q " A,V,[A-Z]* $peer\$" || return 1
  for resource in $resources; do
    read_state
    case $state in
      'cs:Connected ro:Primary/'*'/UpToDate '* | 'cs:Verify'?' ro:Primary/'*'/UpToDate '*) can_peer_take_over || return 1 ;;
      *' ro:Primary/'* | *' ro:Secondary/Primary ds:UpToDate/'[!U]*) return 1 ;;
    esac
  done
}

# A stop would wait for the hung disk, and DRBD's own disk-timeout can panic the kernel or corrupt memory (drbd.conf(5)).
# Fencing ends all resources of the node, so each must be able to fail over.
needs_fencing() {
  ! is_stacked && is_disk_hung || return 1
  say err 'the local disk has completed no request for two minutes'
  [ -z "$(ls /run/cairn/paused 2> /dev/null)" ] && (can_all_fail_over)
}

record_failure() { # REASON
  [ "$(systemctl is-system-running)" = stopping ] || printf '%s\n' "$1" "$failed" > "$start_failure"
}

# Nothing has failed. That proves nothing about a unit that is stopped or paused, or that still recovers its data.
forget_failures() {
  [ ! -e "$retry" ] || is_recent "$retry" 10 || rm -f "$retry"
  [ -e "$start_failure" ] && [ -z "$pending" ] || return 0
  for unit in $checked; do [ -e "$run/answered-$unit" ] || return 0; done
  for unit in $(units); do
    if is_stopped_or_paused "$unit" && grep -q -F -e "$unit" "$start_failure"; then return 0; fi
  done
  rm -f "$start_failure"
}

monitor() {
  is_active || return 7
  # suspended I/O is not a failure, and its duration does not count as time without an answer
  ! is_suspended || { for unit in $(units); do rm -f "$run/silent-$unit"; done; return 0; }
  # a probe only asks whether the stack is here, and changes nothing
  if [ "${OCF_RESKEY_CRM_meta_interval:-0}" = 0 ]; then
    examine units-only
    [ -z "$failed" ] || is_failover_useless || { give_up; return 1; }
    return 0
  fi
  ! needs_fencing || { give_up; return 1; }
  examine
  [ -n "$failed" ] || { forget_failures; return 0; }
  reason=$last_words stays=''
  ! is_failover_useless || { stays=yes; record_failure "$reason"; }
  for failure in $failed; do
    recover "${failure%%:*}" "${failure#*:}" || [ -n "$stays" ] || { report_failure "$reason"; return 1; }
  done
}

# A peer that DRBD shows as primary is never disconnected by force: it may be alive outside the cluster. Each attempt
# makes DRBD ping the peer, and drop a dead one (drbd_nl.c, drbd_set_role).
promote() {
  old_ban=$(ls "$bans/$resource" 2> /dev/null)
  tries=0
  until systemctl start -- "$primary"; do
    tries=$((tries + 1))
    if [ $tries -ge 20 ]; then
      # nothing was written here, so the peer has not fallen behind
      [ -n "$old_ban" ] || [ ! -e "$bans/$resource" ] || lift_ban
      return 1
    fi
    sleep 1
    systemctl reset-failed -- "$primary"
  done
  read_state
  case $state in 'cs:StandAlone '*) drbdadm connect "$resource" > /dev/null 2>&1 ;; esac
  return 0
}

# Two nodes that both became primary before they have connected would be a split brain.
await_peer() {
  [ "${OCF_RESKEY_CRM_meta_clone_max:-1}" -gt 1 ] || return 0
  tries=0
  while [ $tries -lt 120 ]; do
    case $state in *' ds:UpToDate/Outdated '*) return 0 ;; esac
    if is_connected || ! is_member "$peer"; then return 0; fi
    tries=$((tries + 1))
    sleep 1
    read_state
  done
  return 1
}

start() {
  if ! is_active; then
    await_peer || { give_up 'the replicas do not connect'; return 1; }
    judge_replica
    [ "$replica" != unusable ] || { give_up 'the local replica may lack acknowledged writes'; return 1; }
    mkdir -p "${mark%/*}"
    echo "since $(date -u +%Y-%m-%dT%H:%M:%SZ)" > "$mark"
    promote || { rm -f "$mark"; give_up 'DRBD cannot be promoted'; return 1; }
  fi
  for unit in $(units); do forget_checks "$unit"; done
  # the time on the peer is no time without a failure
  [ ! -e "$retry" ] || touch "$retry"
  # with a timeout, because a unit in a restart loop keeps the job open
  timeout 30 systemctl start -- "$target"
  while examine; [ -z "$failed" ] && [ -n "$pending" ]; do sleep 1; done
  [ -n "$failed" ] || return 0
  record_failure "$last_words"
  # a failback must not rely on a survey from before this failure
  rm -f "$run/survey-$resource"
  is_failover_useless || { report_failure "$last_words"; return 1; }
}

# A process with an open file must not get the node fenced, which is what a failed stop does. If the kernel holds the
# file system, as for an NFS export or a loop device, only fencing helps: better at once than after the timeout.
unmount() { # PATH UNIT
  signal=TERM in_vain=0
  while mountpoint --quiet -- "$1"; do
    holders=$(fuser --ismountpoint --kill "-$signal" --mount "$1" 2> /dev/null)
    say warning "$1 is busy; killed: ${holders:-no process}"
    case $holders in *[0-9]*) in_vain=0 ;; *) in_vain=$((in_vain + 1)) ;; esac
    [ $in_vain -lt 10 ] || { give_up "$1 is held by the kernel"; return 1; }
    signal=KILL
    sleep 1
    systemctl stop -- "$2"
  done
}

namespace_holders() {
  : MOUNT HOLDERS
}

# DRBD cannot be demoted while another mount namespace has the file system.
end_namespace_holders() {
  for signal in TERM KILL KILL KILL KILL; do
    holders=$(namespace_holders | xargs)
    [ -n "$holders" ] || return 0
    say warning "$device is mounted in another namespace; killed: $holders"
    # shellcheck disable=SC2086
    kill -s $signal $holders 2> /dev/null
    sleep 2
  done
}

# A paused layer may start only where the administrator's work has been uninterrupted.
end_work_in_progress() { # UNIT
  for file in "/etc/systemd/system/$1.d"/cairn-state-*.conf; do
    layer=${file##*/cairn-state-}
    [ ! -e "$file" ] || rm -f "/run/cairn/paused/${layer%.conf}"
  done
}

# One missed check is no hang, so the checks go on. Without a verdict at that uptime, the unit gets a clean stop.
is_hung() ( # UNIT UPTIME
  while [ -e "$run/silent-$1" ] && [ -e "$run/answered-$1" ]; do
    [ ! -e "$run/hung-$1" ] || exit 0
    examine
    # over a broken file system, a shutdown can save nothing
    for each in $failed; do case $each in *":$1" | fatal:*.mount) exit 0 ;; esac; done
    [ "$now" -lt "$2" ] || break
    sleep 1
  done
  exit 1
)

stop() {
  ! needs_fencing || { give_up; return 1; }
  read_retry
  [ "$due" = 0 ] || echo "0 $waited" > "$retry"
  over=$(units)
  # of a mounted unit, systemd shows the source from the mount table (src/core/dbus-mount.c)
  devices=$(for unit in $over; do case $unit in *.mount) systemctl show --property=What --value -- "$unit" ;; esac; done)
  read_clock
  verdict_due=$((now + 60))
  for unit in $over; do
    end_work_in_progress "$unit"
    ! is_hung "$unit" $verdict_due || terminate "$unit"
  done
  # from the top down, by the units' own order; DRBD last, when nothing needs it any more
  # shellcheck disable=SC2086
  systemctl stop -- "cairn-boot-$resource.service" $over
  for unit in $over; do
    forget_checks "$unit"
    case $unit in *.mount) unmount "$(systemctl show --property=Where --value -- "$unit")" "$unit" || return 1 ;; esac
  done
  for device in $devices; do end_namespace_holders; done
  systemctl stop -- "$target" "$primary"
  read_state
  ! is_primary || drbdadm secondary "$resource" || { give_up 'DRBD is still primary'; return 1; }
  rm -f "$mark"
}

case $1 in
  start) load; supervise start 600; start ;;
  stop) load; supervise stop 300; stop || { say crit 'the stop has failed: Pacemaker fences this node'; exit 1; } ;;
  monitor | status) load; monitor ;;
  validate-all) [ -n "$resource" ] || exit 2 ;;
  meta-data)
    cat <<END
<?xml version="1.0"?>
<resource-agent name="stack" version="1.0">
  <version>1.1</version>
  <longdesc lang="en">A DRBD resource as primary, with all layers that Cairn has put over it.</longdesc>
  <shortdesc lang="en">A DRBD resource with its layers</shortdesc>
  <parameters>
    <parameter name="resource" required="1" unique-group="resource">
      <longdesc lang="en">The name of the DRBD resource.</longdesc>
      <shortdesc lang="en">DRBD resource</shortdesc>
      <content type="string"/>
    </parameter>
  </parameters>
  <actions>
    <action name="start" timeout="600s"/>
    <action name="stop" timeout="300s"/>
    <action name="monitor" timeout="120s" interval="10s"/>
    <action name="meta-data" timeout="5s"/>
    <action name="validate-all" timeout="5s"/>
  </actions>
</resource-agent>
END
    ;;
  *) exit 3 ;;
esac
