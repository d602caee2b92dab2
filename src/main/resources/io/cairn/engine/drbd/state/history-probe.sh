## Probe: the time, and the state changes of one resource in the node's last boots, oldest first.
## DRBD takes some seconds to notice a silent peer, and until then the log does not show the loss.
## No --lines with --grep: it reverses the order in some versions (journalctl(1)).
begun=$(date +%s)
while [ $(($(date +%s) - begun)) -lt 60 ]; do
  case $(drbdadm cstate @resource@ 2> /dev/null) in Connected | Ahead | Behind | WFBitMap* | *Sync* | Verify*) sleep 1 ;; *) break ;; esac
done
device=$(drbdadm sh-dev @resource@)
log() { journalctl --no-pager --quiet --output=short-iso "$@" 2> /dev/null; }
changes() { log --dmesg --boot="$1" --grep="(${device#/dev/}|drbd @resource@): .* -> " || true; }
history=$(changes 0)
for boot in -1 -2 -3 -4 -5 -6 -7 -8 -9; do
  ## whatever preceded a finished resync no longer matters
  case $history in *'conn( Sync'??????' -> Connected ) '????'( Inconsistent -> UpToDate )'*) break ;; esac
  last=$(log --boot=$boot --lines=1) && [ -n "$last" ] || break
  history="$(changes $boot)
${last%% *} end of boot
$history"
done
date +%s
printf '%s\n' "$history"
