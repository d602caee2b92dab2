## Prints the files of NUT that somebody else has configured. The package's own have no UPS, user or monitor.
for file in /etc/nut/ups.conf /etc/nut/upsd.users /etc/nut/upsmon.conf; do
  if grep -q -s -E '^[[:space:]]*(\[|MONITOR)' $file && ! grep -q -x -F @header@ $file; then echo "foreign $file"; fi
done
