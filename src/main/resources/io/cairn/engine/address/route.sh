## Directs clients to this node, for as long as it holds the floating IP.
# shellcheck disable=SC2016
export CAIRN_ADDRESS=@address@ CAIRN_NODE=@node@ CAIRN_SSH_HOST=@host@
run=@run@
check=@check@
limit=@timeout@ every=@every@ file=@state@

## The commands' output may contain a secret, so it goes only to the journal.
report() { # STATE [REASON]
  state=$1
  echo "$*" > "$file.new" && mv "$file.new" "$file"
}

attempt() { # NAME COMMANDS: sets $status and $reason
  timeout --kill-after=5 "$limit" sh -e -c "$2" < /dev/null
  status=$?
  case $status in
    0) return 0 ;;
    124) reason="'$1' took more than $limit s" ;;
    *) reason="'$1' exited with status $status" ;;
  esac
  echo "$reason"
  return 1
}

## With pauses of two minutes, an hour has at most 35 runs and 70 checks.
back_off() {
  [ "$pause" -le 120 ] || pause=120
  [ "$pause" -le "$every" ] || pause=$every
  sleep "$pause"
  pause=$((pause * 2))
}

is_held() {
  reason='the address is not on this node'
  [ -n "$(ip -oneline address show to "$CAIRN_ADDRESS")" ]
}

claim() { is_held && attempt run "$run" && attempt check "$check"; }

report pending
pause=5
until attempt check "$check" || claim; do
  report failed "$reason"
  back_off
done
report routed
# A request of the previous node may still be under way. A check without an answer ends this right to claim:
# the node may be cut off, and another may take over meanwhile.
for _ in 1 2 3 4 5 6; do
  sleep $(((limit + 5) / 6))
  if attempt check "$check"; then report routed; continue; fi
  [ "$status" = 1 ] || { [ "$state" = elsewhere ] || report unknown "$reason"; break; }
  report elsewhere
  ! claim || report routed
done
# From here on the route is only watched. Whoever has changed it, an operator or a node that has taken over
# from this one, must not be overruled.
while :; do
  if [ "$state" = routed ]; then pause=5; sleep "$every"; else back_off; fi
  if attempt check "$check"; then
    report routed
  elif [ "$status" = 1 ]; then
    report elsewhere
  elif [ "$state" != elsewhere ]; then
    report unknown "$reason"
  fi
done
