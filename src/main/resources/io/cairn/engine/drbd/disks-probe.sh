## A shared query: one call of each tool for the resources in "$@", which are NAME:DISK. resource-probe.sh reads the lines
## "NAME:KIND ANSWER", and those of wipefs, which begin with the device's name. It asks for itself whatever is missing here.
# shellcheck disable=SC2034,SC2086 # a path with a space fails the call
[ $# -gt 1 ] || return 1
shared_disks=$(
  set -f
  names='' disks='' volumes='' secrets='' count=0
  for each; do
    name=${each%%:*}
    [ -b "${each#*:}" ] || continue
    names="$names $name" disks="$disks ${each#*:}" volumes="$volumes $name/0" count=$((count + 1))
    secrets="$secrets @secrets@/$name"
  done
  [ $count -gt 1 ] || exit 1
## ask KIND COMMAND...: the command prints at most one line for each operand, in their order.
  ask() {
    kind=$1
    shift
    lines=$("$@") || return
    IFS='
'
    set -- $lines
    unset IFS
    [ $# = $count ] || return
    for name in $names; do printf '%s:%s %s\n' "$name" "$kind" "$1"; shift; done
  }
  ask secret sha256sum $secrets
  ask device readlink -f $disks || exit
  devices=$lines
  ask size blockdev --getsize64 --flushbufs $disks || exit
  ask ids drbdadm get-gi $volumes
  found=$(wipefs --no-act --noheadings --output DEVICE,TYPE,UUID $devices 2>&1) || exit 0
  case $found in *wipefs:*) ;; *) printf '%s\n' "$found" ;; esac
)
