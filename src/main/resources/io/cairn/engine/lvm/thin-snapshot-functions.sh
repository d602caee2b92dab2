## The LVM functions of thin-snapshots.sh, which is installed on the nodes.
## SnapshotScript adds the arguments before them and the schedule after them.
## Inputs: cluster group most now owner pool resources stamp status volume (the rest of the script sets them)
# shellcheck disable=SC2015 # C is meant to run when A or B fails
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
    ## DrbdPaths.restoring. The repeated restore would take a pruned snapshot for one that it has merged.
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
