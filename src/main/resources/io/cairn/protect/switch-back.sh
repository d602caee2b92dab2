## Step: mounts the file system from its volume again. The fstab line returns only when DRBD cannot start any more.
## Inputs: disk mount record resource
if is_retired; then
  require_mount
  stop_and_unmount
fi
@removeResource@
if is_retired; then
  is_closed || refuse "$disk is still open"
  wipefs --quiet --all --types drbd -- "$disk"
  relabel "$(cat "$record/label")"
  chattr -i -- "$mount"
  restore_fstab
fi
xargs --no-run-if-empty systemctl enable --quiet --no-reload -- < "$record/enabled"
rm -f /etc/systemd/system/*.d/"protect-$resource.conf"
udevadm trigger --settle --action=change "$(readlink -f "$disk")"
systemctl daemon-reload
systemctl start -- @mountUnit@
# shellcheck disable=SC2013 # unit names have no spaces
for unit in $(cat "$record/running"); do
  # an upgrade may have removed an instance since
  ! all_units | grep -q -x -F -e "$unit" || systemctl start -- "$unit"
done
