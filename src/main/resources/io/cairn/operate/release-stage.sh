## Prints the node's stage in the upgrade to Debian 13. /etc/os-release changes early in that upgrade.
state=@state@
# shellcheck source=/dev/null
system=$(. /etc/os-release && echo "$ID ${VERSION_ID:-}")
if [ -s "$state/installed" ]; then
  if [ "$(cat "$state/installed")" = "$(cat /proc/sys/kernel/random/boot_id)" ]; then echo INSTALLED; else echo REBOOTED; fi
elif [ -e "$state/begun" ]; then echo INSTALLING
elif [ "$system" = 'debian 12' ]; then echo OLD
elif [ "$system" = 'debian 13' ]; then echo NEW
else echo UNSUPPORTED
fi
