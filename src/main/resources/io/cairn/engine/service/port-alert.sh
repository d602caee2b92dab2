## An alert's condition: prints a sentence while another program on a standby has the service's port. The port may be that of
## a proxy on every node, so the active node publishes whether the service itself listens there.
listeners() { @listeners@; }
if systemctl --quiet is-active -- @unit@; then
  listens=no
  ! listeners | grep -q -F @cgroup@ || listens=yes
  attrd_updater --private --name @attribute@ --update $listens > /dev/null
else
  found=$(@conflicts@)
  [ -z "$found" ] || ! attrd_updater --query --all --name @attribute@ | grep -q ' value="yes"' || printf 'On this node, %s.\n' "$found"
fi
