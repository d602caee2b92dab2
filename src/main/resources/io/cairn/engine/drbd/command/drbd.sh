## The script behind the systemd units of a DRBD resource. It is installed on the nodes.
# sh drbd.sh up|down|primary|secondary|boot RESOURCE
# Run by the units cairn-drbd-, cairn-primary- and cairn-boot-RESOURCE.service.
set -eu
export LC_ALL=C
verb=$1 resource=$2
mark=@markerPrefix@$resource
roles=@stateDirectory@/$resource.roles
growing=@stateDirectory@/$resource.growing
changed=@stateDirectory@/$resource.changed
old_mark=@stateDirectory@/$resource.old-mark
former=cairn-$resource-former-end

say() { printf '%s: %s\n' "$resource" "$*"; }

@masked@

# The line of /proc/drbd: cs:CONNECTION ro:HERE/THERE ds:HERE/THERE ...; empty when it is down.
state() {
  minor=$(drbdadm sh-dev "$resource")
  minor=${minor#/dev/drbd}
  [ ! -e /proc/drbd ] || sed -n "s/^ *$minor: //p" /proc/drbd
}

# Records role changes: a split brain is judged by when each node was primary.
record() {
  mkdir -p "${roles%/*}"
  printf '%s %s\n' "$(date -u +%Y-%m-%dT%H:%M:%SZ)" "$1" >> "$roles"
  tail -n 200 "$roles" > "$roles.new"
  mv -f "$roles.new" "$roles"
}

# A volume appears late if LVM checks its pool first, which takes minutes (thin_check(8)). Without any
# LVM activity the wait ends after 90 s; the unit retries.
await_disk() {
  tries=0 told=
  while [ ! -b "$1" ] && [ "$tries" -lt 90 ]; do
    tries=$((tries + 1))
    if grep -q -s -x -e lvm -e vgchange -e lvchange -e pvscan -e thin_check -e cache_check /proc/[0-9]*/comm; then
      tries=0
      [ -n "$told" ] || say "waiting for $1: LVM is still activating volumes"
      told=yes
    fi
    sleep 1
  done
  [ -b "$1" ] || say "backing device $1 does not exist"
}

# The resource has no peer yet, and so cannot connect.
is_single() { [ "$(grep -c '^  on ' "/etc/drbd.d/$resource.res")" = 1 ]; }

# 'drbdadm adjust' needs a peer (drbdadm_parser.c, set_peer_in_resource).
attach_single() {
  case $(state) in
    *' ds:'[!D]*) return 0 ;;
    '') drbdadm new-resource "$resource"; drbdadm new-minor "$resource/0" ;;
  esac
  drbdadm attach "$resource"
}

up() {
  modprobe drbd
  # while the resource was down here, the peer may have taken over
  if [ -e "$mark" ] && [ -z "$(state)" ]; then mkdir -p "${old_mark%/*}"; cat "$mark" > "$old_mark"; fi
  await_disk "$(drbdadm sh-ll-dev "$resource")"
  [ ! -e "/dev/mapper/$former" ] || let_go
  case $(state) in *' ds:'[!D]*) ;; *) find_metadata ;; esac
  if is_single; then attach_single; else masked drbdadm adjust "$resource"; fi
  rm -f "$changed"
}

has_metadata() { drbdmeta --force - v08 "$1" internal get-gi > /dev/null 2>&1 < /dev/null; }

# The backing device was grown, and this node stopped before DRBD was resized: the metadata is at the former
# end. drbdmeta of drbd-utils before 9.35 moves it, but puts the bitmap at a wrong offset.
find_metadata() {
  [ -s "$growing" ] || return 0
  read -r volume size < "$growing"
  case $volume in
    # the lower resource may still grow while this one is up
    /dev/drbd*) [ "$(blockdev --getsize64 "$volume")" -gt "$size" ] || return 0 ;;
  esac
  if ! has_metadata "$volume"; then
    loop=$(losetup --read-only --sizelimit "$size" --find --show "$volume")
    if has_metadata "$loop"; then ended=here; else ended=elsewhere; fi
    losetup --detach "$loop"
    case $ended$volume in
      here/dev/drbd* | here/dev/md* | here/dev/disk/*) move_metadata ;;
      here*) take_back ;;
    esac
  fi
  rm -f "$growing"
}

# Shrinks a logical volume to its former size; DRBD never wrote to the removed extents.
take_back() {
  say "shrinking $volume back to $size bytes: it was extended, but DRBD was not resized yet"
  # newer versions of lvreduce check for a file system, and would find the one inside DRBD
  if lvreduce --help 2>&1 | grep -q -e --fs; then set -- --fs ignore; else set --; fi
  lvreduce --yes --force "$@" --size "${size}b" -- "$volume"
}

# These cannot shrink: a lower DRBD resource keeps the size that its nodes agreed on, an array or a partition that of its
# disks. So DRBD attaches a mapping with the former size, which is then grown and resized before the layers over
# the resource start.
move_metadata() {
  say "moving the metadata from byte $size of $volume to its end: the device has grown, but DRBD was not resized yet"
  minor=$(drbdadm sh-dev "$resource")
  minor=${minor#/dev/drbd}
  # clean up after an earlier attempt without the disk
  drbdsetup down "$resource" 2> /dev/null || true
  dmsetup create "$former" --table "0 $((size / 512)) linear $volume 0"
  drbdmeta --force - v08 "/dev/mapper/$former" internal apply-al < /dev/null
  drbdsetup new-resource "$resource"
  drbdsetup new-minor "$resource" "$minor" 0
  drbdsetup attach "$minor" "/dev/mapper/$former" "/dev/mapper/$former" internal
  dmsetup suspend "$former"
  dmsetup reload "$former" --table "0 $(blockdev --getsz "$volume") linear $volume 0"
  dmsetup resume "$former"
  drbdsetup resize "$minor"
  let_go
  has_metadata "$volume"
}

let_go() {
  drbdsetup down "$resource" || true
  udevadm settle --timeout=30 || true
  dmsetup remove --retry "$former"
}

down() {
  case $(state) in '') return 0 ;; esac
  masked drbdadm down "$resource"
}

has_new_mark() { [ -e "$mark" ] && { [ ! -e "$old_mark" ] || [ "$(cat "$mark")" != "$(cat "$old_mark")" ]; }; }

# Not forced: DRBD refuses while the peer is primary, and without up-to-date data. Disconnected, DRBD cannot tell: then promote
# only if Cairn or Pacemaker has set the marker since the resource came up, not if somebody starts a unit that requires this one.
# A diskless peer counts as a missing one: DRBD compares no UUIDs with it, and calls any consistent disk UpToDate
# (drbd_receiver.c, receive_state; drbd_state.c, sanitize_state).
primary() {
  was=secondary
  case $(state) in
    *' ro:Primary/'*) was=primary ;;
    *' ro:Secondary/Unknown '*) has_new_mark || { say "not promoted: the peer may be primary; see 'cairn failover'"; return 1; } ;;
    *' ds:Diskless/'* | *' ds:Failed/'*) say 'not promoted: this node has no disk'; return 1 ;;
    *'/Diskless '* | *'/Failed '*)
      has_new_mark || { say "not promoted: the peer's missing disk may have newer writes; see 'cairn status'"; return 1; } ;;
  esac
  masked drbdadm primary "$resource"
  [ "$was" = primary ] || record primary
}

# A file system that was just unmounted, or udev, may still hold the device open for a moment.
secondary() {
  case $(state) in *' ro:Primary/'*) ;; *) return 0 ;; esac
  tries=0
  until masked drbdadm secondary "$resource"; do
    tries=$((tries + 1))
    [ "$tries" -lt 30 ] || return 1
    sleep 1
  done
  record secondary
}

# Starts the layers over the resource again, only on the node that was active. Without the peer, only
# if an operator has declared the peer dead, or there has never been one. Never forces anything.
boot() {
  begun=$(date +%s)
  told=0
  behind=0
  while [ -e "$mark" ]; do
    now=$(($(date +%s) - begun))
    seen=$(state)
    ready=no
    case $seen in
      *' ro:Primary/'*) ready=yes ;;
      *' ro:Secondary/Primary '*) give_up 'the other node is primary' ;;
      *' ro:Secondary/Unknown ds:UpToDate/'* | *' ds:UpToDate/Diskless '* | *' ds:UpToDate/Failed '*)
        if { [ "$now" -ge 30 ] || is_single; } && may_start_alone; then ready=yes; fi ;;
      *' ro:Secondary/Secondary ds:UpToDate/'*) ready=yes ;;
      # After both lost power, either replica may count as newer. The peer has priority if it also
      # claims the resource; otherwise this node is promoted, and reads from the peer where necessary.
      'cs:SyncTarget ro:Secondary/Secondary ds:'*'/UpToDate '*)
        behind=$((behind + 1))
        [ "$behind" -lt 20 ] || ready=yes ;;
    esac
    if [ "$ready" = yes ] && rm -f "$old_mark" && systemctl start "cairn-primary-$resource.service" && kept_peer; then
      say 'starting the layers over the resource'
      exec systemctl start --no-block "cairn-$resource.target"
    fi
    if [ "$now" -ge "$told" ]; then
      say "not started yet: ${seen:-not configured}. Waiting for the other node and its disk; see 'cairn status'."
      told=$((now + 600))
    fi
    if [ "$now" -lt 600 ]; then sleep 3; else sleep 15; fi
  done
}

# A connection that was dead already ends during the promotion, and the peer may be promoting itself too.
kept_peer() {
  case $seen:$(state) in
    *' ro:Secondary/Secondary '*' ro:Primary/Unknown '*) systemctl stop "cairn-primary-$resource.service"; return 1 ;;
  esac
}

# Only while the peer still lacks the writes made here since an operator declared it dead: after a resync
# the peer may have taken over itself.
may_start_alone() {
  ids=$(drbdadm get-gi "$resource/0" < /dev/null) || return 1
  ids=${ids#*:????}
  grep -qx "alone ${ids%%?:*}" "$mark"
}

give_up() {
  say "$1: not starting the resource, and this node no longer claims it"
  rm -f "$mark"
  exit 0
}

case $verb in
  up | down | primary | secondary | boot) "$verb" ;;
  *) echo "unknown command: $verb" >&2; exit 64 ;;
esac
