## Probe: sets $described to the unit's block from properties-probe.sh. It is empty if there is none, as for an alias.
is_described() { # PROPERTY=VALUE
  case $described in *"
$1
"*) return 0 ;; esac
  return 1
}
describe() { # UNIT
  described='' block=0
  while [ "${shared_properties_exit-}" = 0 ] && [ -z "$described" ] && [ "$block" -lt "${shared_properties_count-0}" ]; do
    block=$((block + 1))
    eval "described=\$shared_properties_$block"
    is_described "Id=$1" || described=''
  done
}
print_described() { # UNIT...: all their blocks, or fails
  blocks=''
  for name; do describe "$name"; [ -n "$described" ] || return 1; blocks=$blocks$described; done
  printf '%s' "$blocks"
}
describe @unit@
