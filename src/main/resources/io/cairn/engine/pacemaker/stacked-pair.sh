## The resource agent for a stacked DRBD resource, installed on the nodes.
# shellcheck disable=SC2013 # node names have no blanks
# upper=RESOURCE stack=AGENT sh pair.sh start|stop|monitor|forget
# Run by Pacemaker's agent: manages the pair's lower DRBD resource, and the stacked one unless the third node may be its primary.
export LC_ALL=C PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
lower=${OCF_RESKEY_resource:-} upper=${upper:?}
ours=cairn-ours-$upper
primary=cairn-primary-$upper.service
target=cairn-$upper.target
marks=/var/lib/cairn/holder
free=/run/cairn/free-$upper

say() { logger --tag cairn-stack --priority "daemon.$1" "$upper: $2"; echo "$2" >&2; }
stack() { OCF_RESKEY_resource=$2 "${stack:?}" "$1"; }
minor=$(drbdadm sh-dev "$upper" 2> /dev/null)
state() { [ ! -e /proc/drbd ] || sed -n "s/^ *${minor#/dev/drbd}: //p" /proc/drbd; }
is_of_pair() { [ -e "/etc/drbd.d/$lower.res" ]; }

knowing() { attrd_updater --query --all --name "$ours" 2> /dev/null | sed -n 's/.* host="\([^"]*\)" value="yes".*/\1/p'; }
remember() {
  known=$(knowing)
  for node in $(sed -n 's/^  on \(.*\) {$/\1/p' "/etc/drbd.d/$lower.res"); do
    echo "$known" | grep -qxF "$node" || ! crm_node --partition | tr ' ' '\n' | grep -qxF "$node" ||
      attrd_updater --node "$node" --name "$ours" --update yes
  done
  return 0
}
# Deletes the attribute on all nodes without querying it first: a failed query would look like an empty result.
forget() {
  nodes=$(crm_node --partition) && [ -n "$nodes" ] || return 1
  for node in $nodes; do attrd_updater --node "$node" --name "$ours" --delete || return 1; done
}

# DRBD refuses while the third node is seen as primary, and for a moment while the two connect.
promote() {
  mkdir -p "$marks"
  echo "since $(date -u +%Y-%m-%dT%H:%M:%SZ)" > "$marks/$upper"
  tries=0
  until systemctl start -- "$primary"; do
    systemctl reset-failed -- "$primary"
    tries=$((tries + 1))
    [ $tries -lt "$1" ] || { rm -f "$marks/$upper"; return 1; }
    sleep 1
  done
}

# Only on the second monitor run: if the third node was primary, it promotes itself again within 15 s.
take_if_free() {
  case $(state) in
    # beside a diskless third node, DRBD calls a stale replica UpToDate too
    *'/Diskless '* | *'/Failed '*) rm -f "$free"; return 0 ;;
    *' ro:Secondary/Secondary ds:UpToDate/'*) ;;
    *) rm -f "$free"; return 0 ;;
  esac
  [ -e "$free" ] || { mkdir -p "${free%/*}"; : > "$free"; return 0; }
  rm -f "$free"
  promote 1 || return 0
  say notice 'the third node is not primary: starting the resource on this node'
  systemctl start --no-block -- "$target"
}

# False for a probe, which Pacemaker also runs in maintenance mode: a probe must change nothing.
is_regular() { [ "${OCF_RESKEY_CRM_meta_interval:-0}" != 0 ]; }

monitor() {
  is_of_pair || return 7
  stack monitor "$lower" || {
    status=$?
    [ -e "$marks/$lower" ] || rm -f "$marks/$upper"
    return $status
  }
  case $(state) in
    *' ro:Primary/'*)
      ! is_regular || remember
      [ -n "$(systemctl show --property=Job --value -- "$target")" ] || stack monitor "$upper" || return 1 ;;
    *) ! is_regular || { forget; take_if_free; } ;;
  esac
}

start() {
  rm -f "$free"
  stack start "$lower" || return 1
  if knowing | grep -qxF "$(uname -n)" && promote 10; then
    systemctl start -- "$target"
    stack start "$upper"
  else
    say warning 'the third node may be primary: not starting the resource until that node is seen as secondary, with its disk'
  fi
}

stop() {
  is_of_pair || return 0
  stack stop "$upper" && stack stop "$lower"
}

case $1 in
  start | stop | monitor | forget) "$1" ;;
  *) exit 3 ;;
esac
