## Makes the services fail to start on this node, until the active node has taken them back.
units=$(@listUnits@)
for unit in $units; do
  mkdir -p "/run/systemd/system/$unit.d"
  printf '[Service]\nExecStartPre=/bin/false\n' > "/run/systemd/system/$unit.d/cairn-drill.conf"
done
systemctl daemon-reload
waited=0
until crm_failcount --query --resource cairn-@resource@ | grep -q -E 'value=([1-9]|INF)' || [ $waited -ge 900 ]; do
  waited=$((waited + 5)); sleep 5
done
until crm_resource --locate --resource cairn-@resource@ 2>&1 | grep -q ': @active@' || [ $waited -ge 900 ]; do
  waited=$((waited + 5)); sleep 5
done
rm -f /run/systemd/system/*.d/cairn-drill.conf /var/lib/cairn/pacemaker/start-failed-*
systemctl daemon-reload
crm_resource --cleanup
