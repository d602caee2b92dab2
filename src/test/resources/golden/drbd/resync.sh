# Managed by Cairn. Changes here are overwritten; change the cluster file.
# sh resync.sh before|after thin|any TAG
# Run by DRBD when this node's replica is the target of a resync (drbd.conf-8.4(5), handlers). TAG is the LVM tag of
# Cairn's volumes; thin volumes, or any, are snapshotted. Always exits with 0: on any other status DRBD
# would drop the connection, and a replica that is disconnected is worse than one without a snapshot.
set -u
export LC_ALL=C LVM_SUPPRESS_FD_WARNINGS=1
verb=$1 kind=$2 tag=$3
resource=${DRBD_RESOURCE-} disk=${DRBD_LL_DISK-} minor=${DRBD_MINOR-}
limit=20

say() { logger --tag cairn-drbd --priority "daemon.$1" -- "$resource: $2"; }

# The resource's entry in /proc/drbd, on one line: cs:CONNECTION ro:HERE/THERE ds:HERE/THERE ... oos:KIBIBYTES
state() { sed -n "/^ *$minor: /{N;s/\n/ /;s/^[^:]*: *//;p;}" /proc/drbd 2> /dev/null; }

# One at a time for each resource: a late removal must not overlap the next resync.
alone() {
  install -d -m 700 /run/cairn/lock
  exec 9> "/run/cairn/lock/resync-$resource"
  flock --timeout 300 9
}

# LVM must not scan DRBD devices: reading one can block until this handler exits.
# Each change would leave a file in /etc/lvm/archive for 30 days (lvm.conf(5), backup/retain_days).
find_volume() {
  names=$(dmsetup splitname --noheadings --separator ' ' --options vg_name,lv_name "${disk#/dev/mapper/}" LVM) || return 1
  # shellcheck disable=SC2086 # two words
  set -- $names
  group=$1 volume=$2
  snapshot=$volume.before-resync
  own=$(lvmconfig devices/filter 2> /dev/null) || own=
  own=${own#filter=} own=${own#'['} own=${own%']'}
  settings="devices { filter = [ \"r|^/dev/drbd|\"${own:+, $own} ] } backup { archive = 0 }"
}

# Prints the reason not to take a snapshot, or nothing. Sizes are in KiB.
why_not() {
  awk -F '|' -v volume="$volume" -v snapshot="$snapshot" -v tag="$tag" -v kind="$kind" -v behind="$behind" '
    { for (i = 1; i <= NF; i++) gsub(/^ +| +$/, "", $i)
      type[$1] = $2; size[$1] = $3; pool[$1] = $4; chunk[$1] = $5; meta[$1] = $6
      data_used[$1] = $7; meta_used[$1] = $8; tags[$1] = "," $9 "," }
    END {
      if (!(volume in type)) { print "LVM does not show the volume"; exit }
      if (!index(tags[volume], "," tag ",")) { print "the volume does not belong to this cluster"; exit }
      if (snapshot in type) { print "one already exists and is kept: it has the last consistent state of this replica"; exit }
      if (type[volume] != "thin") { if (kind == "thin") print "the volume is not thin"; exit }
      p = pool[volume]
      if (!(p in type) || data_used[p] == "" || meta_used[p] == "" || chunk[p] <= 0) {
        print "the usage of the thin pool is unknown"; exit }
      more = behind / 4 * chunk[p]
      mapped = size[volume] * data_used[volume] / 100
      if (more > mapped) more = mapped
      if (size[p] * data_used[p] / 100 + more > size[p] * 0.9) {
        printf "the pool %s is too full: data %s %%, and up to %d MiB more with a snapshot\n", p, data_used[p], more / 1024; exit }
      if (meta[p] * meta_used[p] / 100 + more / chunk[p] * 48 / 1024 > meta[p] * 0.9)
        printf "the pool %s is too full: metadata %s %%\n", p, meta_used[p]
    }'
}

take() {
  find_volume || { say warning "no snapshot before the resync: $disk is not a logical volume"; return 1; }
  alone || { say warning 'no snapshot before the resync: the previous snapshot is still being removed'; return 1; }
  columns=lv_name,segtype,lv_size,pool_lv,chunk_size,lv_metadata_size,data_percent,metadata_percent,lv_tags
  all=$(lvs --config "$settings" --noheadings --separator '|' --units k --nosuffix --options "$columns" -- "$group" 2>&1 9>&-) || {
    say warning "no snapshot before the resync: $all"
    return 1
  }
  why=$(printf '%s\n' "$all" | why_not)
  [ -z "$why" ] || { say warning "no snapshot before the resync: $why"; return 1; }
  case $(printf '%s\n' "$all" | sed -n "s/^ *$volume|\([^|]*\)|.*/\1/p") in
    thin) set -- --setactivationskip y ;;
    # as large as the origin, so that the snapshot cannot become invalid
    *) set -- --extents 100%ORIGIN ;;
  esac
  said=$(lvcreate --config "$settings" --yes --snapshot "$@" --name "$snapshot" --addtag "$tag" --addtag cairn-snapshot \
    --addtag cairn-before-resync --addtag "cairn-taken:$(date --utc +%Y-%m-%dT%H:%M:%SZ)" -- "$group/$volume" 2>&1 9>&-) || {
    say warning "no snapshot before the resync: $said"
    return 1
  }
}

before() {
  case $disk in /dev/mapper/?*-?*) ;; *) return 0 ;; esac
  seen=$(state)
  behind=${seen##* oos:}
  behind=${behind%%[!0-9]*}
  case $seen in
    *' ds:Outdated/'* | *' ds:Consistent/'* | *' ds:UpToDate/'*) ;;
    *) say info "no snapshot before the resync: this replica is not consistent (${seen:-unknown})"; return 0 ;;
  esac
  [ "${behind:-0}" -gt 0 ] || return 0
  at=$(mktemp -d /run/cairn-resync.XXXXXX) || return 0
  : > "$at/running"
  # whichever process renames the file first decides whether the snapshot was in time
  (
    if take; then
      if mv "$at/running" "$at/done"; then
        say notice "$group/$snapshot has the last consistent state of this replica during the resync"
      else
        lvremove --config "$settings" --yes -- "$group/$snapshot" 9>&-
      fi
    fi
    rm -rf "$at"
  ) < /dev/null > /dev/null 2>&1 &
  left=$((limit * 5))
  while [ -e "$at/running" ]; do
    left=$((left - 1))
    if [ "$left" -lt 0 ] && mv "$at/running" "$at/late" 2> /dev/null; then
      say warning "no snapshot before the resync: LVM did not create one within $limit s"
    fi
    sleep 0.2
  done
}

# Removes only a snapshot that this script took, and only while this replica is UpToDate.
remove() {
  find_volume && alone || return 0
  tags=$(lvs --config "$settings" --noheadings --options lv_tags -- "$group/$snapshot" 9>&-) || return 0
  case ,$(printf '%s' "$tags" | tr -d ' '), in *,cairn-before-resync,*) ;; *) return 0 ;; esac
  case $(state) in
    *' ds:UpToDate/'*) ;;
    *) say warning "$group/$snapshot is kept: this replica is not up to date"; return 0 ;;
  esac
  if said=$(lvremove --config "$settings" --yes -- "$group/$snapshot" 2>&1 9>&-); then
    say notice "$group/$snapshot was removed: the resync has finished"
  else
    say warning "$group/$snapshot could not be removed: $said"
  fi
}

after() {
  case $disk in /dev/mapper/?*-?*) ;; *) return 0 ;; esac
  remove < /dev/null > /dev/null 2>&1 &
}

case $verb in
  before) before ;;
  after) after ;;
esac
exit 0
