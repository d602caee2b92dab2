#!/bin/sh
# Precedes every script of the failover search. Each tool prints its call, and reads the model's answer.
# shellcheck disable=SC2139,SC2317
exec 8>&1 9<&0 > /dev/null < /dev/null
tool() {
  printf '%s\n' "$*" >&8
  IFS='|' read -r tool_status tool_output <&9 || { kill -9 $$; exit 1; }
  printf '%b' "$tool_output"
  return "$tool_status"
}
for name in attrd_updater cibadmin crm_attribute crm_failcount crm_mon crm_node crm_resource crm_standby date drbdadm \
  drbdsetup setsid sleep ss stonith_admin systemctl; do
  eval "$name() { tool $name \"\$@\"; }"
done
for name in install logger mkdir modprobe progress renice sync touch; do eval "$name() { :; }"; done
for name in awk cat grep ls mv rm sed tail tr; do eval "$name() { /usr/bin/$name \"\$@\"; }"; done
# no function can have these names
for name in corosync-cmapctl corosync-qdevice-tool corosync-quorumtool; do alias "$name=tool $name"; done
# a file is recent until the model removes it
find() { [ ! -e "$1" ] || echo "$1"; }
flock() { case $1 in */fence-peer.lock) shift; tool "$@" ;; esac; }
env() { tool "$@"; }
pidof() { echo 9; }
timeout() { shift; tool "$@"; }
export OCF_RESKEY_resource=r0 OCF_RESKEY_CRM_meta_interval=5000
trap 'echo "exit $?" >&8' EXIT
read -r _ <&9
