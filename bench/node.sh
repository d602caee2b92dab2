#!/bin/sh
# Processes and CPU time on the nodes of examples/ha.yaml: idle, for a status, and for monitors against the stock agents.
# With CAIRN_BENCH_FILE, it uses the running lab of that copy of the example, which must be active on db1.
set -eu
cd "$(dirname "$0")/.."
. bench/support/common.sh

file=${CAIRN_BENCH_FILE:-$own/node.yaml}
if [ -z "${CAIRN_BENCH_FILE:-}" ]; then
  sed 's/^cluster: ha$/cluster: bench-node/' examples/ha.yaml > "$file"
  measure ./cairn lab up -f "$file" > /dev/null
fi
ssh_config=$labs/$(sed -n 's/^cluster: //p' "$file")/ssh_config
# shellcheck disable=SC2029 # the node splits the words
on() { ssh -F "$ssh_config" "$1" sh -s "$2" < bench/support/node-cost.sh; } # NODE MEASUREMENT

printf '%-40s %10s %8s\n' '' processes 'CPU ms'
on db2 idle &
on db1 idle
wait $!

measure ./cairn status --exit-code --lab -f "$file" > /dev/null
before=$(on db1 counters)
took=$(measure ./cairn status --exit-code --lab -f "$file")
on db1 "status $before"
on db1 'monitors r0 /var/lib/postgresql 10.1.0.30'
echo "the status took $took ms"
