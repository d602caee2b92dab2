## A part of notify.sh: the DRBD resources. Reading /proc/drbd never blocks, and no device is opened.
# shellcheck disable=SC2034 # the parts and the settings share their variables
## Inputs: line_end now run saved self

# Sets $states to the lines "RESOURCE cs:... ro:HERE/PEER ds:HERE/PEER ..." of the resources that are up.
read_states() {
  states=''
  [ -e /proc/drbd ] || return 0
  while read -r key rest; do
    case $key$rest in
      # this module shows no resources here
      version:9*) return 1 ;;
      *:cs:*) for each in $minors; do [ "${each#*=}:" != "$key" ] || states="$states$line_end${each%=*} $rest"; done ;;
    esac
  done < /proc/drbd
  return 0
}

# Adds RESOURCE=MINOR to $minors, once the resource is configured.
read_minor() {
  [ -e "/etc/drbd.d/$1.res" ] || return 0
  while read -r key _ rest; do
    [ "$key" != device ] || { rest=${rest##*minor }; minors="$minors $1=${rest%;}"; break; }
  done < "/etc/drbd.d/$1.res"
}

# select_resource RESOURCE MODE RANK PEER ADDRESSES: fails if the resource is not configured yet.
#   MODE        manual, automatic, dual (two primaries), stacked (to a third replica) or single (no peer yet)
#   RANK        first or second: of the two ends, the one that reports what both see
#   ADDRESSES   all addresses of the nodes at the other end
select_resource() {
  resource=$1 mode=$2 rank=$3 peer=$4 peer_addresses=$5 state=''
  case $minors in *" $resource="*) ;; *) return 1 ;; esac
  case $states in *"$line_end$resource "*) state=${states#*"$line_end$resource "}; state=${state%%"$line_end"*} ;; esac
}

is_primary() { case $state in *' ro:Primary/'*) ;; *) return 1 ;; esac; }
is_connected() { case $state in *' ro:'*'/Primary '* | *' ro:'*'/Secondary '*) ;; *) return 1 ;; esac; }
is_any_suspended() { printf '%s\n' "$states" | grep -q ' ro:Primary/.* s.....$'; }

# Sets $operation to the Cairn command that has held the node's lock at any time since the previous poll. A command
# writes its name and time on taking the lock, so one that has ended in between is seen too.
read_operation() {
  holder=''
  [ ! -s @lock@.holder ] || read -r holder < @lock@.holder
  operation=''
  if [ "$holder" != "$last_holder" ] || [ -n "$was_locked" ]; then
    operation=${holder%%, since *} last_holder=$holder was_locked=''
    ! is_locked || was_locked=yes
  fi
}

# The new primary reports a takeover. A promotion on the node that was active last, as after a reboot, is none.
check_role() {
  # the target of a live migration is primary before it is known which node keeps the VM (migrate.sh)
  [ ! -e "/run/cairn/migration/$resource/incoming" ] || return 0
  case $state in *' ro:Primary/'*) active=here ;; *' ro:Secondary/Primary '*) active=peer ;; *) return 0 ;; esac
  load "active/$resource"
  [ "$saved$active" != peerhere ] || report_takeover || return
  save "active/$resource" $active
}

report_takeover() {
  if ! is_connected; then
    # this message also stands for the lost replica
    raise "replica-$resource" failover critical "$resource" "$resource failed over from $peer to $self" \
      "$self is primary now. Until $peer is back and resynchronized, $resource runs without that replica." 'cairn status'
  elif is_planned; then
    record move info "$resource" "$resource was moved from $peer to $self" "A planned move${operation:+: $operation}."
  else
    record failover warning "$resource" "$resource failed over from $peer to $self" \
      "Pacemaker moved it while both nodes were up: after a failure of a service, disk or network, for a shutdown, or as a failback." \
      'cairn status'
  fi
}

# Without Pacemaker only an operator moves a resource.
is_planned() {
  [ "$mode" = automatic ] || return 0
  case ${operation#cairn } in move\ * | maintain\ * | upgrade\ * | rejoin\ * | failover\ * | resolve\ *) ;; *) return 1 ;; esac
}

peer_answers() {
  for address in $peer_addresses; do
    ! timeout 4 ping -q -n -c 1 -w 2 "$address" > /dev/null 2>&1 || return 0
  done
  return 1
}

# Pacemaker removes the holder mark when it stops the resource, also for a shutdown (stack.sh).
was_active_last() {
  load "active/$resource"
  is_primary || [ -e "/var/lib/cairn/holder/$resource" ] || [ "$saved" = here ]
}

# The peer is connected, but does not catch up: the link is congested with 'on-congestion pull-ahead', or the resync is
# paused. That is normal for a while, so its time is counted apart from that of a lost connection.
check_lag() {
  ! is_open "$key" || { note "$key"; return; }
  is_due "lag-$resource" 1800 || return 0
  note "$key"
  raise "$key" replica-lost critical "$resource" "the replica of $resource on $peer is not catching up" \
    "The link has been congested, or the resync paused, for 30 minutes. Only $self has the current data." 'cairn status'
}

# The node that is active, or was active last, reports a lost connection. The standby reports only a peer that is gone.
check_connection() {
  key=replica-$resource
  case $state in
    cs:Connected\ *' ds:UpToDate/UpToDate '* | cs:Verify?\ *' ds:UpToDate/UpToDate '*)
      is_over "lag-$resource" # only resets the count: this key is never raised
      ! is_over "$key" || resolve "$key" replica-recovered "$resource" "$resource is replicated again" \
        "The replicas on $self and $peer are connected and up to date."
      return ;;
    # the peer is Behind or PausedSyncT, and leaves the report to this node
    cs:Ahead\ * | cs:PausedSyncS\ *) check_lag; return ;;
  esac
  ! is_connected || return 0
  # a split brain explains the lost connection
  ! is_open "split-$resource" || { note "$key"; return; }
  if was_active_last; then
    is_due "$key" 60 || return 0
    case $state in
      # the flags follow the protocol letter (DRBD User's Guide 8.4, "Status information in /proc/drbd")
      *' ro:Primary/'*' s'?????*) effect="I/O on $self is suspended until $peer is fenced." ;;
      *' ro:Primary/'*) effect="$self continues, and its writes do not reach $peer." ;;
      *) effect="$self was the active node, and has not started $resource." ;;
    esac
    raise "$key" replica-lost critical "$resource" "$resource has lost its replica on $peer" \
      "The replicas are disconnected. $effect" 'cairn status'
  else
    # Pacemaker gets the time to fence the peer and to take over
    if [ "$mode" = automatic ]; then patience=180; else patience=60; fi
    is_due "$key" $patience || return 0
    if peer_answers; then echo "0 $now" > "$run/seen-$key"; return; fi
    raise "$key" node-lost critical "$resource" "$peer does not answer, and $resource is not active on $self" \
      "$self has not taken over. Do so only if $peer is down." "cairn failover $resource $self"
  fi
}

check_disk() {
  key=disk-$resource
  case $state in
    *' ds:Diskless/'* | *' ds:Failed/'*)
      ! is_due "$key" 30 || raise "$key" disk-lost critical "$resource" "$resource has lost its disk on $self" \
        "DRBD has detached the backing device on $self, and depends on the replica on $peer." 'cairn status' ;;
    *' ds:UpToDate/'*)
      ! is_over "$key" || resolve "$key" disk-recovered "$resource" "$resource has its disk on $self again" \
        "The replica on $self is attached and up to date." ;;
  esac
}

# Requests wait for the local disk (lo), not for the peer (pe), and none has completed since the last round (dw, dr). See
# DRBD User's Guide 8.4, "Performance indicators".
check_hung_disks() {
  ! is_any_suspended && [ -e /proc/drbd ] || return 0
  for each in $minors; do
    resource=${each%=*} before=''
    key=hung-$resource
    completed=$(sed -n "/^ *${each#*=}: /{n;s/.* \(dw:.*\) al:.* lo:[1-9].* pe:0 .*/\1/p;}" /proc/drbd)
    [ ! -s "$run/completed-$resource" ] || read -r before < "$run/completed-$resource"
    echo "$completed" > "$run/completed-$resource"
    if [ -n "$completed" ] && [ "$completed" = "$before" ]; then
      ! is_due "$key" 30 || raise "$key" disk-hung critical "$resource" "the disk of $resource hangs on $self" \
        'The backing device has completed no request for a minute, and has reported no error.' 'cairn status'
    elif is_over "$key"; then
      resolve "$key" disk-recovered "$resource" "the disk of $resource no longer hangs on $self" 'No request is stuck.'
    fi
  done
}

# A resource may be active on neither node, as after failures on both. The first node reports for a connected pair, and
# otherwise the node that was active last.
check_stopped() {
  key=stopped-$resource
  case $state in
    *' ro:Secondary/Secondary '*)
      is_due "$key" 600 && [ "$rank" = first ] &&
        raise "$key" resource-stopped critical "$resource" "$resource is active on neither $self nor $peer" \
          'The replicas are connected, but both have been secondary for ten minutes. The layers over them are down.' 'cairn status' ;;
    *' ro:Primary/'* | *' ro:Secondary/Primary '*)
      ! is_over "$key" || resolve "$key" resource-started "$resource" "$resource is active again" 'One of its nodes is primary.' ;;
    *)
      was_active_last && is_due "$key" 180 || return 0
      # Pacemaker may still reach the peer, over the other link
      if [ "$mode" = automatic ] && timeout 10 crm_resource --quiet --locate --resource "cairn-$resource" 2> /dev/null | grep -qxF "$peer"; then
        echo "0 $now" > "$run/seen-$key"
        return
      fi
      raise "$key" resource-stopped critical "$resource" "$resource has stopped on $self, and $peer is not connected" \
        "Unless $peer has taken over, the layers over $resource are down." 'cairn status' ;;
  esac
}

# Fencing suspends I/O for up to a minute.
check_suspended() {
  key=suspended-$resource
  case $state in
    *' ro:Primary/'*' s'?????*)
      ! is_due "$key" 120 || raise "$key" io-suspended critical "$resource" "I/O of $resource is suspended on $self" \
        'Clients have been waiting for two minutes. DRBD suspends I/O until a lost peer is fenced, and while no replica is readable.' 'cairn status' ;;
    *) ! is_over "$key" || resolve "$key" io-resumed "$resource" "I/O of $resource is no longer suspended on $self" 'DRBD has ended the suspension.' ;;
  esac
}

# A ban by 'crm_resource --move' or '--ban' (Pacemaker, tools/crm_resource_ban.c), or Cairn's own ban of a replica, which
# should end with the resync. While the replicas are not in sync, other alerts say more.
check_ban() {
  select_resource "$@" && [ "$mode$rank" = automaticfirst ] || return 0
  key=ban-$resource
  if ! grep -q -s -F -e "id=\"cli-ban-cairn-$resource-on-" -e "name=\"cairn-behind-$resource\"" /var/lib/pacemaker/cib/cib.xml; then
    ! is_over "$key" || resolve "$key" ban-lifted "$resource" "$resource is no longer banned from a node" 'The ban was deleted.'
    return
  fi
  case $state in cs:Connected\ *' ds:UpToDate/UpToDate '*)
    ! is_due "$key" 120 || raise "$key" banned warning "$resource" "$resource is banned from a node" \
      'The replicas are in sync, but Pacemaker would not fail over.' 'cairn status' ;;
  esac
}

check_bans() { each_resource check_ban; }

check_single() {
  key=stopped-$resource
  case $state in
    *' ro:Primary/'*' ds:UpToDate/'*)
      ! is_over "$key" || resolve "$key" resource-started "$resource" "$resource is active again" "$self is primary." ;;
    *)
      ! is_due "$key" 180 || raise "$key" resource-stopped critical "$resource" "$resource has stopped on $self" \
        'Its only replica is not primary, or has lost its disk. The layers over it are down.' 'cairn status' ;;
  esac
}

check_resource() {
  select_resource "$@" || return 0
  [ "$mode" != single ] || { check_single; check_suspended; return; }
  # a stacked resource is up on one node of its pair, which reports for both
  if [ "$mode$rank" = stackedfirst ]; then
    case $state in *' ro:'*) ;; *)
      save "active/$resource" ''
      save "open/replica-$resource" ''
      return ;;
    esac
  fi
  [ "$mode" = dual ] || check_role
  case $mode in automatic | manual) check_stopped ;; esac
  check_suspended
  check_connection
  check_disk
}

# After a split brain one node is StandAlone, and the other is StandAlone or waits for a connection (DRBD User's Guide
# 8.4, "Manual split brain recovery"). So a first node that refuses connections has detected it too, and reports it.
peer_is_standalone() {
  end=$(awk -v self="$self" '$1 == "on" { other = $2 != self } other && $1 == "address" { gsub(/[][;]/, ""); print $NF; exit }' \
    "/etc/drbd.d/$resource.res")
  # shellcheck disable=SC2016
  timeout 5 bash -c ': < "/dev/tcp/$1/$2"' bash "${end%:*}" "${end##*:}" 2>&1 | grep -q 'Connection refused'
}

# An interrupted live migration resolves its own split brain before its unit ends (migrate.sh, settle).
is_migrating() { timeout 20 systemctl list-units --plain --no-legend 'cairn-migration-*' | grep -q .; }

# DRBD's split-brain handler writes to the journal, which is read only while the resource is StandAlone.
check_split_brain() {
  select_resource "$@" || return 0
  key=split-$resource
  if is_connected; then
    echo "$now" > "$run/connected-$resource"
    ! is_over "$key" || resolve "$key" split-brain-resolved "$resource" "the split brain of $resource is resolved" \
      "The replicas on $self and $peer are connected again."
    return
  fi
  case $state in cs:StandAlone\ *) ;; *) return 0 ;; esac
  ! is_open "$key" || { note "$key"; return; }
  connected=0
  [ ! -s "$run/connected-$resource" ] || read -r connected < "$run/connected-$resource"
  timeout 20 journalctl --boot --identifier=cairn-drbd --since="-$((now - connected))s" --output=cat --quiet |
    grep -q -x -F "split brain of $resource" || return 0
  ! is_migrating || return 0
  [ "$rank" = first ] || ! peer_is_standalone || return 0
  note "$key"
  raise "$key" split-brain critical "$resource" "split brain of $resource" \
    "$self and $peer have each accepted writes that the other lacks. Replication is stopped until you choose the replica to keep." \
    "cairn resolve $resource"
}

check_split_brains() { each_resource check_split_brain; }

