# A subvolume of which no snapshot can be taken is named, and the backup is incomplete.
file_system btrfs data
btrfs --quiet subvolume create /srv/data/db
program btrfs <<END
case "\$*" in *snapshot*/[0-9]) exit 1 ;; esac
exec $(command -v btrfs) "\$@"
END
refused 'missing subvolume db' node run data /srv/data
refused 'no complete backup' node verify data /srv/data
