## Probe: the signature on each device. A resource's minor is only in its file, so all DRBD devices are probed.
## blkid(8): --probe reads the device, not the cache, and exits 2 for no signature, 8 for ambivalent ones. It also exits 2
## if it cannot open the device, so that is tested first. Reading a device with suspended I/O blocks forever.
suspended=$(grep -s '^ *[0-9]*: .* s.....$' /proc/drbd) || :
newline='
'
set --
for device in /dev/drbd[0-9]* @devices@; do
  [ -b "$device" ] || continue
  case " $suspended" in *[!0-9]"${device#/dev/drbd}: "*) printf 'device %s\nclosed its I/O is suspended\n' "$device"; continue ;; esac
  if { true < "$device"; } 2> /dev/null; then set -- "$@" "$device"
  else printf 'device %s\nclosed %s\n' "$device" "$({ true < "$device"; } 2>&1)"; fi
done
## blkid stops at the first device without a signature (util-linux, misc-utils/blkid.c, main)
all=''
[ $# -lt 2 ] || all=$(blkid --probe --output export -- "$@" 2> /dev/null) || all=''
for device; do
  echo "device $device"
  status=0
  case $all in
    "DEVNAME=$device$newline"*) found=${all%%"$newline$newline"*} all=${all#*"$newline$newline"} ;;
    *) found=$(blkid --probe --output export -- "$device" 2>&1) || status=$? ;;
  esac
  [ -z "$found" ] || printf '%s\n' "$found"
  case $found in *TYPE=xfs*) ! @isUnfinishedXfs@ || echo @unfinished@=1 ;; esac
  echo "exit $status"
done
