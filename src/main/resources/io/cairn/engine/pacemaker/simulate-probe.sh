#!/bin/sh
# Probe: the scheduler's reaction if this node failed now (crm_simulate(8)). Only a node with a DRBD primary asks.
grep -qs ' ro:Primary/' /proc/drbd && command -v cibadmin > /dev/null || exit 0
# without Pacemaker there is nothing to ask; 124 is the timeout
cib=$(timeout 20 cibadmin --query 2> /dev/null) || exit $(($? == 124))
# for the simulation's working copy of the CIB, which may contain passwords
CIB_shadow_dir=$(mktemp --directory --tmpdir=/dev/shm) || exit
export CIB_shadow_dir
trap 'rm -rf "$CIB_shadow_dir"' EXIT
# without the maintenance mode of a Cairn command, which ends by itself
printf '%s\n' "$cib" | sed '/<nvpair .*id="hold-mode-/d' |
  timeout 20 crm_simulate --xml-pipe --simulate --output-as=xml --node-fail="$(uname -n)"
