## The hourly check of thin pool usage. It is installed on the nodes.
## Its conditions and messages match PoolRules. Any pool can run out of metadata space.
# sh pools.sh TAG
# Run hourly by cairn-pools.timer: logs a line for each active thin pool that has TAG, with the time, the volume group,
# the pool, its size in bytes, its usage in percent, and the same two for its metadata. Lines older
# than two days, or dated in the future, are dropped.
# An overprovisioned pool that is nearly full and cannot be extended raises an alarm: a journal entry of
# priority crit (sd-daemon(3)), and the unit fails until the pool has free space again.
set -eu
export LC_ALL=C LVM_SUPPRESS_FD_WARNINGS=1
log=@log@
now=$(date +%s)
mkdir -p "${log%/*}"
columns=vg_name,lv_name,lv_size,data_percent,lv_metadata_size,metadata_percent,segtype,lv_tags
columns=$columns,pool_lv,vg_free,seg_monitor,lv_profile
seen=$(lvs --noheadings --separator '|' --units b --nosuffix --options "$columns")
{
  [ ! -e "$log" ] || awk -v now="$now" '$1 > now - 176400 && $1 <= now && NF == 7' "$log"
  printf '%s\n' "$seen" | awk -F '|' -v now="$now" -v tag="$1" '
    { for (i = 1; i <= NF; i++) gsub(/^ +| +$/, "", $i) }
    $7 == "thin-pool" && $4 != "" && $6 != "" && index("," $8 ",", "," tag ",") { print now, $1, $2, $3, $4, $5, $6 }'
} > "$log.new"
mv -f "$log.new" "$log"
places=$(pvs --segments --noheadings --separator '|' --units b --nosuffix --options vg_name,lv_name,lv_attr,pv_name,pv_free)
{ printf '%s\n' "$places" | sed 's/^ */=place|/'; printf '%s\n' "$seen"; } | awk -F '|' -v tag="$1" -v profiles=@profileDirectory@ '
  function setting(name, file, line, value) {
    file = profiles "/" profile[pool] ".profile"
    while ((getline line < file) > 0) if (index(line, name)) { sub(/.*=/, "", line); value = line + 0 }
    close(file)
    return value
  }
  function look(what, size, percent, at, by, more, why) {
    at = setting("thin_pool_autoextend_threshold")
    by = setting("thin_pool_autoextend_percent")
    if (percent < @warningPercent@) return
    if (at == 0 || at >= 100) why = "autoextend is off"
    else if (watched[pool] != "monitored") why = "it is not monitored by dmeventd"
    else {
      more = percent * 100 / at - 100
      more = size / 100 * (more > by ? more : by)
      if (more <= free[pool]) return
      why = sprintf("it needs %d MiB, and %s %d MiB free", more / 1048576, pool in kept ? "its devices have" : "its volume group has", free[pool] / 1048576)
    }
    printf "<2>Thin pool %s: %s %d %% full, and it cannot autoextend: %s. ", pool, what, percent, why
    print "When it is full, writes to all its volumes fail. Delete unneeded data, such as old snapshots, or add space: see \047cairn plan\047."
    alarm = 1
  }
  { for (i = 1; i <= NF; i++) gsub(/^ +| +$/, "", $i) }
  # data with the cling policy can only be extended on the devices that already hold it
  $1 == "=place" {
    if ($3 ~ /_tdata.$/ && $4 ~ /^..[lL]/ && !(($2, $3, $5) in counted)) {
      counted[$2, $3, $5]
      pool = $2 "/" substr($3, 2, length($3) - 8)
      kept[pool] += $6
    }
    next
  }
  $7 == "thin" { promised[$1 "/" $9] += $3 }
  $7 == "thin-pool" && $4 != "" && $6 != "" && index("," $8 ",", "," tag ",") {
    pool = $1 "/" $2
    size[pool] = $3; data[pool] = $4; room[pool] = $5; metadata[pool] = $6
    free[pool] = pool in kept ? kept[pool] : $10; watched[pool] = $11; profile[pool] = $12
  }
  END {
    for (pool in size) {
      if (promised[pool] > size[pool]) look("data", size[pool], data[pool])
      look("metadata", room[pool], metadata[pool])
    }
    exit alarm
  }'
