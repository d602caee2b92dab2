## On an up-to-date primary, prints "lag replicating|behind BYTES SECONDS" about its peer; "-" is unknown.
## The sources are those of Linux, drivers/block/drbd.
replica_lag() (
  resource=@resource@
  minor=$(sed -n '/^ *device .*minor /{s/.*minor //;s/;.*//;p;q;}' "/etc/drbd.d/$resource.res")
  state=$(sed -n "/^ *$minor: cs:/{N;p;}" /proc/drbd)
  case $state in *' ro:Primary/'*' ds:UpToDate/'*' oos:'*) ;; *) exit 0 ;; esac
  marked=$((${state##* oos:} * 1024))
  ## With protocol A, a write leaves "pe" when it is handed to TCP, and never was in "oos". It is "done" once the peer has
  ## acknowledged its barrier (drbd_req.c, HANDED_OVER_TO_NETWORK). Only debugfs has the send buffer, and the age of the
  ## oldest request that is not done (drbd_debugfs.c, in_flight_summary_show).
  flight=$(awk -F '\t' '
    NR == 1 && $0 != "v: 0" { exit }
    /^unacked send buffer: / { split($0, words, " "); bytes = words[4] }
    /^oldest application requests/ { listed = 1 }
    listed && $7 == "W" && $NF ~ /^net: [a-z]/ && $NF !~ /done/ && $8 + 0 > age { age = $8 + 0 }
    END { if (listed && bytes != "") print bytes, int(age / 1000) }' "/sys/kernel/debug/drbd/resources/$resource/in_flight_summary") || flight=
  bytes=- seconds=-
  [ -z "$flight" ] || bytes=$((marked + ${flight% *})) seconds=${flight#* }
  case $state in
    *' ds:UpToDate/UpToDate '*) echo "lag replicating $bytes $seconds"; exit 0 ;;
    *' cs:Ahead '*) ;;
    ## a lost connection marks the writes in flight, and a block of a resync stays marked until it is acknowledged
    *) bytes=$marked ;;
  esac
  ## The bitmap has no times. A peer that is disconnected, Behind or a sync target is never UpToDate (drbd_state.c,
  ## sanitize_state), and each change is logged. Before the disk was attached, the pair's other node may have had the resource.
  last=$(timeout 3 journalctl --dmesg --no-pager --quiet --output=short-unix \
    --grep="(drbd$minor|drbd $resource): .*(pdsk\\( (UpToDate -> |\\w+ -> UpToDate)|disk\\( Diskless -> Attaching)" --reverse | head -n 1)
  seconds=-
  case $last in [0-9]*'pdsk( UpToDate -> '*) seconds=$(($(date +%s) - ${last%%.*})) ;; esac
  case $seconds in -*) seconds=- ;; esac
  echo "lag behind $bytes $seconds"
) 2> /dev/null
