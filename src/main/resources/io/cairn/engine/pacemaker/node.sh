#!/bin/sh
# An OCF resource agent (OCF Resource Agent API 1.1), cloned to every node: tells Pacemaker, by node attributes, whether
# the node can run each DRBD resource.
#
#   cairn-replica-RESOURCE   see judge_replica; "unusable" keeps the resource off the node
#   cairn-trouble-RESOURCE   the sum of 4: a client network has no carrier, 2: its ping fails, 1: no local data
#   cairn-avoid-RESOURCE     "yes" while the peer is better off: the resource moves there if it can
#   cairn-failback-RESOURCE  on the preferred node "yes", "withheld" or "no"; on its peer, the checksums that decide this
# shellcheck disable=SC2154
# shellcheck source=/dev/null
. /usr/local/lib/cairn/replica.sh
# shellcheck source=/dev/null
. /usr/local/lib/cairn/cluster.sh

say() { logger --tag cairn-node --priority "daemon.$1" "$resource: $2"; }

is_published() { [ -e "$run/attribute-$1" ] && read -r known < "$run/attribute-$1" && [ "$known" = "$2" ]; } # NAME VALUE

publish() { # NAME VALUE; fails if the value is unchanged
  ! is_published "$1" "$2" && attrd_updater --name "$1" --update "$2" && echo "$2" > "$run/attribute-$1"
}

record_proof() {
  [ "$proof" != expired ] || rm -f "$run/current-$resource"
  case $replica in
    unusable | remote) [ -z "$proof" ] || rm -f "$run/current-$resource" ;;
    *) if is_connected || is_primary; then echo connected > "$run/current-$resource"; fi ;;
  esac
}

# DRBD calls no handler if the peer disconnects cleanly, or loses its disk (drbd_receiver.c, conn_disconnect).
ban_stale_peer() {
  case $state in
    *' ro:Primary/Unknown ds:UpToDate/Outdated '* | *' ro:Primary/Secondary ds:UpToDate/Diskless '*)
      is_unbanned "$peer" && is_unbanned "$self" && ban_peer &&
        say warning "the replica on $peer misses writes, and may not take over until it is resynchronized" ;;
  esac
}

# DRBD's metadata keeps the ban even if the CIB is not saved, or is replaced by the peer's. That includes a replica
# which counts its peer as outdated: 'cairn failover' has overruled it.
outdate_if_banned() {
  case $state in
    *' ro:Secondary/Unknown ds:UpToDate/DUnknown '* | *' ro:Secondary/Unknown ds:UpToDate/Outdated '* | *' ro:Secondary/Unknown ds:Consistent/DUnknown '*)
      [ "$(ban_of "$self")" = yes ] && drbdadm outdate "$resource" > /dev/null 2>&1 && read_state ;;
  esac
}

# A node that failed as primary keeps its holder mark if the peer is promoted only after the stack agent's probe. drbd.sh has
# copied that mark. Any other stays: a start or a live migration writes one while the peer still counts as primary.
drop_old_mark() {
  mark=/var/lib/cairn/holder/$resource old_mark=/var/lib/cairn/drbd/$resource.old-mark
  case $state in
    *' ro:Secondary/Primary '*)
      [ -e "$mark" ] && [ -e "$old_mark" ] && [ "$(cat "$old_mark")" = "$(cat "$mark")" ] && rm -f "$mark" "$old_mark" ;;
  esac
}

# See has_kept_witness. In this order: the peer must answer after the witness has accepted the connection.
confirm_witness() {
  [ -n "${witness_port:-}" ] && [ -n "$peer" ] && ! has_kept_witness && is_member "$peer" || return 0
  socket=$(ss -Htnep state established dport = ":$witness_port" |
    sed -n 's|.*"corosync-qdevic",pid=\([0-9]*\),fd=\([0-9]*\)).* ino:\([0-9]*\) .*|\1/fdinfo/\2 \3|p')
  [ -n "$socket" ] && corosync-qdevice-tool -s 2> /dev/null | grep -q '^State:[[:space:]]*Connected' &&
    controller=$(pidof -s pacemaker-controld) && has_same_bans && echo "$socket $controller" > "$run/witness"
}

# Each address is pinged once for all resources, and all at the same time.
ping_all() {
  pings='' silent=' '
  for address in $ping_addresses; do
    ping -q -n -c 1 -i 0.5 -w 2 "$address" > /dev/null 2>&1 &
    pings="$pings $!=$address"
  done
  for each in $pings; do wait "${each%%=*}" || silent="$silent${each#*=} "; done
}

rate_trouble() {
  no_carrier=0 no_ping=0 no_data=0
  client_networks "$resource"
  for interface in $interfaces; do
    carrier=0
    # not readable while the interface is down (sysfs-class-net)
    { read -r carrier < "/sys/class/net/$interface/carrier"; } 2> /dev/null
    [ "$carrier" = 1 ] || no_carrier=4
  done
  for address in $addresses; do
    case $silent in *" $address "*) no_ping=2 ;; esac
  done
  [ "$replica" != remote ] || no_data=1
  trouble=$((no_carrier + no_ping + no_data))
}

# Three times in a row: an outage that both nodes share reaches their monitors one interval apart, and moves nothing.
compare_with_peer() {
  worse=0
  if [ $trouble != 0 ]; then
    theirs=$(attrd_updater --query --node "$peer" --name "cairn-trouble-$resource" 2> /dev/null |
      sed -n 's/.* value="\([0-9]\)".*/\1/p')
    if [ "${theirs:-$trouble}" -lt $trouble ]; then
      [ ! -e "$run/worse-$resource" ] || read -r worse < "$run/worse-$resource"
      worse=$((worse + 1))
    fi
  fi
  echo $worse > "$run/worse-$resource"
  if [ $worse -lt 3 ]; then
    publish "cairn-avoid-$resource" no
  elif publish "cairn-avoid-$resource" yes; then
    say warning "$peer is preferred: trouble score $trouble on this node (4: no carrier, 2: no ping, 1: no local data), $theirs on the peer"
  fi
}

# Each line of this node's survey must be in that of the primary.
judge_failback() {
  theirs=$(attrd_updater --query --node "$peer" --name "cairn-failback-$resource" 2> /dev/null |
    sed -n 's/.* value="\([0-9.]*\)".*/\1/p')
  [ -n "$theirs" ] || { publish "cairn-failback-$resource" no; return; }
  while read -r sum line; do
    case .$theirs in *".$sum."*) continue ;; esac
    publish "cairn-failback-$resource" withheld && say warning "no failback, because this is true here, and not on $peer: $line"
    return
  done < "$survey"
  publish "cairn-failback-$resource" yes
}

# $failback has words RESOURCE:PREFERRED-NODE. The surveys begin after the resync, so that none is older than a node's
# return. They run in the background, because the proofs rely on this agent's interval.
offer_failback() {
  case " ${failback:-} " in
    *" $resource:$self "*) roles=Secondary/Primary ;;
    *" $resource:"*) roles=Primary/Secondary ;;
    *) return 0 ;;
  esac
  survey=$run/survey-$resource
  case $state in
    "cs:Connected ro:$roles ds:UpToDate/UpToDate "*)
      is_recent "$survey" 1 ||
        setsid --fork flock --nonblock "$survey.lock" sh /usr/local/lib/cairn/failback.sh "$resource" "$survey" < /dev/null > /dev/null 2>&1 ;;
    *) [ ! -e "$survey" ] || rm -f "$survey" ;;
  esac
  if [ ! -s "$survey" ]; then
    publish "cairn-failback-$resource" no
  elif is_primary; then
    publish "cairn-failback-$resource" "$(sed 's/ .*//' "$survey" | tr '\n' .)"
  else
    judge_failback
  fi
}

# Prints "RESOURCE PEER ROLES" for those of $resources that are in sync, in their order. The shell reads a byte at a time,
# so with read_state a report would grow with the square of their number.
list_in_sync() {
  [ ! -e /proc/drbd ] || awk -v resources="$resources" -v self="$self" '
    $2 == "cs:Connected" && $4 == "ds:UpToDate/UpToDate" { roles[$1 + 0] = $3 }
    END {
      count = split(resources, names, " ")
      for (i = 1; i <= count; i++) {
        file = "/etc/drbd.d/" names[i] ".res"; minor = peer = ""
        while ((getline < file) > 0) {
          if ($1 == "device" && minor == "") minor = $NF + 0
          if ($1 == "on" && $2 != self) peer = $2
        }
        close(file)
        if (peer != "" && minor in roles) print names[i], peer, roles[minor]
      }
    }' /proc/drbd
}

# Whether report_replica would have changed nothing at the time of list_in_sync. No ban, proof or replica attribute is
# ever written from that list, which may be seconds old.
is_reported_in_sync() { # PEER ROLES
  peer=$1 state="cs:Connected $2 ds:UpToDate/UpToDate " replica=uptodate
  read_proof
  [ "$proof" = connected ] && is_published "cairn-replica-$resource" uptodate
}

report_replica() {
  read_state
  ban_stale_peer
  outdate_if_banned
  judge_replica
  record_proof
  publish "cairn-replica-$resource" "$replica"
}

# See read_proof.
renew_proofs() { [ ! -e "$run/member" ] || echo "$since_boot" > "$run/member"; }

# Never fails: the attributes are the result.
report() {
  ping_all
  # shellcheck disable=SC2046
  set -- $(list_in_sync)
  for resource in $resources; do
    [ -e "/etc/drbd.d/$resource.res" ] || continue
    if [ $# -ge 3 ] && [ "$1" = "$resource" ]; then
      is_reported_in_sync "$2" "$3" || report_replica
      shift 3
    else
      report_replica
    fi
    # a survivor that starts many resources can need minutes for a report; but expired proofs must all be withdrawn first
    ! is_monitored || renew_proofs
    drop_old_mark
    lift_ban_if_in_sync
    rate_trouble
    publish "cairn-trouble-$resource" $trouble
    compare_with_peer
    offer_failback
  done
  confirm_witness
  renew_proofs
  return 0
}

# pacemakerd kills a daemon that has not answered it for half a minute (pcmkd_subdaemons.c, check_next_subdaemon), which gets
# the node fenced. So the agents of many resources must not produce CIB updates faster than the daemons apply them.
# No agent inherits this priority (lib/services/services_linux.c, action_launch_child).
prefer_daemons() {
  # shellcheck disable=SC2046
  renice --priority -15 $(pidof pacemakerd pacemaker-based pacemaker-attrd pacemaker-controld pacemaker-fenced pacemaker-execd pacemaker-schedulerd) > /dev/null 2>&1
}

case $1 in
  start)
    prefer_daemons
    rm -f "$run"/attribute-* "$run"/worse-* "$run"/survey-*
    : > "$run/member"
    report ;;
  stop)
    # the attributes outlast a standby, during which the node may be changed
    for each in ${failback:-}; do publish "cairn-failback-${each%:*}" no; done
    # from here on a ban might not reach this node
    rm -f "$run/member" "$run"/current-* ;;
  monitor)
    [ -e "$run/member" ] || exit 7
    # a probe follows each restart of Pacemaker, which forgets the attributes
    [ "${OCF_RESKEY_CRM_meta_interval:-0}" != 0 ] || { prefer_daemons; rm -f "$run"/attribute-*; }
    report ;;
  report) [ ! -e "$run/member" ] || report ;;
  lift-bans) for resource in $resources; do lift_ban_if_in_sync || true; done ;;
  validate-all) ;;
  meta-data)
    cat <<END
<?xml version="1.0"?>
<resource-agent name="node" version="1.0">
  <version>1.1</version>
  <longdesc lang="en">Reports the state of a node's DRBD replicas and client networks as node attributes.</longdesc>
  <shortdesc lang="en">Replicas and client networks of a node</shortdesc>
  <parameters>
    <parameter name="unused"><longdesc lang="en">The OCF schema asks for one parameter.</longdesc><shortdesc lang="en">Unused</shortdesc><content type="string"/></parameter>
  </parameters>
  <actions>
    <action name="start" timeout="120s"/>
    <action name="stop" timeout="120s"/>
    <action name="monitor" timeout="120s" interval="5s"/>
    <action name="meta-data" timeout="5s"/>
    <action name="validate-all" timeout="5s"/>
  </actions>
</resource-agent>
END
    ;;
  *) exit 3 ;;
esac
