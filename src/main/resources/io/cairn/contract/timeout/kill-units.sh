## A part of stop-units.sh. systemd enforces each unit's own limit, but a member's may exceed the declared one.
## Inputs: drop_ins limit units
# shellcheck disable=SC2034,SC2086
if rm $drop_ins 2> /dev/null; then systemctl daemon-reload; limit=1; fi
progress "shutting down${limit:+, for up to $limit s}"
until [ -z "$limit" ] || stops_within "$limit"; do
  systemctl kill --signal=KILL -- $units 2> /dev/null || :
  killed=yes limit=10
done
