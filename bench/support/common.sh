# shellcheck shell=sh
# The variables and functions that all benchmarks share.
# shellcheck disable=SC2034 # the benchmarks use them
file=examples/erp.yaml
labs=${XDG_STATE_HOME:-$HOME/.local/state}/cairn/labs
ssh_config=$labs/erp/ssh_config

# the milliseconds that a command takes; its output is shown only if it fails
measure() {
  begun=$(date +%s%N)
  if ! "$@" > "$log" 2>&1; then cat "$log" >&2; echo "bench: failed: $*" >&2; exit 1; fi
  echo $((($(date +%s%N) - begun) / 1000000))
}
median() { sort -n | awk '{ v[NR] = $1 } END { print v[int((NR + 1) / 2)] }'; }
ratio() { awk -v a="$1" -v b="$2" 'BEGIN { printf "%.2f", a / b }'; }
fresh_nodes() { # FILE
  measure ./cairn lab down -f "$1" > /dev/null
  measure ./cairn lab up --no-apply -f "$1" > /dev/null
}
throttle() ( # LAB NODE, the REQUESTS and MIB a second or 0, DISK...
  . bin/find-jdk.sh
  find_jdk
  socket=$(cat "$labs/$1/nodes/$2/qmp-path")
  shift 2
  "$JAVA_HOME/bin/java" bench/support/Throttle.java "$socket" "$@"
)
# processor time in milliseconds that the nodes of that lab have had: what else runs on this machine is not in it
processor() { # NAME of the lab
  ticks=0
  for pid in "$labs/$1"/nodes/*/pid; do
    # utime and stime, proc(5); a name with blanks would stand before the last bracket
    used=$(sed 's/.*) //' "/proc/$(cat "$pid")/stat" | awk '{ print $12 + $13 }')
    ticks=$((ticks + used))
  done
  echo $((ticks * 1000 / $(getconf CLK_TCK)))
}
# KiB of memory that the command's process had at its most
resident() {
  "$@" > "$log" 2>&1 &
  most=0
  while kill -0 $! 2> /dev/null; do
    now=$(awk '/^VmHWM:/ { print $2 }' "/proc/$!/status" 2> /dev/null || :)
    [ "${now:-0}" -le $most ] || most=$now
  done
  echo "$most"
}

log=$(mktemp)
own=$(mktemp -d)
# a lab whose file is in $own ends with the benchmark
finish() {
  for made in "$own"/*.yaml; do [ ! -e "$made" ] || ./cairn lab down -f "$made" > /dev/null 2>&1 || :; done
  rm -rf "$log" "$own"
}
trap finish EXIT
trap 'exit 130' INT TERM

moved() { # LAYER NODE FILE: sets down, the milliseconds without service
  ./cairn move "$1" "$2" --yes --lab -f "$3" > "$log" 2>&1 || { cat "$log" >&2; exit 1; }
  down=$(sed -n 's/.*down for \([0-9.]*\) s.*/\1/p' "$log" | awk '{ print $1 * 1000 }')
}
