#!/bin/sh
# sh pacemaker.sh hold ID... | go-on | pause LAYER ID... | resume LAYER ID...
# Run by Cairn: the resources that a command changes are in maintenance mode until that command ends. Fencing, and all other
# resources, stay with Pacemaker. The mode is a lease, a rule with an end date that this node renews (Pacemaker Explained,
# "Rules"): so it also ends when all nodes lose power meanwhile.
# A paused layer has a lease of its own, which ends with its node: the other layers then fail over.
# shellcheck disable=SC2154
set -eu
export LC_ALL=C
lock=/run/cairn/lock/cairn.lock
# shellcheck source=/dev/null
. /usr/local/lib/cairn/cluster.sh
IFS=. read -r renewed _ < /proc/uptime

# The whole cluster's maintenance mode, as 'failover: manual' and earlier versions of Cairn leave it.
whole_cluster() { crm_attribute --type crm_config --set-name cairn-options --attr-id cairn-held --name maintenance-mode "$@" > /dev/null 2>&1; }
held() { cibadmin --query --scope resources | sed -n 's/.*<meta_attributes [^>]*id="hold-\([^"]*\)".*/\1/p'; }
lease_end() { date -u -d "$((120 + 2 * settled)) seconds" '+%Y-%m-%d %H:%M:%SZ'; }

lease() { # ID NAME
  cibadmin --query --xpath "//primitive[@id='$1']" > /dev/null 2>&1 || return 0
  cibadmin --modify --allow-create --scope resources --xml-text "<primitive id='$1'>
    <meta_attributes id='$2-$1' score='INFINITY'>
      <rule id='$2-rule-$1' score='0'><date_expression id='$2-end-$1' operation='lt' end='$(lease_end)'/></rule>
      <nvpair id='$2-mode-$1' name='maintenance' value='true'/>
    </meta_attributes>
  </primitive>"
}

# The node renews each lease twice a minute at most. That goes on during the probes, which outlast a lease if there are many.
renew() {
  IFS=. read -r uptime _ < /proc/uptime
  by_another=$(cat "$lock.renewed" 2> /dev/null) || true
  [ $((uptime - renewed)) -ge 30 ] && [ $((uptime - ${by_another:-0})) -ge 30 ] || return 0
  echo "$uptime" > "$lock.renewed"
  for leased in $(held); do
    cibadmin --modify --scope resources --xml-text "<date_expression id='hold-end-$leased' end='$(lease_end)'/>" || true
  done
  IFS=. read -r renewed _ < /proc/uptime
}

# Without quorum, or with a node to be fenced, Pacemaker starts nothing, and would never be idle.
await_idle() {
  case $(crm_mon --one-shot --output-as=xml) in
    *' unclean="true"'*) ;;
    *' with_quorum="true"'*) crm_resource --wait --timeout=60 > /dev/null 2>&1 ;;
  esac
}

# After a failure Pacemaker may never be idle: then it is enough that no resource agent is running on this node.
await_agent() {
  tries=0
  while grep -q -s 'cairn/[s]tack' /proc/[0-9]*/cmdline; do
    tries=$((tries + 1))
    [ $tries -lt 600 ] || return 1
    sleep 1
  done
}

# Whether the command that asked for the hold still runs. Compares by name: a command that reconnects has another "since".
is_wanted() {
  ! flock --wait "$1" "$lock" true || return 1
  now=$(sed 's/, since [^,]*$//' "$lock.holder")
  [ -z "$now" ] || [ "$now" = "$(sed 's/, since [^,]*$//' "$lock.held" 2> /dev/null)" ]
}

# Resources have moved behind Pacemaker's back.
reprobe() {
  if whole_cluster --query; then
    ids="cairn_node $(crm_resource --list-raw | grep '^cairn-' | grep -v '^cairn-board-' || true)"
  else
    ids=$(held)
  fi
  # another node may have done this already
  [ -n "$ids" ] || return 0
  /usr/lib/ocf/resource.d/cairn/node report 8>&- || true
  for id in $ids; do
    crm_resource --refresh --resource "$id" > /dev/null 2>&1 || true
    renew
  done
  await_idle || true
}

# A refresh probes on all nodes, and a second refresh would restart the probes: so the DC gets a minute's head start.
await_dc() {
  tries=0
  while [ $tries -lt 20 ] && [ -n "$(held)" ]; do
    crm_mon --one-shot --output-as=xml | grep '<current_dc present="true"' | grep -q -v " name=\"$(uname -n)\"" || return 0
    tries=$((tries + 1))
    sleep 3
    renew
  done
}

release() {
  cibadmin --query --scope resources > /dev/null
  for id in $(held); do cibadmin --delete --scope resources --xml-text "<meta_attributes id='hold-$id'/>"; done
  ! whole_cluster --query || whole_cluster --delete
}

verb=$1
shift
case $verb in
  hold)
    systemctl --quiet is-active pacemaker.service || exit 0
    flock "$lock.held" cp "$lock.holder" "$lock.held"
    # start the unit that ends the hold first, because Cairn may be killed at any moment; an earlier command's may just be exiting
    systemd-run --quiet --collect --unit="cairn-pacemaker-goes-on-$$" --property=Restart=on-failure \
      --property=RestartSec=10 sh "$0" follow
    for id; do lease "$id" hold; done
    # a resource must not be moved to a node whose ban has outlived its resync
    /usr/lib/ocf/resource.d/cairn/node lift-bans
    await_idle || await_agent ;;
  follow)
    # Each hold starts a unit. They take turns: their refreshes together can keep the controller busy until pacemakerd kills it.
    exec 8> "$lock.follow"
    until flock --wait 3 8; do ! is_wanted 0 || renew; done
    # Cairn's lock is free during the probes, so that its next command can begin
    while true; do
      while is_wanted 3; do renew; done
      last=$(cat "$lock.held")
      await_dc
      reprobe
      ! flock "$lock.held" sh "$0" let-go "$last" || break
      sleep 1
    done ;;
  let-go)
    # a command that has asked for the hold meanwhile may have moved something since the probes
    [ "$(cat "$lock.held")" = "$1" ] && ! is_wanted 0 || exit 1
    release ;;
  go-on)
    reprobe
    release ;;
  pause)
    layer=$1
    systemctl --quiet is-active "cairn-pause-$layer.service" ||
      systemd-run --quiet --collect --unit="cairn-pause-$layer" --property=Restart=on-failure sh "$0" stay-paused "$@"
    systemctl --quiet is-active pacemaker.service || exit 0
    shift
    for id; do lease "$id" "pause.$layer"; done
    await_idle || await_agent ;;
  stay-paused)
    layer=$1
    shift
    while sleep 30; [ -e "/run/cairn/paused/$layer" ]; do
      for id; do lease "$id" "pause.$layer" || true; done
    done ;;
  resume)
    layer=$1
    shift
    systemctl stop "cairn-pause-$layer.service" 2> /dev/null || true
    systemctl --quiet is-active pacemaker.service || exit 0
    for id; do cibadmin --delete --scope resources --xml-text "<meta_attributes id='pause.$layer-$id'/>"; done
    await_idle || true ;;
  take-over-cluster)
    ! whole_cluster --query || { reprobe; whole_cluster --delete; } ;;
esac
