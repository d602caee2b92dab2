## A part of notify.sh: whether a standby could take over.
# shellcheck disable=SC2034 # the parts and the settings share their variables
## Inputs: mode now peer resource run saved self state

simulate_failure() (
  @simulation@
)

# is_time_for KEY: every five minutes, and in every round while the problem exists.
is_time_for() {
  asked=-300
  [ ! -s "$run/asked-$1" ] || read -r asked < "$run/asked-$1"
  [ -e "$run/seen-$1" ] || [ $((now - asked)) -ge 300 ] || return 1
  echo "$now" > "$run/asked-$1"
}

# The elements are those of Pacemaker's xml/api/crm_simulate-*.rng.
would_fail_over() {
  printf '%s\n' "$simulation" | awk -v id=" id=\"cairn-$resource\"" -v self=" target=\"$self\"" -v peer="<node name=\"$peer\"" '
    /<fencing_action / && index($0, self) { fenced = 1 }
    /<revised_cluster_status/ { revised = 1 }
    inside && index($0, peer) { started = 1 }
    { inside = revised && /<resource / && index($0, id) }
    END { exit !(fenced && started) }'
}

# 'cairn maintain' and 'cairn pause' prevent a failover on purpose, and a ban has its own alert.
is_explained() {
  printf '%s\n' "$simulation" | grep -q "<node name=\"$peer\" .* standby=\"true\"" ||
    grep -q -s -e "id=\"pause\.[^\"]*-cairn-$resource\"" -e "id=\"cli-ban-cairn-$resource-on-" -e "name=\"cairn-behind-$resource\"" \
      /var/lib/pacemaker/cib/cib.xml
}

check_takeover() {
  select_resource "$@" && [ "$mode" = automatic ] || return 0
  key=takeover-$resource
  case $state in cs:Connected\ *' ds:UpToDate/UpToDate '*) is_time_for "$key" || return 0 ;; *) return 0 ;; esac
  if is_primary; then
    [ -n "${simulation-}" ] || simulation=$(simulate_failure 2> /dev/null) || simulation=''
    case $simulation in *'</revised_cluster_status>'*) ;; *) return 0 ;; esac
    if ! would_fail_over; then
      is_explained || ! is_due "$key" 120 || raise "$key" failover-impossible warning "$resource" "$resource would not fail over" \
        "The replicas are in sync, but if $self failed now, Pacemaker would not start $resource on $peer." 'cairn status'
      return
    fi
  fi
  ! is_over "$key" || resolve "$key" failover-possible "$resource" "$resource can run on $peer again" \
    "Pacemaker would fail over to $peer, or $resource has left $self."
}

check_takeovers() { each_resource check_takeover; }

# check_standby LAYER RESOURCE SCRIPT. The nodes compare a checksum of the script's output. A private attribute is not
# written to the CIB, and so starts no transition (attrd_updater(8)).
check_standby() {
  layer=$1 key=standby-$1
  is_time_for "$key" && facts=$(timeout 60 sh -c "$3" 2> /dev/null) || return 0
  [ ! -e "@markers@$layer" ] || read -r facts _ < "@markers@$layer"
  own=$(printf %s "$facts" | cksum | tr ' ' -)
  timeout 20 attrd_updater --private --name "cairn-starts-$layer" --update "$own" > /dev/null 2>&1 || return 0
  values=$(timeout 20 attrd_updater --query --all --name "cairn-starts-$layer" 2> /dev/null | grep ' value="[0-9]' | grep -v " host=\"$self\"") || return 0
  if printf '%s\n' "$values" | grep -q -v " value=\"$own\""; then
    # longer than the other node may need to notice the same change
    is_due "$key" 360 && select_resource "$2" '' '' '' '' && is_primary &&
      raise "$key" standby-differs warning "$layer" "the standby of $layer differs from $self" \
        'The nodes have different PostgreSQL clusters or major versions. Or, on only one of them, a certificate has expired, or the layer is stopped or paused.' 'cairn status'
  elif is_over "$key"; then
    resolve "$key" standby-matches "$layer" "the nodes of $layer match again" 'Both would start the same service, or both have it stopped or paused.'
  fi
}

check_standbys() { each_standby check_standby; }

# check_change LAYER RESOURCE SCRIPT. Without Pacemaker the nodes cannot compare the output, so each reports when its own changes.
check_change() {
  layer=$1 key=change-$1
  is_time_for "$key" && facts=$(timeout 60 sh -c "$3" 2> /dev/null) || return 0
  question=$(printf %s "$3" | cksum) own=$(printf %s "$facts" | cksum)
  load "starts-$layer"
  case $saved in
    # without any output, the packages were not installed yet
    "$question:$own" | "$question:$(cksum < /dev/null)") ;;
    "$question":*)
      is_due "$key" 120 && record service-changed warning "$layer" "$layer has changed on $self" \
        'Its major version, its PostgreSQL clusters or its expired certificates have changed. The other nodes may differ now.' \
        'cairn status' || return 0 ;;
  esac
  save "starts-$layer" "$question:$own"
  rm -f "$run/seen-$key"
}

check_changes() { each_standby check_change; }

