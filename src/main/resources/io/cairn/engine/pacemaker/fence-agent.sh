# A fence agent (fence-agents, doc/FenceAgentAPI.md) that delegates to another fence agent.
export LC_ALL=C
action='' command='' of='' first='' important='' limit=0 head_start=15
if [ "${1-}" = -o ]; then
  action=${2-}
else
  while IFS= read -r line; do
    case $line in
      action=*) action=${line#*=} ;;
      command=*) command=${line#*=} ;;
      of=*) of=${line#*=} ;;
      limit=*) limit=${line#*=} ;;
      head_start=*) head_start=${line#*=} ;;
      first=*) first=${line#*=} ;;
      important=*) important=${line#*=} ;;
    esac
  done
fi

# Prints the node that should survive a two-node split. Both know where the resources ran, so both choose the same one.
goes_on() {
  for resource in $important; do
    holder=$(crm_resource --locate --quiet --resource "$resource" 2> /dev/null) || return 0
    # shellcheck disable=SC2086
    set -- $holder
    [ $# != 1 ] || { echo "$1"; return; }
  done
  echo "$first"
}

# Lets the preferred node fence first, if it is powered on: it may be busy, start seconds later, and its BMC call take seconds more.
give_way() {
  [ -n "$first" ] || return 0
  case $(goes_on) in '' | "$of") ;; *) return 0 ;; esac
  case $(eval "timeout 15 $command --action=status" 2> /dev/null) in 'Status: OFF') exit 0 ;; esac
  sleep "$head_start"
}

# Pacemaker retries immediately and forever: without a pause that would keep a CPU busy. No pause if watchdog fencing follows.
# timeout(1) leaves the process group that Pacemaker kills (lib/common/mainloop.c, child_kill_helper): without a limit of its
# own, an abandoned call could power the node off after it has rejoined.
power_off() {
  [ "$limit" = 0 ] || command="timeout $limit $command"
  eval "$command --action=off" && return
  status=$?
  [ "$limit" != 0 ] || sleep 5
  return $status
}

# The monitor action of a hypervisor's or cloud's agent only lists the VMs, and succeeds without this one (fencing.py,
# fence_action). The status action exits with 2 for a VM that is off, but also for a wrong option.
monitor() {
  case $command in *--plug=*) ;; *) eval "exec $command --action=monitor" ;; esac
  case $(eval "$command --action=status") in *'Status: ON' | *'Status: OFF') ;; *) return 1 ;; esac
}

# All I/O waits for fencing, and on a saturated node the agent would time out behind the monitors of many resources.
renice --priority -15 $$ > /dev/null 2>&1

case $action in
  off | reboot) give_way; power_off ;;
  monitor) monitor ;;
  on | status) eval "exec $command --action=$action" ;;
  validate-all) [ -n "$command" ] ;;
  metadata)
    cat <<END
<?xml version="1.0"?>
<resource-agent name="fence_cairn" shortdesc="Powers a node off through another fence agent">
  <longdesc>In a two-node split, the node that runs the most important resource fences first.</longdesc>
  <parameters>
    <parameter name="command" required="1"><content type="string"/><shortdesc lang="en">The agent with its options</shortdesc></parameter>
    <parameter name="of" required="1"><content type="string"/><shortdesc lang="en">The node to fence</shortdesc></parameter>
    <parameter name="limit"><content type="integer"/><shortdesc lang="en">Seconds after which the next fence device is tried</shortdesc></parameter>
    <parameter name="important"><content type="string"/><shortdesc lang="en">Resources, the most important first</shortdesc></parameter>
    <parameter name="head_start"><content type="integer"/><shortdesc lang="en">Seconds that the survivor of a split has for fencing</shortdesc></parameter>
    <parameter name="first"><content type="string"/><shortdesc lang="en">The survivor of a split if none of these is active</shortdesc></parameter>
  </parameters>
  <actions>
    <action name="on" automatic="0"/>
    <action name="off"/>
    <action name="reboot"/>
    <action name="status"/>
    <action name="monitor"/>
    <action name="metadata"/>
    <action name="validate-all"/>
  </actions>
</resource-agent>
END
    ;;
  *) echo "$0: unknown action '$action'" >&2; exit 1 ;;
esac
