#!/bin/sh
# Twenty services against the stock agents: an idle minute, and the time until all answer after a power cut. And one status.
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

for how in stock cairn; do
  printf '%-40s %10s %8s\n' $how processes 'CPU ms'
  fresh_nodes "$file"
  for node in db1 db2; do on $node 'cat > apps; bash apps units' < scenarios/fixtures/apps.sh; done
  case $how in
    cairn) measure ./cairn apply --yes --lab -f "$file" ;;
    stock) measure timeout 3600 sh bench/support/pacemaker-by-hand.sh "$ssh_config" bmc "$(cat "$labs/bench-twenty/board-password")" 20 ;;
  esac > /dev/null
  # shellcheck disable=SC2016 # for the node's shell
  on db1 'for i in $(seq 20); do echo $i > /srv/app$i/note; done; sync; crm_resource --wait --timeout=600'
  all_answer > /dev/null
  cost idle | tee "$own/$how.idle"
  if [ $how = cairn ]; then
    before=$(cost counters)
    measure ./cairn status --exit-code --lab -f "$file" > /dev/null
    cost "status $before"
  fi
  measure ./cairn lab power off db1 -f "$file" > /dev/null
  all_answer > "$own/$how.down"
  echo "all answer $(cat "$own/$how.down") ms after the power cut"
done
compared() { ratio "$(awk '{ print $NF }' "$own/cairn.$1")" "$(awk '{ print $NF }' "$own/stock.$1")"; }
echo "ratios: idle CPU $(compared idle), power cut $(compared down)"
