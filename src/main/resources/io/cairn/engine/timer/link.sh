## Makes the units below want the timer. Only the name of such a link counts (systemd, load-dropin.c, process_deps).
file=$(systemctl show --property=FragmentPath --value -- @timer@)
[ -n "$file" ] || file=/etc/systemd/system/@timer@
# shellcheck disable=SC2043 # the parameter is a list
for link in @links@; do
  install --directory -- "${link%/*}"
  ln --symbolic -- "$file" "$link"
done
systemctl daemon-reload
sync --file-system /etc/systemd/system
