## The script behind the systemd unit of a volume group with 'existing: true'. It is installed on the nodes.
# sh lvm-existing.sh [--later] GROUP TAG VOLUME...
# Run at boot by cairn-vg-GROUP.service: activates those of the volumes that have the tag, and no others.
set -u
export LC_ALL=C LVM_SUPPRESS_FD_WARNINGS=1
verb=boot
[ "$1" != --later ] || { verb=later; shift; }
group=$1 tag=$2
shift 2

is_whole() {
  missing=$(vgs --noheadings --options vg_missing_pv_count -- "$group" 2> /dev/null) && [ "$missing" -eq 0 ]
}

switch_on() {
  # one report for all volumes, so that a failure of LVM is not taken for a volume that does not exist yet
  tagged=$(lvs --noheadings --options lv_name --select "lv_tags={\"$tag\"}" -- "$group") || return 1
  failed=0
  for volume; do
    if echo "$tagged" | tr -d ' ' | grep -q -x -F -e "$volume"; then
      # the second attempt releases blocks of a thin pool that a power cut has leaked
      lvchange --activate y -- "$group/$volume" ||
        lvchange --activate y @releaseLeaks@ -- "$group/$volume" || failed=1
    else
      echo "$group/$volume does not exist, or is not Cairn's"
    fi
  done
  udevadm settle --timeout=30 || true
  return "$failed"
}

# The layers above wait for this unit, so it must finish: after a minute it activates what is complete.
boot() {
  begun=$(date +%s)
  tries=0
  until is_whole || [ "$tries" -ge 30 ]; do
    tries=$((tries + 1))
    sleep 2
  done
  if ! switch_on "$@"; then
    echo "$group: not all volumes could be activated; trying again in the background"
    systemd-run --quiet --collect --unit="cairn-later-$group" /bin/sh "$0" --later "$group" "$tag" "$@" || true
  fi
  [ $(($(date +%s) - begun)) -lt 60 ] || resume
}

later() {
  pause=15
  until is_whole && switch_on "$@"; do
    sleep "$pause"
    # rescan for a disk that has come back: LVM remembers the devices on which it found nothing (lvm.conf(5), "hints")
    pvscan --cache > /dev/null 2>&1 || true
    # each attempt repeats the check of a pool that fails
    ! is_whole || pause=600
  done
  resume
}

@resume@

"$verb" "$@"
