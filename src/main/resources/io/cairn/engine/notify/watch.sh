## The last part of notify.sh: the loop. While all is well, a poll without checks starts no program but sleep.
# shellcheck disable=SC2034,SC2154 # the parts and the settings share their variables
line_end='
'
poll_seconds=5 check_seconds=30 next_check=0 last_holder='' was_locked='' minors=''

# in_background NAME COMMAND...: whatever calls a tool may hang, even past its timeout, and must not hold up the
# other checks. It is not started again while it runs.
in_background() {
  eval "job=\${job_$1-}"
  if [ -n "$job" ]; then
    ! kill -0 "$job" 2> /dev/null || return 0
    wait "$job"
  fi
  job=$1
  shift
  (step=$check_seconds; "$@") &
  eval "job_$job=\$!"
}

drain_if_due() {
  for file in "$home/spool/$1"/[0-9]*; do
    retry=0
    [ ! -s "$run/retry-$1" ] || read -r retry < "$run/retry-$1"
    [ ! -e "$file" ] || [ "$now" -lt "$retry" ] || in_background "$1" drain "$1"
    return 0
  done
}

poll() {
  read -r now _ < /proc/uptime
  now=${now%.*} step=$poll_seconds
  echo "$now" > "$run/polled"
  [ "$now" -lt "$next_check" ] || { minors=''; each_resource read_minor; }
  read_states || minors=''
  # after the states, so that the command that caused them is known
  read_operation
  each_resource check_resource
  if [ "$now" -ge "$next_check" ]; then
    next_check=$((now + check_seconds))
    for check in $checks; do in_background "$check" "check_$check"; done
  fi
  for channel in ${webhook:+webhook} ${mail:+mail}; do drain_if_due "$channel"; done
}

# the restore test needs access to its own directory beside this one
(umask 022; mkdir -p "${run%/*}")
mkdir -p "$run" "$home/open" "$home/active" "$home/fenced"
[ -s "$home/since" ] || date +%s > "$home/since"
case ${1-} in
  watch) while :; do poll; sleep $poll_seconds; done ;;
  test) send_test ;;
esac
