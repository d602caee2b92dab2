## The functions that all snapshot schedule scripts share.
## Inputs: now (the main part of the script sets now)
set -eu
export LC_ALL=C
# a running command is allowed to finish: systemd signals only this shell
trap 'exit 1' HUP INT TERM
status=0

fail() { echo "$*" >&2; status=1; }
die() { fail "$@"; exit 1; }

# Changes nothing while a Cairn command holds the node lock; Cairn waits for at most one such change.
change() {
  code=0
  flock --shared --nonblock --close --conflict-exit-code 75 @lock@ "$@" || code=$?
  [ "$code" != 75 ] || { echo 'a Cairn command is running on this node: postponed until the next run'; exit "$status"; }
  return "$code"
}

stamp() { date --utc --date="@$1" +%Y%m%dT%H%M%SZ; }

earlier() { expr "$1" '<' "$2" > /dev/null; }

# Whether the current period of $2 seconds has no snapshot yet. $1 is the latest one, which may have been taken on
# another node. Periods begin at the same times on all nodes, a week on Monday; 345600 is the first
# Monday of 1970.
is_due() {
  [ -n "$1" ] || return 0
  begun=$(stamp $((now - (now - 345600) % $2))) || exit 1
  ends=$(stamp $((now + $2))) || exit 1
  if earlier "$ends" "${1##*-}"; then
    fail "no snapshot: $1 is dated in the future. If the clock is correct, delete that snapshot with 'cairn snapshot delete'."
    return 1
  fi
  earlier "${1##*-}" "$begun"
}

