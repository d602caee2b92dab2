#!/bin/sh
# Sourced by Cairn's resource agents and its fence-peer handler: the state of the local replica of $resource.
# shellcheck disable=SC2034,SC2154
export LC_ALL=C PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
run=/run/cairn/pacemaker
bans=/var/lib/cairn/pacemaker/behind
[ -d $run ] || install -d -m 700 $run
read -r self < /proc/sys/kernel/hostname

# Sets $minor and $peer.
read_config() {
  minor='' peer=''
  while read -r key first rest; do
    case $key in
      device) [ -n "$minor" ] || { minor=${rest##*minor }; minor=${minor%;}; } ;;
      on) [ "$first" = "$self" ] || peer=$first ;;
    esac
  done < "/etc/drbd.d/$resource.res"
}

# Sets $peer, and $state to the line of /proc/drbd (cs:... ro:HERE/PEER ds:HERE/PEER); empty while the resource is down.
read_state() {
  state='' suspended='' minor='' peer=''
  [ -e "/etc/drbd.d/$resource.res" ] && [ -e /proc/drbd ] || return 0
  read_config
  while read -r key rest; do
    [ "$key" != "$minor:" ] || state=$rest
    # the flags follow the protocol letter (DRBD User's Guide 8.4, "Status information in /proc/drbd")
    case $rest in *' ro:Primary/'*' s'?????*) suspended=yes ;; esac
  done < /proc/drbd
}

is_primary() { case $state in *' ro:Primary/'*) ;; *) return 1 ;; esac; }
is_connected() { case $state in *' ro:'*'/Primary '* | *' ro:'*'/Secondary '*) ;; *) return 1 ;; esac; }
is_peer_diskless() { case $state in *'/Diskless '* | *'/Failed '*) ;; *) return 1 ;; esac; }
# Any primary resource of the node: a stacked one shows no flag while the one below it is suspended.
is_suspended() { [ -n "$suspended" ]; }
is_member() { crm_node --partition | tr ' ' '\n' | grep -qxF "$1"; }
is_recent() { [ -n "$(find "$1" -mmin "-$2" 2> /dev/null)" ]; } # FILE MINUTES

# A ban is the permanent node attribute cairn-behind-RESOURCE, set by the peer before it writes alone.
# False while the CIB cannot be read: crm_attribute exits with 105 then, as for a missing attribute, but prints no default.
is_unbanned() { [ "$(ban_of "$1")" = no ]; }
ban_of() { crm_attribute --node "$1" --name "cairn-behind-$resource" --query --quiet --default no 2> /dev/null; }

# A node bans only its peer, and lifts only that ban. The lock keeps the lifting from racing with the ban for a new disconnect.
ban_peer() {
  (
    flock 7
    mkdir -p $bans
    echo "$peer" > "$bans/$resource"
    sync "$bans/$resource" $bans
    crm_attribute --node "$peer" --name "cairn-behind-$resource" --update yes --lifetime forever > /dev/null 2>&1
  ) 7> "$run/ban-$resource.lock"
}

# The first attribute is the record of a 'cairn failover'.
lift_ban() {
  crm_attribute --node "$peer" --name "cairn-overruled-$resource" --delete > /dev/null 2>&1
  crm_attribute --node "$peer" --name "cairn-behind-$resource" --delete > /dev/null 2>&1 && rm -f "$bans/$resource"
}

# The two files save a query in each monitor. The first is missing or empty if its file system was full, and missing if a
# returning node's CIB has brought an old ban back. The second is read once for all resources.
lift_ban_if_in_sync() {
  : "${saved_bans=$(grep -sF 'name="cairn-behind-' /var/lib/pacemaker/cib/cib.xml)}"
  case $saved_bans in *"name=\"cairn-behind-$resource\""*) ;; *) [ -e "$bans/$resource" ] || return 0 ;; esac
  (
    flock --nonblock 7 || exit 0
    read_state
    case $state in 'cs:Connected '*' ds:UpToDate/UpToDate '*) lift_ban ;; esac
  ) 7> "$run/ban-$resource.lock"
}

# Sets $proof. The proof "connected" needs a node agent that withdraws it, so it expires while no monitor runs, as in the
# cluster's maintenance mode. The limit is the monitor's shortest timeout.
read_proof() {
  proof='' monitored=''
  [ ! -e "$run/current-$resource" ] || read -r proof < "$run/current-$resource"
  [ ! -s "$run/member" ] || read -r monitored < "$run/member"
  IFS=. read -r since_boot _ < /proc/uptime
  [ "$proof" != connected ] || is_monitored || proof=expired
}

# At the time of read_proof.
is_monitored() { [ $((since_boot - ${monitored:-$since_boot})) -le 120 ]; }

# With a witness and watchdogs, the first vote after a split is final. The witness votes for a node only after the other one
# has acknowledged a refusal, which resets it, or has lost its connection (qnetd-algo-ffsplit.c, qnetd_algo_ffsplit_do). So
# the peer cannot have had the vote alone while this node keeps the connection that the node agent has confirmed.
# $run/witness has that socket's fdinfo file and inode (proc_pid_fdinfo(5)), and the PID of Pacemaker's controller: a new one
# would not know of an earlier loss of quorum (controld_membership.c, crm_update_quorum).
has_kept_witness() {
  [ -s "$run/witness" ] && read -r fdinfo inode controller < "$run/witness" || return 1
  [ -e "/proc/$fdinfo" ] && [ -e "/proc/$controller" ] || return 1
  while read -r key value; do
    [ "$key$value" != "ino:$inode" ] || return 0
  done < "/proc/$fdinfo"
  return 1
}

# Asks the peer itself: after a split, this node's CIB lags behind the membership.
has_same_bans() {
  is_member "$peer" && peer_nodes=$(cibadmin --query --scope nodes --node "$peer" --timeout 4 2> /dev/null) &&
    [ "$peer_nodes" = "$(cibadmin --query --scope nodes 2> /dev/null)" ]
}

# Asks twice, since a slow answer or a change between the two queries would cost the replica its proof.
knows_its_bans() { [ -z "${witness_port:-}" ] || has_kept_witness || has_same_bans || has_same_bans; }

# Whether the peer is banned in a CIB that both nodes share, and this replica has a bitmap UUID: DRBD sets one before it
# writes without the peer's disk (drbd_state.c, after_state_ch). Neither is a proof alone.
is_peer_known_stale() {
  [ "$(ban_of "$peer")" = yes ] && is_member "$peer" && ids=$(drbdadm get-gi "$resource/0" < /dev/null) || return 1
  case ${ids#*:} in 0000000000000000:*) return 1 ;; esac
}

# Sets $replica:
#   uptodate   in sync with the peer
#   usable     has every acknowledged write, unless the node is banned
#   remote     the data is readable only through the peer
#   unusable   may lack acknowledged writes, or has no data
#
# A node learns of its ban only while it is a cluster member. So a disconnected replica counts only if DRBD knows the peer
# to be older, or if the two were connected since this node joined: then $run/current-RESOURCE exists. After a crash DRBD
# reports Consistent for a current and a stale replica alike (drbd_nl.c, drbd_adm_attach); the word "operator" in that file,
# from 'cairn failover', decides then.
#
# A connection to a diskless peer proves nothing: DRBD compares no UUIDs, and calls any consistent disk UpToDate
# (drbd_receiver.c, receive_state; drbd_state.c, sanitize_state). So a diskless node may stay primary, but not become it.
judge_replica() {
  read_proof
  if [ "$proof" = connected ] && ! is_primary && { ! is_connected || is_peer_diskless; }; then
    knows_its_bans || proof=expired
  fi
  replica=unusable
  # a peer outside the cluster may have a quorum of its own, from 'cairn failover', and may be promoted at any moment
  ! is_connected || is_primary || [ "$proof" = connected ] || is_member "$peer" || return 0
  if is_peer_diskless; then
    case $proof:$state in
      *' ro:Primary/'*' ds:UpToDate/'* | connected:*' ds:UpToDate/'*) replica=usable ;;
      *' ds:UpToDate/'*) ! is_peer_known_stale || replica=usable ;;
    esac
  elif is_connected; then
    case $state in
      'cs:Connected '*' ds:UpToDate/UpToDate '*) replica=uptodate ;;
      *' ds:UpToDate/'*) replica=usable ;;
      *' ro:Secondary/'*' ds:Diskless/'* | *' ro:Secondary/'*' ds:Failed/'*) ;;
      *' ds:'*'/UpToDate '*) [ "$(ban_of "$peer")" = yes ] || replica=remote ;;
    esac
  else
    case $proof:$state in
      *' ro:Primary/'*' ds:UpToDate/'* | *' ds:UpToDate/Outdated '* | *' ds:UpToDate/Inconsistent '*) replica=usable ;;
      connected:*' ds:UpToDate/'*) replica=usable ;;
      operator:*' ds:UpToDate/'* | operator:*' ds:Consistent/'* | operator:*' ds:Outdated/'*) replica=usable ;;
    esac
  fi
}
