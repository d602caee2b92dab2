## The script behind the systemd unit of a volume group with 'existing: true'. It is installed on the nodes.
# sh lvm-existing.sh GROUP TAG VOLUME...
# Run at boot by cairn-vg-GROUP.service: activates those of the volumes that have the tag, and no others.
set -u
export LC_ALL=C LVM_SUPPRESS_FD_WARNINGS=1
group=$1 tag=$2
shift 2
is_whole() {
  missing=$(vgs --noheadings --options vg_missing_pv_count -- "$group" 2> /dev/null) && [ "$missing" -eq 0 ]
}
# The layers above wait for this unit, so it must finish: after a minute it activates what is complete.
tries=0
until is_whole || [ "$tries" -ge 30 ]; do
  tries=$((tries + 1))
  sleep 2
done
vgs -- "$group" > /dev/null || exit 1
failed=0
for volume; do
  # during the first apply some volumes do not exist yet
  tags=$(lvs --noheadings --options lv_tags -- "$group/$volume" 2> /dev/null | tr -d ' ')
  case ,$tags, in
    *,"$tag",*) lvchange --activate y -- "$group/$volume" || failed=1 ;;
    *) echo "$group/$volume does not exist, or is not Cairn's" ;;
  esac
done
udevadm settle --timeout=30 || true
exit "$failed"
