## Starts the installation as a unit, which survives the loss of the SSH connection, and waits for its end.
state=@state@ log=/var/log/cairn-release-upgrade.log unit=cairn-release-upgrade.service
if flock --nonblock "$state" true; then
  systemd-run --quiet --collect --unit=$unit --service-type=exec --property=KillMode=process --property=IgnoreSIGPIPE=no \
    --property=StandardOutput=append:$log flock --close "$state" sh "$state/install.sh"
  while flock --nonblock "$state" true && systemctl --quiet is-active $unit; do sleep 1; done
fi
## systemctl fails while systemd is being upgraded
total=$(grep -c -e '^Inst ' -e '^Conf ' "$state/simulation")
until flock --wait 15 "$state" true; do
  progress "$(awk -v total="$total" '/^(Unpacking|Setting up) / { sub(/ \(.*/, ""); done += !seen[$0]++; last = ": " $0 }
    END { printf "%d %%%s", done < total ? 100 * done / total : 99, last }' $log)"
done
[ -s "$state/installed" ] || { tail -n 20 $log; echo "the whole output is in $log"; exit 1; } >&2
