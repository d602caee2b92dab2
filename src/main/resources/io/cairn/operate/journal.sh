## Prints journal entries as JSON. Matches on one field are alternatives, and so are those around a "+" (journalctl(1)).
# early in a boot, systemd logs through the kernel too
set -- _TRANSPORT=kernel SYSLOG_IDENTIFIER=kernel +
# the announcement of a reboot or a shutdown (systemd, sd-messages.h, SD_MESSAGE_SHUTDOWN)
set -- "$@" MESSAGE_ID=98268866d1d54a499c4e98921d93bc40 +
# shellcheck disable=SC2043 # the parameters are lists
for program in @programs@; do set -- "$@" "SYSLOG_IDENTIFIER=$program"; done
# shellcheck disable=SC2043
for unit in @units@; do
  for each in "$unit" $(systemctl show --property=Id --value -- "$unit"; @members@); do
    set -- "$@" + "UNIT=$each"
    case $each in cairn-drbd-* | cairn-primary-* | cairn-boot-*) ;; *) @withOutput@ || continue ;; esac
    set -- "$@" + "_SYSTEMD_UNIT=$each"
  done
done
journalctl --quiet --no-pager --output=json --output-fields=MESSAGE,PRIORITY,SYSLOG_IDENTIFIER @range@ "$@"
