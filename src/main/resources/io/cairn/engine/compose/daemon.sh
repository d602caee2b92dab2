## The part of compose.sh that runs in the unit, which has network and mount namespaces of its own.
## Inputs: address name patience root run unit
# shellcheck shell=bash disable=SC2317,SC2329

on_node() { nsenter --target 1 --net "$@"; }

# An update names its version for one start. Every other start, on any node, runs the last version that has worked.
choose_version() {
  if [ -L "$run.next" ]; then
    mv --no-target-directory -- "$run.next" "$run/version"
  else
    [ -e "$root/current" ] || fail "$name has no version yet: cairn apply"
    ln --symbolic -- "$(realpath -- "$root/current")" "$run/version"
  fi
}

# pasta(1) connects the namespace through ordinary sockets of the node. Its AppArmor profile lets it open files in /tmp.
connect() {
  local ports=() flag scope range network
  while read -r flag scope range; do
    if [ "$scope" = loopback ]; then ports+=("$flag" "127.0.0.1/$range"); else ports+=("$flag" "${address:+$address/}$range"); fi
  done < <(setting "$run/version" port)
  for flag in --tcp-ports --udp-ports; do [[ ${ports[*]} == *$flag* ]] || ports+=("$flag" none); done
  # shellcheck disable=SC2016
  nsenter --target 1 --net unshare --mount --propagation slave sh -ec \
    'mount -t tmpfs cairn /tmp; : > /tmp/net; mount --bind "$0" /tmp/net; exec "$@"' "/proc/$$/ns/net" \
    pasta --foreground --quiet --runas 0 --netns-only --netns /tmp/net --no-netns-quit --config-net --ipv4-only --ns-ifname node \
    --address 169.254.2.1 --netmask 24 --gateway 169.254.2.2 --no-map-gw --dns-forward 169.254.2.3 \
    --host-lo-to-ns-lo --tcp-ns none --udp-ns none "${ports[@]}" &
  forwarder=$!
  until [ -n "$(ip route show default 2> /dev/null)" ]; do kill -0 $forwarder; sleep 0.2; done
  # pasta sends new clients to the source of the last packet that it saw (passt, tap.c, addr_seen), and Docker does not
  # masquerade the late end of a connection that conntrack has forgotten (moby, issue 18630)
  tc -batch - << END
qdisc add dev node clsact
filter add dev node egress protocol ip prio 1 u32 match ip src 169.254.2.1/32 action pass
filter add dev node egress protocol ip prio 2 u32 match u32 0 0 action drop
END
  # Docker takes no subnet that has an on-link route (moby 26, libnetwork/netutils/utils_linux.go, CheckRouteOverlaps)
  for network in $(on_node ip -4 route | awk '/^(172|192)\./ { print $1 }'); do ip route replace "$network" dev node; done
  if grep --quiet --no-messages '^nameserver[[:space:]]*127\.' /etc/resolv.conf; then
    { echo 'nameserver 169.254.2.3'; sed /^nameserver/d /etc/resolv.conf; } > "$run/resolv.conf"
    mount --bind "$run/resolv.conf" /etc/resolv.conf
    resolver=(--dns 169.254.2.3)
  fi
}

# dockerd would give a containerd of its own only 15 s to start, which is too little on a busy node (moby, issue 42747).
# This one has the same root and plugins, and is likewise restarted (moby 26, libcontainerd/supervisor/remote_daemon.go).
run_containerd() {
  printf '%s\n' 'version = 2' 'disabled_plugins = ["io.containerd.grpc.v1.cri"]' > "$run/containerd.toml"
  until
    containerd --config "$run/containerd.toml" --root "$root/docker/containerd/daemon" --log-level warn
    [ ! -e "$run/docker.pid" ]
  do sleep 1; done
}

# The containers are in the unit's control group, so systemd ends them even if dockerd has died.
start_daemon() {
  local group runtime socket=/run/containerd/containerd.sock
  group=$(sed -n 's/^0:://p' /proc/self/cgroup)
  # dockerd would load the module, which then sends the frames of the node's bridges through its firewall
  if [ ! -e /proc/sys/net/bridge ]; then
    modprobe br_netfilter
    echo 0 | on_node tee /proc/sys/net/bridge/bridge-nf-call-{arp,ip,ip6}tables > /dev/null
  fi
  # hides the node's own containerd
  mount --mkdir -t tmpfs -o mode=0700 cairn /run/containerd
  mount --mkdir --bind "$run" /run/docker
  { cat /etc/docker/daemon.json 2> /dev/null || :; } | jq --slurp \
    'add // {} | with_entries(select(.key | IN("registry-mirrors", "insecure-registries", "proxies", "default-address-pools", "bip")))' > "$run/daemon.json"
  run_containerd &
  runtime=$!
  {
    until [ -S $socket ]; do kill -0 $runtime 2> /dev/null; sleep 0.2; done
    # --restart=false: only Compose starts containers, in their order and version (moby 26, daemon/daemon.go, restore)
    exec dockerd --config-file "$run/daemon.json" --data-root "$root/docker" --host unix:///run/docker/docker.sock --pidfile "$run/docker.pid" \
      --containerd $socket --storage-driver overlay2 --exec-opt native.cgroupdriver=cgroupfs --cgroup-parent "${group%/*}/containers" \
      --restart=false --userland-proxy=false --log-level warn --log-driver journald --log-opt 'tag={{.Name}}' \
      ${address:+--host-gateway-ip "$address"} "${resolver[@]}"
  } &
  daemon=$!
}

# Compose stops the containers in the order of their dependencies, which dockerd does not.
shut_down() {
  local status=$? grace=() limit killed
  trap '' TERM
  if [ $status != 0 ] || [ -e "/run/cairn/pacemaker/hung-$unit" ]; then
    { sleep 120; kill -KILL $$; } &
  elif limit=$("$0" stop_timeout) && [ "$limit" != 0 ]; then
    # the kill is left to systemd, which a move can keep from it
    grace=(--timeout 604800)
    # a container that ignores its signal must not keep a database from getting one
    { sleep $((limit / 2)); for each in $(docker ps --quiet); do docker stop --time 604800 "$each" > /dev/null & done; } &
  fi
  [ ! -e "$run/version" ] || quietly stop "${grace[@]}" || :
  killed=$(containers | awk '$3 == 137 { print $1 }' | paste -s -d ' ') || :
  [ -z "$killed" ] || echo "<3>killed: $killed"
  printf %s "$killed" > "${run}_killed"
  if kill "$daemon" 2> /dev/null; then wait "$daemon" || :; fi
}

open_project() {
  resolver=()
  exec 9< "$root"
  flock --nonblock 9 || fail "another Docker daemon uses $root"
  choose_version
  [ ! -e "$run/version" ] || place_files "$run/version"
}

serve() {
  open_project
  connect
  start_daemon
  trap shut_down EXIT
  trap 'exit 0' TERM
  wait -n "$daemon" "$forwarder" || :
  fail 'dockerd or pasta has ended'
}

# Whether "up" has a job or a starting dependency to wait for (Compose, pkg/compose/convergence.go, waitDependencies).
is_any_at_work() {
  containers | awk 'NR == FNR { job[$1] = $3 == "job"; next }
    $2 == "running" && $4 < 3 && (job[$1] || $5 == "starting") { found = 1 } END { exit !found }' "$run/version/services" -
}
bring_up() {
  local up waiting=$SECONDS
  quietly up --detach --no-build --pull never --remove-orphans &
  up=$!
  until timeout 30 tail --follow --sleep-interval=0.2 --pid=$up /dev/null; do
    ! is_any_at_work || waiting=$SECONDS
    [ $((SECONDS - waiting)) -lt $((2 * patience)) ] || fail 'Docker does not start the containers'
  done
  wait $up
}

# "up" fails while a dependency is unhealthy, as a database is during a long recovery.
start_containers() {
  local failed=''
  until [ -S "$run/docker.sock" ] && timeout 60 docker --host "unix://$run/docker.sock" version > /dev/null 2>&1; do
    # only a copy has that log
    kill -0 "$MAINPID" 2> /dev/null || fail "dockerd has ended$(sed -n '$s/^/: /p' "$run/dockerd.log" 2> /dev/null)"
    [ $SECONDS -lt $((2 * patience)) ] || fail 'the Docker daemon does not answer'
    sleep 0.5
  done
  [ -e "$run/version" ] || return 0
  until bring_up; do
    [ -n "$(docker ps --quiet --filter health=unhealthy --filter status=running)" ] || exit 1
    [ $((SECONDS - ${failed:=$SECONDS})) -lt "$patience" ] || fail "a dependency has been unhealthy for $patience s; start-timeout allows more time"
    sleep 3
  done
  sync --file-system -- "$root"
}
