# A live backup is complete if files were deleted meanwhile, but not if it was restored or a GlusterFS brick was away.
file_system ext4 www
echo 'about() { shared=yes; }' >> $home/settings
# as restic 0.14 reports a file that is gone after it has listed the directory
cat > before-backup <<'END'
case "$*" in *--stdin*) ;; *) real-restic "$@"; echo 'error: lstat /srv/www/tmp: no such file or directory' >&2; exit 3 ;; esac
END
node run www /srv/www

echo 'mkdir -p /srv/www/.cairn/before-restore-1' > before-backup
refused 'was restored during the backup' node run www /srv/www

# as the client of GlusterFS 10.3 has it
state=/srv/www/.meta/graphs/active/www-dht/private
mkdir -p ${state%/*}
echo "printf 'subvolume_status[0] = 1\\nsubvolume_status[1] = 0\\n' > $state" > before-backup
refused 'is incomplete: GlusterFS' node run www /srv/www
