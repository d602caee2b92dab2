## Summarizes /proc/drbd. The names are those of udev's links (drbd-utils, scripts/drbd.rules.in).
# shellcheck disable=SC3013 # -ef is in dash, bash and POSIX 2024
while read -r minor _ roles disks flags; do
  case $roles in ro:*) name=drbd${minor%:} ;; *) continue ;; esac
  for link in /dev/drbd/by-res/*; do
    if [ "$link" -ef "/dev/drbd${minor%:}" ] || [ "$link/0" -ef "/dev/drbd${minor%:}" ]; then name=${link##*/}; fi
  done
  case " $flags" in *' s'?????) disks="$disks suspended" ;; esac
  preview "$name ${roles#ro:} ${disks#ds:}"
done
