## Step: waits for a resync or an online verification to end, and reports its progress.
waited=0
while :; do
  case $(sed -n 's/^ *@minor@: cs://p' /proc/drbd) in
    PausedSync*u??) why='the resync is paused on this node. To resume it: drbdadm resume-sync @resource@' ;;
    PausedSync*) why='the resync is paused on the other node. To resume it, run on that node: drbdadm resume-sync @resource@' ;;
    *Sync*|WFBitMap*|Verify*) why= ;;
    Ahead*|Behind*) why='more is written than the replication link can carry; the resync follows when the load drops' ;;
    WF*|Unconnected*|Timeout*|BrokenPipe*|NetworkFailure*|ProtocolError*|TearDown*)
      why='the other node is unreachable; the resync resumes when it reconnects' ;;
    *) break ;;
  esac
  case $why in ''|more*) waited=0 ;; *) waited=$((waited + 1)) ;; esac
  [ "$waited" -le 30 ] || { echo "$why" >&2; exit 1; }
  progress "${why:-$(awk -v minor=@minor@: '
    $1 ~ /^[0-9]+:$/ { mine = ($1 == minor) }
    mine && /ed: *[0-9.]+%/ { sub(/.*ed: */, ""); done = $1 }
    mine && /finish: / { sub(/.*finish: /, ""); left = $1; rate = $3 }
    END { print done == "" ? "about to begin" : done " done, " rate " KiB/s, " left " left" }' /proc/drbd)}"
  sleep 2
done
