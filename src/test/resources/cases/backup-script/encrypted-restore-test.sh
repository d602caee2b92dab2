# The copy of an encrypted disk is written only through the throwaway mapping, and nothing is left after a failure or a kill.
# There is no device-mapper here, so the mapping is the loop device itself; losetup(8) also defers a detach while it is in use.
mount --mkdir -t tmpfs test /dev/mapper
program cryptsetup <<END
[ ! -e "$work/cryptsetup-fails" ] || ! echo "\$*" | grep -q -f "$work/cryptsetup-fails" || { echo 'imitated failure'; exit 1; }
case \$1 in
  open)
    echo "\$*" > "$work/opened"
    shift \$((\$# - 2))
    [ ! -L "/dev/mapper/\$2" ] || exit 5
    losetup --find --show "\$1" > "$work/loop"
    ln -s "\$(cat "$work/loop")" "/dev/mapper/\$2" ;;
  close) [ -L /dev/mapper/cairn_trial ] && losetup --detach "\$(cat "$work/loop")" && rm /dev/mapper/cairn_trial ;;
esac
END
program boot <<END
findmnt --noheadings --output FSTYPE --target "\$1" > "$work/where"
sha256sum < "\$1" > "$work/booted"
ls /var/cache/cairn > "$work/cache"
[ ! -e "$work/killed" ] || kill -KILL 0
END
nothing_is_left() {
  same "$(ls /var/cache/cairn /dev/mapper | xargs)" '/dev/mapper: /var/cache/cairn: restic'
  for _ in 1 2 3 4 5 6 7 8 9 10; do
    grep -q -s trial-throwaway "/sys/block/$(basename "$(cat loop)")/loop/backing_file" || return 0
    sleep 1
  done
  failed 'the loop device is left'
}
volume throwaway 16M
scribble 0 1
scribble 9 2
node run throwaway "$device"

echo "about() { trial='boot \"\$copy\"'; }" >> $home/settings
node verify throwaway "$device"
same "$(cat where)" tmpfs
absent opened

echo "about() { trial='boot \"\$copy\"' encrypted=yes; }" >> $home/settings
node verify throwaway "$device"
has "$(cat opened)" '--type plain --cipher aes-xts-plain64 --key-size 512 --key-file /dev/urandom'
same "$(cat where cache | xargs)" 'ext4 restic'
same "$(cat booted)" "$(sha256sum < "$device")"
nothing_is_left

rm booted
for step in ^open deferred; do
  echo $step > cryptsetup-fails
  refused 'no encrypted space could be set up' node verify throwaway "$device"
  has "$(cat $home/throwaway.unproven)" 'imitated failure'
  absent booted
  nothing_is_left
done
rm cryptsetup-fails

: > killed
refused '' setsid --wait sh backup.sh verify throwaway "$device"
rm killed booted
nothing_is_left

# as after a kill before the mount
truncate --size=1M /var/cache/cairn/trial-throwaway.img
cryptsetup open /var/cache/cairn/trial-throwaway.img cairn_trial
node verify throwaway "$device"
absent $home/throwaway.unproven
nothing_is_left
