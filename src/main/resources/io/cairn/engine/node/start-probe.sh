## Probe: start-needs.sh for the resources that are not active here.
each_standby() { # FUNCTION: calls it with RESOURCE LAYER:UNIT...
@calls@
}
print_units() { [ "${shared_properties_exit-}" != 0 ] || printf '%s\n\n' "${unit_states-}" "${shared_properties-}"; }
mounts=@mounts@ layers='' standbys=0 unchecked=''
collect() { shift; layers="$layers $*" standbys=$((standbys + 1)); }
## Usually nothing is missing, which one check of all resources shows. It cannot tell whose a finding is.
# shellcheck disable=SC2086 # layer and unit names have no spaces
lacks_nothing() { [ "$standbys" -gt 1 ] && found=$(start_needs "$mounts" $layers) && [ -z "$found" ]; }
## After one timeout, no further resource waits.
report() {
  resource=$1 found=''
  shift
  [ -n "$unchecked" ] || found=$(start_needs "$mounts" "$@") || unchecked='doubt the check of the units did not finish'
  [ -z "$found$unchecked" ] || printf '%s\n' "$found" "$unchecked" | sed -n "s/^./start $resource &/p"
}
## The directory exists while systemd runs (sd_booted(3)).
if [ -d /run/systemd/system ]; then
  each_standby collect
  lacks_nothing || each_standby report
fi
