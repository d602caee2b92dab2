## Stops units. The stop goes on when systemctl is ended, and a repeated request joins its job.
# shellcheck disable=SC2034,SC2086
set -- @units@
units=$* limit=@limit@ killed=''
stops_within() { timeout "$1" systemctl stop -- $units || { [ $? = 124 ] || exit 1; return 1; }; }
if ! stops_within 1; then
  drop_ins=$(printf '/run/systemd/system/%s.d/zz-cairn-spared.conf ' $units)
  @slow@
  systemctl stop -- $units
  if systemctl show --property=Result -- $units | grep -q -x Result=timeout; then
    ## with SendSIGKILL=no, as in mariadb.service, systemd has left the processes running (systemd.kill(5))
    systemctl kill --signal=KILL -- $units 2> /dev/null || :
    killed=yes
  fi
  [ -z "$killed" ] || @killed@
fi
