## Waits for the units that are still starting on a node that has just booted.
# shellcheck disable=SC2170,SC1102 # the parameters are numbers
# shellcheck disable=SC2034 # job only takes the first column
# shellcheck disable=SC2086 # splitting puts the unit names on one line
(
since_boot() { up=$1; { read -r up rest < @uptime@; } 2> /dev/null; up=${up%%.*}; }
starting() {
@aboutToStart@
## a timer's job counts as starting for as long as it runs
systemctl --no-legend list-jobs @units@ 2> /dev/null | while read -r job unit rest; do case $unit in cairn-timer-*) ;; *) echo "$unit" ;; esac; done
}
since_boot @bootSeconds@
# while I/O is suspended, units that need the device never finish starting
if [ "$up" -lt @uptimeLimit@ ] && ! grep -qs ' cs:.* s.....$' @procDrbd@; then
  end=$((up + @seconds@)) told=
  while [ "$up" -lt "$end" ] && what=$(starting) && [ -n "$what" ]; do
    [ -n "$told" ] || progress @message@$what
    told=yes
    sleep 2
    since_boot "$end"
  done
fi
)
