#!/bin/sh
# Runs on a lab node for bench/run node and twenty. The counts are those of the whole node, so that work done by daemons is included.
set -eu
read -r node < /proc/sys/kernel/hostname

# The processes started and the milliseconds of CPU time since the boot (proc_stat(5); a tick has 10 ms).
counters() { awk '$1 == "cpu" { busy = $2 + $3 + $4 + $7 + $8 } $1 == "processes" { print $2, busy * 10 }' /proc/stat; }

report() { # TEXT COUNTERS
  echo "$2 $(counters)" | awk -v text="$1" '{ printf "%-40s %10d %8d\n", text, $3 - $1, $4 - $2 }'
}

# A minute's monitors, back to back, after one that lets the emulator translate the code.
monitor() { # AGENT SECONDS [PARAMETER=VALUE]...
  agent=$1 interval=$2
  shift 2
  for parameter; do shift; set -- "$@" "OCF_RESKEY_$parameter"; done
  for run in $(seq 0 $((60 / interval))); do
    [ "$run" != 1 ] || before=$(counters)
    # 8 is OCF_RUNNING_PROMOTED
    env OCF_ROOT=/usr/lib/ocf OCF_RESOURCE_INSTANCE=bench "OCF_RESKEY_CRM_meta_interval=${interval}000" "$@" \
      "/usr/lib/ocf/resource.d/$agent" monitor < /dev/null >&2 || [ $? = 8 ]
  done
  report "$agent every $interval s, a minute" "$before"
}

# The intervals are those of the agents' meta-data, and for drbd that of the DRBD User's Guide 8.4.
monitors() { # RESOURCE DIRECTORY ADDRESS
  DEBIAN_FRONTEND=noninteractive apt-get -qq install --no-install-recommends resource-agents < /dev/null > /dev/null
  # stops Pacemaker's own monitors
  trap 'crm_attribute --name maintenance-mode --delete > /dev/null' EXIT
  crm_attribute --name maintenance-mode --update true
  crm_resource --wait
  monitor cairn/stack 10 "resource=$1"
  monitor cairn/node 5
  monitor linbit/drbd 30 "drbd_resource=$1" CRM_meta_clone_max=2 CRM_meta_clone_node_max=1 CRM_meta_master_max=1 \
    CRM_meta_master_node_max=1 CRM_meta_notify=true
  monitor heartbeat/Filesystem 20 device=/dev/drbd0 "directory=$2" fstype=ext4
  monitor heartbeat/IPaddr2 10 "ip=$3" cidr_netmask=24
  [ -d /etc/postgresql ] || return 0
  version=$(ls /etc/postgresql)
  monitor heartbeat/pgsql 30 "pgctl=/usr/lib/postgresql/$version/bin/pg_ctl" "pgdata=/var/lib/postgresql/$version/main" \
    "config=/etc/postgresql/$version/main/postgresql.conf" socketdir=/var/run/postgresql
}

case $1 in
  counters) counters ;;
  status) report "$node during a status and a login" "$2 $3" ;;
  idle) before=$(counters); sleep 60; report "$node, an idle minute" "$before" ;;
  monitors) monitors "$2" "$3" "$4" ;;
esac
