# Managed by Cairn. Changes here are overwritten; change the cluster file.
# sh thin-snapshots.sh CLUSTER GROUP VOLUME POOL MOST [below RESOURCE]... EVERY:SECONDS:KEEP...
# Run by the units cairn-snapshots-VOLUME.service. Takes the snapshots that are due, where the pool
# is less than MOST percent full, and deletes the oldest of each schedule beyond KEEP.
cluster=$1 group=$2 volume=$3 pool=$4 most=$5 resources='' owner=''
shift 5
while [ "$1" = below ]; do resources=${resources:+$resources }$2 owner=$(uname -n)-; shift 2; done
set -eu
export LC_ALL=C
# a running command is allowed to finish: systemd signals only this shell
trap 'exit 1' HUP INT TERM
status=0

fail() { echo "$*" >&2; status=1; }
die() { fail "$@"; exit 1; }

# Changes nothing while a Cairn command holds the node lock; Cairn waits for at most one such change.
change() {
  code=0
  flock --shared --nonblock --close --conflict-exit-code 75 /run/cairn/lock/cairn.lock "$@" || code=$?
  [ "$code" != 75 ] || { echo 'a Cairn command is running on this node: postponed until the next run'; exit "$status"; }
  return "$code"
}

stamp() { date --utc --date="@$1" +%Y%m%dT%H%M%SZ; }

earlier() { expr "$1" '<' "$2" > /dev/null; }

# Whether the current period of $2 seconds has no snapshot yet. $1 is the latest one, which may have been taken on
# another node. Periods begin at the same times on all nodes, a week on Monday; 345600 is the first
# Monday of 1970.
is_due() {
  [ -n "$1" ] || return 0
  begun=$(stamp $((now - (now - 345600) % $2))) || exit 1
  ends=$(stamp $((now + $2))) || exit 1
  if earlier "$ends" "${1##*-}"; then
    fail "no snapshot: $1 is dated in the future. If the clock is correct, delete that snapshot with 'cairn snapshot delete'."
    return 1
  fi
  earlier "${1##*-}" "$begun"
}

export LVM_SUPPRESS_FD_WARNINGS=1

# LVM exits 0 when a device is duplicated or missing, and only prints a warning.
ask() {
  said=$("$@" 2>&1) || die "$said"
  case $said in *WARNING*) die "$said" ;; esac
}

has() { case ,$1, in *",$2,"*) ;; *) return 1 ;; esac; }

# Prints the data generations of the resources on the volume, and fails unless the volume holds their current data. A
# resync leaves its target inconsistent, and changes the generation. A stacked resource is up only on its pair's primary.
generations() {
  for resource in $resources; do
    [ ! -e "/etc/systemd/system/cairn-drbd-$resource.service.d/restore-not-ended.conf" ] || return 1
    state="$(drbdadm role "$resource") $(drbdadm dstate "$resource")"
    case $state in Primary/*' UpToDate/'* | */Primary' UpToDate/'*) ;; *) return 1 ;; esac
    drbdadm get-gi "$resource" < /dev/null | cut -d : -f 1-4
    case $state in Secondary/*) return 0 ;; esac
  done 2> /dev/null
}

# Checks that the volume is Cairn's, and active on this node. Its volume group may be the installer's, without a tag.
look() {
  generation=$(generations) || { echo "postponed: $resources is not in use, or not up to date on this node"; exit "$status"; }
  ask vgs --noheadings --options vg_missing_pv_count -- "$group"
  read -r missing <<END
$said
END
  [ "$missing" = 0 ] || die "$missing devices of $group are missing"
  ask lvs --noheadings --options segtype,lv_active,pool_lv,lv_tags -- "$group/$volume"
  read -r type active in tags <<END
$said
END
  [ "$type $active $in" = "thin active $pool" ] || die "$group/$volume is $type, $active, in $in"
  has "$tags" "cairn:$cluster" || die "$group/$volume is not managed by Cairn: its tags are $tags"
  if has "$tags" cairn-snapshot; then die "$group/$volume is itself a snapshot"; fi
  ask lvs --noheadings --options lv_name,lv_tags -- "$group"
  volumes=$said
}

# Lists the snapshots of a schedule: the tags identify the cluster and the schedule, the name identifies the origin.
# The origin itself matches neither.
of_schedule() {
  printf '%s\n' "$volumes" | while read -r name tags; do
    has "$tags" "cairn:$cluster" && has "$tags" cairn-snapshot && has "$tags" "cairn-schedule:$1" || continue
    case $name in
      "$volume.every-$1-$owner"[0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9]T[0-9][0-9][0-9][0-9][0-9][0-9]Z) echo "$name" ;;
    esac
  done | sort
}

# A pool that is full takes all its volumes down.
has_room() {
  ask lvs --noheadings --options data_percent,metadata_percent -- "$group/$pool"
  read -r data metadata <<END
$said
END
  [ -n "$data" ] && [ -n "$metadata" ] || die "cannot determine the usage of $group/$pool: $said"
  [ "${data%%.*}" -lt "$most" ] && [ "${metadata%%.*}" -lt "$most" ] && return
  fail "$group/$pool is too full: data $data %, metadata $metadata %, the limit is $most %"
  return 1
}

# Scheduled snapshots skip the archive of the volume group's metadata; the metadata backup is kept current.
take() {
  has_room || return 1
  time=$(date --utc --date="@$now" +%Y-%m-%dT%H:%M:%SZ) || return 1
  snapshot=$volume.every-$1-$owner$stamp
  change lvcreate --yes --snapshot --setactivationskip y --config backup/archive=0 \
    --name "$snapshot" \
    --addtag "cairn:$cluster" --addtag cairn-snapshot --addtag "cairn-schedule:$1" \
    --addtag "cairn-taken:$time" -- "$group/$volume" || return 1
  if since=$(generations) && [ "$since" = "$generation" ]; then return 0; fi
  echo "postponed: $resources changed its state during the snapshot"
  # without the node lock: a Cairn command must not leave this snapshot behind
  lvremove --yes --config backup/archive=0 -- "$group/$snapshot" || die "$snapshot may be inconsistent: delete it"
  exit "$status"
}

delete() {
  ask lvs --noheadings --options lv_device_open -- "$group/$1"
  case $said in
    *open*) echo "$1 is kept: it is in use" ;;
    *) change lvremove --yes --config backup/archive=0 -- "$group/$1" || fail "$1 could not be deleted" ;;
  esac
}

install -d -m 700 /run/cairn/lock
now=$(date +%s)
stamp=$(stamp "$now")
look
for schedule in "$@"; do
  every=${schedule%%:*} keep=${schedule##*:} seconds=${schedule#*:}
  if is_due "$(of_schedule "$every" | tail -n 1)" "${seconds%:*}"; then
    take "$every" || fail "no snapshot every $every"
    look
  fi
  for old in $(of_schedule "$every" | head -n "-$keep"); do delete "$old"; done
done
exit "$status"
