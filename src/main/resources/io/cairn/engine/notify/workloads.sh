## A part of notify.sh: services, containers, VMs, exports, floating IPs and timers.
# shellcheck disable=SC2034 # the parts and the settings share their variables
## Inputs: layers self

# Whether the layer should run here now. 'cairn destroy' removes its unit, or Cairn's drop-in.
is_expected() {
  set -- "/etc/systemd/system/$unit.d"/cairn*.conf
  case $unit in cairn-*) set -- "/etc/systemd/system/$unit" ;; esac
  [ -e "$1" ] && [ ! -e "@markers@$layer" ] &&
    { [ -z "$resource" ] || { select_resource "$resource" '' '' '' '' && is_primary; }; }
}

# check_workload LAYER UNIT RESOURCE CHECK SECONDS. With the status 75, CHECK says that the layer is still starting.
check_workload() {
  layer=$1 unit=$2 resource=$3 key=layer-$1 reason=''
  if ! is_expected; then
    ! is_over "$key" || resolve "$key" layer-recovered "$layer" "$layer is no longer expected on $self" \
      'The layer was moved, stopped or paused, or its storage has stopped.'
  elif timeout 20 systemctl --quiet is-active -- "$unit" && { reason=$(timeout 20 sh -c "$4" 2>&1 > /dev/null) || [ $? = 75 ]; }; then
    ! is_over "$key" || resolve "$key" layer-recovered "$layer" "$layer works again on $self" "$unit is active."
  elif is_due "$key" "$5"; then
    raise "$key" layer-failed critical "$layer" "$layer has failed on $self" \
      "$(printf %.400s "${reason:-$unit does not run, or does not answer.}")" "cairn logs $layer"
  fi
}

check_workloads() { is_any_suspended || each_workload check_workload; }


# The result of the last run moves with the job's file system, and so does the alert.
check_timers() {
  ! is_any_suspended || return 0
  for layer in $layers; do
    key=job-$layer report=''
    [ ! -e "@timers@$layer.sh" ] || report=$(timeout 20 sh "@timers@$layer.sh" report) || continue
    case $report in
      *'failure '*) ! is_due "$key" 0 ||
        raise "$key" job-failed warning "$layer" "the job $layer has failed" "Last run: ${report#*failure }." "cairn logs $layer" ;;
      '') ! is_over "$key" ||
        resolve "$key" job-recovered "$layer" "$layer is no longer scheduled on $self" 'The timer was moved, stopped or removed.' ;;
      *) ! is_over "$key" || resolve "$key" job-recovered "$layer" "the job $layer works again" 'Its last run succeeded.' ;;
    esac
  done
}
