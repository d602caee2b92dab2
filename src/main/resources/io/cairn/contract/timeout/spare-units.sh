## A part of stop-units.sh: waits for the limit, and keeps systemd from killing. A reload resets the timer of a running stop
## (systemd, src/core/service.c, service_coldplug_timeout), but takes seconds, so only a slow stop gets one.
## Inputs: drop_ins limit units
# shellcheck disable=SC2016,SC2086
## as in "1min 30s" (systemd.time(7)); a day or more, and "infinity", count as an hour
own=$(systemctl show --property=TimeoutStopUSec --value -- $units | awk 'NF {
  sum = 0
  for (i = 1; i <= NF; i++) sum += $i * ($i ~ /h$/ ? 3600 : $i ~ /min$/ ? 60 : $i ~ /[0-9]s$/)
  print (/[dwoy]/ ? 3600 : int(sum)) }' | sort -n)
## an earlier move has waited already
[ ! -e "${drop_ins%% *}" ] || limit=10
limit=${limit:-$(echo "$own" | tail -n 1)}
early=$(($(printf '%s\n' $own "$limit" | sort -n | head -n 1) / 4 + 1))
progress "shutting down, for up to $limit s"
## a unit with a limit of a few seconds relies on it to drop its clients, as nginx.service does
if [ "$limit" -ge 10 ] && ! stops_within "$early"; then
  for file in $drop_ins; do mkdir -p "${file%/*}"; printf '[Service]\nTimeoutStopSec=infinity\n' > "$file"; done
  ## within a word, systemd expands only the form with braces (systemd.service(5), "Command lines")
  systemd-run --quiet --collect --setenv=units="$units" --setenv=files="$drop_ins" sh -c \
    'while sleep 3; systemctl list-jobs --no-legend -- $units | grep -q " stop " || systemctl is-active -- $units | grep -q deactivating; do :; done
    rm -f $files; systemctl daemon-reload'
  systemctl daemon-reload
  stops_within $((limit - early)) || { @spared@; }
fi
