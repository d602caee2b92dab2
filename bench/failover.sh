#!/bin/sh
# A client's downtime after a power loss of the active node, against a stock Pacemaker setup.
set -eu
cd "$(dirname "$0")/.."
. bench/support/common.sh

fencing=${1:-bmc}
fence() { # the last byte of the BMC's address
  case $fencing in
    bmc) echo "{ redfish: 'https://10.1.9.$1/redfish/v1/Systems/1', user: cairn }" ;;
    watchdog) echo watchdog ;;
  esac
}

# The same two nodes, service and client for both. After the first cut the nodes swap roles, and the other one is cut.
failover() {
  cat > "$own/failover.yaml" <<END
cluster: bench-failover
nodes:
  db1:    { ssh: root@10.1.0.5, address: 10.0.254.1, fence: $(fence 5) }
  db2:    { ssh: root@10.1.0.6, address: 10.0.254.2, fence: $(fence 6) }
  client: { ssh: root@10.1.0.9 }
networks:
  replication: { subnet: 10.0.254.0/30, interface: eth1 }
  lan:         { subnet: 10.1.0.0/24, interface: eth0 }
layers:
  r0:   { type: drbd, over: /dev/disk/by-id/virtio-data, nodes: [db1, db2], prefer: db1 }
  data: { type: ext4, over: r0, mount: /srv/data }
  ip:   { type: address, over: data, network: lan, address: 10.1.0.30/24 }
  log:  { type: service, over: [data, ip], unit: log.service, ready: 7000 }
failover: automatic
lab: { system: debian/12, memory: 1G, disks: { data: 512M } }
END
  turns='db2:db1 db1:db2 db2:db1'
  if [ "$fencing" = watchdog ]; then
    echo 'witness: client' >> "$own/failover.yaml"
    # fixed timeouts are most of the result
    turns=db2:db1
  fi
  ssh_config=$labs/bench-failover/ssh_config
  for how in cairn stock; do
    fresh_nodes "$own/failover.yaml"
    for node in db1 db2; do ssh -F "$ssh_config" $node sh -s < bench/support/log-service.sh; done
    case $how in
      cairn) measure ./cairn apply --yes --lab -f "$own/failover.yaml" > /dev/null ;;
      stock) measure sh bench/support/pacemaker-by-hand.sh "$ssh_config" "$fencing" "$(cat "$labs/bench-failover/board-password")" > /dev/null ;;
    esac
    without_answer db1 > "$own/$how"
    for turn in $turns; do
      at_rest "${turn%:*}" "${turn#*:}"
      without_answer "${turn%:*}" >> "$own/$how"
    done
  done
  paste "$own/cairn" "$own/stock" | while read -r cairn by_hand; do
    echo "power of the active node   $cairn ms without an answer; stock $by_hand ms; ratio $(ratio "$cairn" "$by_hand")"
  done
  echo "all of them together       ratio $(ratio $(($(paste -s -d + "$own/cairn"))) $(($(paste -s -d + "$own/stock"))))"
  ./cairn lab down -f "$own/failover.yaml" > "$log" 2>&1
}
await() { until ssh -n -F "$ssh_config" "$1" "$2"; do sleep 5; done; } # NODE COMMAND
at_rest() { # the active NODE, and the one that comes back
  [ "$fencing" = bmc ] || measure ./cairn lab power on "$2" -f "$own/failover.yaml" > /dev/null
  await "$1" "grep -q 'ro:Primary/Secondary ds:UpToDate/UpToDate' /proc/drbd"
  await "$1" "crm_mon --one-shot | grep -q 'Online: . db1 db2 .'"
  await "$1" "! cibadmin --query | grep -q -e 'name=.cairn-behind' -e drbd-fence-by-handler"
  [ "$fencing" = watchdog ] || await "$1" "crm_resource --locate --resource \$(crm_resource --list-raw | grep board-$1) 2>&1 | grep -q 'on: $2'"
  [ "$how" = stock ] || until ./cairn status --exit-code --lab -f "$own/failover.yaml" > "$log" 2>&1; do sleep 5; done
  measure ssh -n -F "$ssh_config" "$1" crm_resource --wait --timeout=300 > /dev/null
}
without_answer() { # NODE that loses its power: the milliseconds until the other one answers
  # the background job would empty the file only after the test below
  : > "$own/asked"
  ssh -F "$ssh_config" client bash -s < bench/support/ask.sh > "$own/asked" &
  asking=$!
  until [ -s "$own/asked" ]; do kill -0 $asking; sleep 0.2; done
  measure ./cairn lab power off "$1" -f "$own/failover.yaml" > /dev/null
  wait $asking
  tail -n 1 "$own/asked"
}

failover
