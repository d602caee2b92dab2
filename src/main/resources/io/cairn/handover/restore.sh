## Step: removes Cairn's units without running their stop commands, and restores the former files.
# shellcheck disable=SC2043 # the parameter is a list of words
cd /etc/systemd/system || exit 1
grep -r -l -s -x -F @header@ . /etc/apt/apt.conf.d/50cairn* | while read -r file; do
  find . -type l -name "${file##*/}" -delete
  rm -f -- "$file"
done
[ ! -d @files@/etc/systemd ] || cp -a @files@/etc/systemd/system/. .
sed -i 's/^@retired@//' /etc/fstab
systemctl daemon-reload
# a unit without a file has no commands and no dependencies, so stopping it stops nothing
for unit in $(systemctl list-units --state=not-found --plain --no-legend 'cairn-*' | awk '{ print $1 }'); do
  systemctl show --property=ExecStop,RequiredBy,ConsistsOf,BoundBy --value -- "$unit" | grep -q . || systemctl stop -- "$unit" || true
done
# the former files may have no fence-peer handler, and Cairn's policy would then suspend I/O for good
for resource in @resources@; do
  drbdsetup disk-options "$(drbdadm sh-minor "$resource")" --fencing=dont-care
done
for file in @files@/etc/drbd.d/*.res @files@/etc/drbd.d/global_common.conf @files@/etc/corosync/corosync.conf; do
  # the files of resources that Cairn did not adopt may have been edited since
  there=${file#@files@}
  [ -e "$file" ] && grep -q -s -x -F @header@ "$there" || continue
  cp -p "$file" "$there.cairn-new"
  sync "$there.cairn-new"
  mv "$there.cairn-new" "$there"
done
