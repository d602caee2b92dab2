#!/bin/sh
# Twenty services against the stock agents: a minute's monitors, and the time until all answer after a power cut. And one status.
set -eu
cd "$(dirname "$0")/.."
. bench/support/common.sh

# the scenario's cluster, with the names, the BMCs and the release of bench/run failover
file=$own/twenty.yaml
sed -E "s/^cluster: .*/cluster: bench-twenty/; s/, prefer: n2//; s/^  n([12]):/  db\1:/; s|^lab: \{|lab: { system: debian/12,|
  s|ipmi: ([0-9.]+)|redfish: 'https://\1/redfish/v1/Systems/1'|" scenarios/fixtures/twenty-services.yaml > "$file"
ssh_config=$labs/bench-twenty/ssh_config
on() { ssh -F "$ssh_config" "$@"; }
cost() { on db1 sh -s "$1" < bench/support/node-cost.sh; }
all_answer() { measure on db2 "timeout 1800 sh -c 'until bash apps ask 20; do sleep 2; done'"; }

# At their default intervals, the monitors of twenty services saturate an emulated CPU. So both clusters check every two minutes,
# and the idle load is twenty times that of one service's monitors, plus Cairn's node agent.
idle_load() {
  cost 'monitors app1-drbd /srv/app1 10.1.0.101' > "$own/monitors"
  awk '{ print; sum[/^cairn/] += $NF * (/^cairn.node/ ? 1 : 20) }
    END { printf "a minute of twenty: %d ms, stock %d ms, ratio %.2f\n", sum[1], sum[0], sum[1] / sum[0] }' "$own/monitors"
}

printf '%-40s %10s %8s\n' '' processes 'CPU ms'
for how in stock cairn; do
  fresh_nodes "$file"
  for node in db1 db2; do on $node 'cat > apps; bash apps units' < scenarios/fixtures/apps.sh; done
  case $how in
    cairn) measure ./cairn apply --yes --lab -f "$file" ;;
    stock) measure timeout 3600 sh bench/support/pacemaker-by-hand.sh "$ssh_config" bmc "$(cat "$labs/bench-twenty/board-password")" 20 ;;
  esac > /dev/null
  # shellcheck disable=SC2016 # for the node's shell
  on db1 'for i in $(seq 20); do echo $i > /srv/app$i/note; done; sync; crm_resource --wait --timeout=600'
  all_answer > /dev/null
  if [ $how = cairn ]; then
    measure on db2 "timeout 1800 sh -c 'while cibadmin --query --scope resources | grep -q id=.hold-; do sleep 10; done'" > /dev/null
    before=$(cost counters)
    echo "a status took $(measure ./cairn status --lab -f "$file") ms"
    cost "status $before"
    idle_load
    # that has paused the monitors, which renew the standby's proofs
    on db1 crm_resource --wait --timeout=600
    on db2 /usr/lib/ocf/resource.d/cairn/node report
  fi
  measure ./cairn lab power off db1 -f "$file" > /dev/null
  all_answer > "$own/$how.down"
  echo "$how: all answer $(cat "$own/$how.down") ms after the power cut"
done
echo "power cut: ratio $(ratio "$(cat "$own/cairn.down")" "$(cat "$own/stock.down")")"
