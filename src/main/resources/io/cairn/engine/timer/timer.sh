## The script of one timer, installed on its nodes.
# sh NAME.sh begin|end|report|remove
# The record is one line: the time of the last start, the invocation ID until that run has ended, and the last result.
export LC_ALL=C PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
umask 022
timer=@timer@ job=@job@ record=@record@ refusal=@refusal@

# The directory may belong to the service's user, so no link is followed (dd(1): nofollow, excl).
read_record() {
  line=$(dd if="$record" iflag=nofollow,nonblock bs=200 count=1 2> /dev/null | grep -a -x -E '[1-9][0-9]{0,10} [0-9a-f-]+ [A-Za-z0-9 +-]+')
  read -r started invocation result <<END
${line:-0 - success}
END
}

write_record() {
  rm -f -- "$record~" && echo "$*" | dd of="$record~" conv=excl,fsync status=none &&
    mv -f -T -- "$record~" "$record" && sync -- "${record%/*}"
}

# With 255, ExecCondition= fails the unit; with 1, it skips the unit (systemd.service(5)).
refuse() {
  echo "$1" >&2
  mkdir -p "${refusal%/*}" && echo "$started $1" > "$refusal"
  exit 255
}

# Whether a due time has passed since $base. A timer without calendar events is always due.
# An event is shown as "{ OnCalendar=EVENT ; next_elapse=... }" (systemd, systemctl-show.c). The line "(in UTC)" follows
# unless the local time is UTC (analyze-calendar.c).
is_due() {
  events=$(systemctl show --property=TimersCalendar --value -- "$timer") || refuse 'systemd does not show the schedule'
  [ -n "$events" ] || return 0
  while read -r event; do
    event=${event#*OnCalendar=}
    times=$(systemd-analyze calendar --base-time="@$base" -- "${event%% ;*}") || refuse 'the schedule cannot be evaluated'
    next=$(echo "$times" | awk '/Next elapse:|\(in UTC\):/ && NF > 4 { time = $4 " " $5 } END { print time }')
    [ -z "$next" ] || [ "$(date --utc --date="$next" +%s)" -gt "$now" ] || return 0
  done <<END
$events
END
  return 1
}

# A timer that starts again may elapse at once (systemd, issue 31231), and after a restore the record would not prevent that run.
# $TRIGGER_UNIT is unset for a start by hand (systemd.exec(5)).
activated() {
  [ -z "${TRIGGER_UNIT-}" ] || systemctl show --timestamp=unix --property=Persistent,ActiveEnterTimestamp -- "$timer" |
    awk -F '=@' '/^Persistent=yes/ { catches_up = 1 } NF == 2 { time = $2 } END { if (!catches_up) print time }'
}

begin() {
  rm -f -- "$refusal"
  read_record
  now=$(date +%s)
  mountpoint --quiet -- "${record%/*}" || refuse "${record%/*} is not mounted"
  [ "$started" -le $((now + 3600)) ] || refuse "the last start is in the future: a clock is or was wrong"
  base=$(activated)
  [ "${base:-0}" -gt "$started" ] && [ "$base" -le "$now" ] || base=$started
  [ "$base" = 0 ] || is_due || { echo 'skipped: no due time has passed since the last start of the job or its timer'; exit 1; }
  [ "$invocation" = - ] || result=interrupted
  write_record "$now" "$INVOCATION_ID" "$result" || refuse "$record cannot be written"
}

# ExecStopPost= also follows a skipped run. The variables are those of systemd.exec(5).
end() {
  read_record
  [ "$invocation" != "$INVOCATION_ID" ] || write_record "$started" - "$SERVICE_RESULT ${EXIT_STATUS-}"
}

# Prints nothing, and leaves the file system alone, unless the timer is active.
report() {
  systemctl --quiet is-active -- "$timer" || return 0
  echo 'active yes'
  read_record
  if [ "$invocation" != - ]; then
    unfinished=$invocation
    case $(systemctl is-active -- "$job") in
      # the run may have ended just now
      inactive | failed) read_record; [ "$invocation" != "$unfinished" ] || result=interrupted ;;
      *) echo 'running yes' ;;
    esac
  fi
  [ "$started" = 0 ] || date --utc --date="@$started" '+started %F %T UTC'
  sed -n "s/^$started /failure the job was not started: /p" "$refusal" 2> /dev/null | grep . || case $result in
    interrupted | 'signal TERM' | 'success TERM') echo 'failure the job was interrupted' ;;
    success*) ;;
    exit-code*) echo "failure the job ended with exit status ${result#* }" ;;
    *) echo "failure the job ended with the result: $result" ;;
  esac
}

remove() {
  # 5: there is no such unit (systemctl(1), "Exit status")
  for unit in "$timer" "$job"; do systemctl stop -- "$unit" || [ $? = 5 ] || exit 1; done
  systemctl reset-failed -- "$timer" "$job" 2> /dev/null
  # 'cairn stop' of a layer below has also marked the timer
  name=$(basename -- "$0" .sh)
  rm -f -- "$record" "$refusal" "/etc/systemd/system/$timer.d/cairn-state-$name.conf" "/var/lib/cairn/state/$name" "/run/cairn/paused/$name"
  rm -f -- /etc/systemd/system/*.wants/"$timer" @unitFiles@ && systemctl daemon-reload && rm -- "$0"
}

case ${1-} in
  begin) begin ;;
  end) end ;;
  report) report ;;
  remove) remove ;;
  *) exit 2 ;;
esac
