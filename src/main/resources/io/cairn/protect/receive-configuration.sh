## Step: replaces a service's configuration by the archive on standard input, and keeps the previous files.
# shellcheck disable=SC2043 # the parameter is a list of words
mkdir -p @backups@
kept=$(mktemp -d @backups@/protect.XXXXXX)
base64 --decode > "$kept/new.tar.gz"
gzip --test "$kept/new.tar.gz"
for place in @places@; do
  ## the unit's directory has Cairn's own drop-ins
  case $place in /etc/systemd/*) continue ;; esac
  [ ! -e "$place" ] || { mkdir -p "$kept${place%/*}"; mv "$place" "$kept$place"; }
done
tar --extract --gzip --file "$kept/new.tar.gz" --directory /
rm "$kept/new.tar.gz"
sync --file-system /etc
systemctl daemon-reload
