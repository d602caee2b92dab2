## Step: mounts the file system from its volume again. The fstab line returns only when DRBD cannot start any more.
## Inputs: disk mount record resource services
keep_fstab_retired
if is_retired; then
  stop_and_unmount
  ! grep -q -s -F -e " "@device@" " /proc/[0-9]*/mountinfo || resume "$mount is still mounted, perhaps in the mount namespace of a container"
  require_mount
fi
# The peer cannot take over any more, so from here on this server can finish alone.
replace "$record/undoing" true
@removeResource@
if is_retired; then
  is_closed || refuse "$disk is still open"
  @wipeInternalMetadata@
  relabel "$(cat "$record/label")"
  chattr -i -- "$mount"
  rm -f "$record/switching"
  restore_fstab
fi
xargs --no-run-if-empty systemctl enable --quiet --no-reload -- < "$record/enabled"
rm -f /etc/systemd/system/*.d/"protect-$resource.conf"
udevadm trigger --settle --action=change "$(readlink -f "$disk")"
systemctl daemon-reload
systemctl start -- @mountUnit@
# a service that failed with the disk may have reached its start limit
all_units | xargs --no-run-if-empty systemctl reset-failed -- 2> /dev/null || true
# shellcheck disable=SC2013 # unit names have no spaces
for unit in $(cat "$record/running"); do
  # an upgrade may have removed an instance since
  ! all_units | grep -q -x -F -e "$unit" || systemctl start -- "$unit"
done
# services that were added to the cluster file later
for unit in $services; do
  grep -q -x -F -e "$unit" "$record/units" || systemctl enable --quiet --now -- "$unit"
done
