## A part of the settings, on a node whose engines have conditions of their own.
# check_condition LAYER SEVERITY EVENT TITLE RECOVERY-EVENT RECOVERY-TITLE SCRIPT SECONDS
check_condition() {
  key=$3-$1
  reason=$(timeout 20 sh -c "$7" 2> /dev/null) || return 0
  if [ -z "$reason" ]; then
    ! is_over "$key" || resolve "$key" "$5" "$1" "$6" 'The problem has ended, or the layer has left this node.'
  elif is_due "$key" "$8"; then
    raise "$key" "$3" "$2" "$1" "$4" "$reason" 'cairn status'
  fi
}

check_conditions() { each_condition check_condition; }
