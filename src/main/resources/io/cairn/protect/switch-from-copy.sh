## Step: replaces the mounts by plain directories. Until the marker "undoing" exists, the replicated file systems have all
## the data; from then on they are not mounted any more.
## Inputs: mounts record resource scratch
# shellcheck disable=SC2043 # the parameter is a list of words
if [ ! -e "$record/switched" ]; then
  [ ! -e "$record/switching" ] || { refuse_other_directories; cancel_switch; }
elif [ -e "$record/undoing" ]; then
  refuse_other_directories
else
  refuse_other_users
  replace "$record/directories" echo "$mounts"
  for unit in @mountUnits@; do
    replace "/etc/systemd/system/$unit.d/protect-$resource.conf" printf '[Unit]\nAssertPathExists=!%s\n' "$record/undoing" "$scratch.held"
  done
  systemctl daemon-reload
  (
    running=$(running_units)
    # shellcheck disable=SC2086 # a list of units
    resume() { rm -f "$scratch.held"; systemctl start -- @mountUnits@ $running; echo 'The services run on the replicated storage again.' >&2; }
    trap resume EXIT
    # No restart of a service may mount them during the copy. The link leads nowhere once this shell is killed.
    ln -s -f -n "/proc/$$" "$scratch.held"
    progress 'stopping the services'
    # shellcheck disable=SC2086 # a list of units
    stop_units $running
    systemctl stop -- @mountUnits@
    for_each copy_rest_back
    trap - EXIT
  )
fi
replace "$record/undoing" true
rm -f "$scratch.held"
@removeUnits@
if [ -e "$record/switched" ]; then
  for_each move_back
  enable_recorded_services
  remove_drop_ins
  systemctl daemon-reload
  start_recorded_services
fi
