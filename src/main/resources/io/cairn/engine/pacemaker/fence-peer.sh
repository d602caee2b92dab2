#!/bin/sh
# sh fence-peer.sh RESOURCE NODE NODE [both [SECONDS]]
# DRBD's fence-peer handler (drbd.conf-8.4(5)): run when a primary loses its peer, and before a promotion without the peer.
# Nothing is written until it exits with 4 or 7: then the peer cannot take over with its older replica.
# shellcheck disable=SC2154,SC2317
resource=$1 first_node=$2 use=${4:-one} head_start=${5:-45}
# 5: the peer is assumed dead, as with manual failover
[ -e /var/lib/cairn/pacemaker/decides ] || exit 5
# shellcheck source=/dev/null
. /usr/local/lib/cairn/replica.sh
# shellcheck source=/dev/null
. /usr/local/lib/cairn/cluster.sh

say() { logger --tag cairn-fence --priority "daemon.$1" "$resource: $2"; }
read_quorum() { quorum="$(corosync-quorumtool -s 2> /dev/null | tr -s ' \n' '  ') "; }

# The handlers of all resources run at once, and each may get as much CPU time as all services together: they are in the root
# cgroup. So they take turns, or they would starve the daemons that they wait for.
in_turn() { flock "$run/fence-peer.lock" "$@"; }
crm_mon() { in_turn crm_mon "$@"; }
crm_attribute() { in_turn crm_attribute "$@"; }
cibadmin() { in_turn cibadmin "$@"; }

# Sets $seen to online, standby, offline (fenced, or shut down cleanly) or unknown. A node without quorum knows nothing.
look_at_peer() {
  status=$(crm_mon --one-shot --output-as=xml 2> /dev/null)
  seen=unknown
  case $status in *' with_quorum="true"'*) ;; *) return 0 ;; esac
  case $status in *"<node name=\"$peer\" id="*) ;; *) return 0 ;; esac
  entry=${status#*"<node name=\"$peer\" id="}
  case ${entry%%>*} in
    *' online="true"'*' standby="true"'*' unclean="false"'*) seen=standby ;;
    *' online="true"'*' unclean="false"'*) seen=online ;;
    *' online="false"'*' unclean="false"'*) seen=offline ;;
  esac
}

# The peer may have been cut off a moment ago. The second write returns only once Corosync has settled on a membership,
# which Pacemaker's view may lag behind; if the peer is a member, it has received the first write.
peer_knows_its_ban() {
  ban_peer || return 1
  # DRBD does not end the handler when the peer reconnects (drbd_receiver.c, conn_disconnect)
  left=$settled
  while [ "$left" -gt 0 ]; do
    sleep 1
    left=$((left - 1))
    read_state
    ! is_connected || return 1
    [ $((left % 5)) != 4 ] || { look_at_peer; [ "$seen" != offline ] || return 1; }
  done
  ban_peer || return 1
  read_quorum
  case $quorum in
    *' Quorate: Yes '*' Membership information '*" $peer "*) ;;
    *) return 1 ;;
  esac
}

# The absent peer's CIB lacks the ban, and must lose when the peer returns: the higher admin_epoch wins (Pacemaker
# Explained, "CIB Properties"). The peer may have raised its own earlier, so this follows the clock, as 'cairn failover' does.
# Pacemaker saves it with the next change, which is the ban. It rejects a lower epoch, so both calls are in one turn, and env
# bypasses the function.
outrank_peer() (
  flock 6
  epoch=$(env cibadmin --query --xpath /cib --no-children 2> /dev/null) || exit 1
  epoch=${epoch#*' admin_epoch="'}
  epoch=${epoch%%[!0-9]*}
  clock=$((($(date +%s) - 1700000000) % 2000000000))
  env cibadmin --modify --xml-text "<cib admin_epoch=\"$((clock > epoch ? clock : epoch + 1))\"/>" > /dev/null 2>&1
) 6> "$run/fence-peer.lock"

# Whether this primary is alone, and has the witness's first vote since the split: see has_kept_witness. The peer then cannot
# take over, even before it is fenced. Pacemaker 3 prints the policy "suicide" as "fence".
has_first_vote() {
  [ -n "${witness_port:-}" ] && [ "$use" = one ] && is_primary || return 1
  case $status in *' no-quorum-policy="suicide"'* | *' no-quorum-policy="fence"'*) ;; *) return 1 ;; esac
  read_quorum
  case $quorum in *' Nodes: 1 '*' Quorate: Yes '*' Flags: Quorate '*) has_kept_witness ;; *) return 1 ;; esac
}

# Dual primary: only one node can continue. The first node acts sooner, so that they do not fence each other; it may have to
# wait for up to 30 s, see fence_cairn.
fence_peer() {
  is_primary || return 1
  waited=0
  while [ "$self" != "$first_node" ] && [ $waited -lt "$head_start" ]; do
    sleep 5
    waited=$((waited + 5))
    look_at_peer
    read_state
    [ "$seen" = online ] && is_primary && ! is_connected || return 1
  done
  say warning "the replica on $peer is disconnected in dual-primary mode: fencing $peer"
  stonith_admin --reboot "$peer" --timeout=120 > /dev/null 2>&1
}

read_state
# The target of a live migration is primary, but has written nothing, and must not ban the source. The loss of the peer
# ends the migration at once: see migrate.sh.
incoming=/run/cairn/migration/$resource/incoming
if [ -e "$incoming" ]; then
  while is_primary && [ -e "$incoming" ]; do
    sleep 0.5
    read_state
  done
  read_state
  is_primary || exit 1
fi

if ! is_primary; then
  judge_replica
  if [ "$replica" = unusable ] || ! is_unbanned "$self"; then
    say err "not promoted: the local replica may lack writes from $peer"
    exit 1
  fi
fi

# DRBD calls the handler once for each disconnect (drbd_receiver.c, conn_disconnect): a primary whose handler gave up would
# stay suspended after the peer is finally fenced. A promotion keeps the peer from connecting, so its handler does time out.
tries=0
while [ -n "$state" ] && ! is_connected && { is_primary || [ $tries -lt 300 ]; }; do
  look_at_peer
  if [ $seen = unknown ]; then
    # the peer may rejoin before the ban is written
    if has_first_vote && is_unbanned "$self" && outrank_peer && ban_peer && has_first_vote; then
      say warning "$peer has lost the witness's vote, and may not take over until it is resynchronized"
      exit 4
    fi
  elif ! is_unbanned "$self"; then
    : # if two nodes banned each other, both would write
  elif [ $seen = offline ]; then
    if outrank_peer && ban_peer; then
      say warning "$peer is fenced or shut down, and may not take over until it is resynchronized"
      exit 7
    fi
  elif [ "$use" = both ] && [ $seen = online ] && is_unbanned "$peer"; then
    fence_peer && ban_peer && exit 7
    tries=$((tries + 20))
  elif peer_knows_its_ban; then
    say warning "the replica on $peer is disconnected, and may not take over until it is resynchronized"
    exit 4
  fi
  tries=$((tries + 1))
  [ $tries != 120 ] || say crit "$peer is not fenced yet, so I/O stays suspended; 'cairn status' shows how to recover"
  if [ $tries -lt 120 ]; then sleep 0.5; else sleep 2; fi
  read_state
done
exit 1
