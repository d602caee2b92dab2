# A completion marker goes with its backup, survives restic's own forget, and nothing is deleted while one cannot be read.
file_system ext4 data
echo "keep='--keep-daily 2'" >> $home/settings
made() {
  when="$(date --date="$1 days ago" '+%F %T')"
  restic backup --host c --tag data --time "$when" --exclude "/cairn-backup-$1" /srv/data
  [ -n "${2-}" ] || echo | restic backup --host c --tag "_complete:$1" --time "$when" --stdin --stdin-filename "complete-$1"
}
made 60
made 50
made 40 unmarked
marker=$(ls "/mnt/backup/snapshots/$(ids _complete:50)"*)
cp "$marker" marker
echo "echo damaged > $marker; set -- --no-cache \"\$@\"" > before-snapshots
echo "cp $work/marker $marker" | tee before-backup > before-forget
has "$(node run data /srv/data)" 'pruning is postponed'
rm before-*
cp marker "$marker"
same "$(ids data | wc -l)" 4

node run data /srv/data
same "$(ids data | wc -l)" 3
same "$(ids _complete:60)" ''
restic forget --keep-last 1 --path /complete-50
same "$(ids _complete:50 | wc -l)" 1
