## Records that a layer is stopped or paused, and keeps systemd from starting its units.
## The marker comes first and goes last, so that 'cairn status' never misses a drop-in.
marker=@marker@
mkdir -p "${marker%/*}"
if ! grep -q -s '^@kind@ ' "$marker"; then
  printf '%s %s %s\n' @kind@ "$(date +%s)" @who@ > "$marker.new"
  sync "$marker.new"
  mv -f "$marker.new" "$marker"
fi
unit=@unit@
# systemd starts the members of a skipped unit too. Their template also covers those that appear later.
for each in "$unit" $(@members@ | sed 's/@.*\./@./'); do
  mkdir -p "/etc/systemd/system/$each.d"
  printf '%s\n' @dropIn@ > "/etc/systemd/system/$each.d/"@dropInName@
done
sync --file-system "$marker" /etc/systemd/system
systemctl daemon-reload
