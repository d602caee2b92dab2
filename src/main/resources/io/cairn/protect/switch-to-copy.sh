## Step: replaces the directories by their copies. Until the marker "switched" exists, the old directories have all the
## data, and an interrupted run begins again.
## Inputs: record
refuse_other_directories
if [ ! -e "$record/switching" ]; then
  for_each refuse_kept
  refuse_other_users
  record_services
fi
(
  trap 'cancel_switch; echo "The services run on the old directories again." >&2' EXIT
  replace "$record/switching" true
  require_mount
  systemctl daemon-reload
  progress 'stopping the services'
  # shellcheck disable=SC2046 # a list of units
  stop_units $(running_units)
  # first, so that no job can open a file any more
  for_each set_aside
  for_each copy_kept
  trap - EXIT
)
replace "$record/switched" true
for_each unclaim
@writeUnits@
sync --file-system /etc/systemd/system
progress 'starting the services'
systemctl start -- @units@
