## Step: mounts the file system from its volume again. The fstab line returns only when DRBD cannot start any more.
## Inputs: disk mount record resource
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
enable_recorded_services
rm -f /etc/systemd/system/*.d/"protect-$resource.conf"
udevadm trigger --settle --action=change "$(readlink -f "$disk")"
systemctl daemon-reload
systemctl start -- @mountUnit@
start_recorded_services
