## The script that the unit of a Xen guest runs; installed on the nodes.
# sh xen.sh start|stop|try-stop|shut-down|end|state|hold|let-go NAME [SECONDS]
# Run by cairn-machine-NAME.service, and by Cairn: hold pauses the guest while snapshots are taken.
set -eu
export LC_ALL=C
verb=$1 name=$2 limit=${3:-@timeout@}
run=/run/cairn/machines/$name

# running, paused or ending; nothing if the domain does not exist (xl(1), list: r b p s c d)
state() {
  flags=$(xl list "$name" 2> /dev/null | awk 'NR == 2 { print $5 }')
  case $flags in
    '') ;;
    ???[!-]* | ????[!-]* | ?????[!-]*) echo ending ;;
    ??p*) echo paused ;;
    *) echo running ;;
  esac
}
forget_seed() {
  loop=$(readlink "$run.seed") || return 0
  rm -f "$run.seed"
  losetup --detach "$loop" 2> /dev/null || true
}

# the clock may jump
up() { read -r up _ < /proc/uptime; echo "${up%.*}"; }

case $verb in
  state) state ;;
  start)
    forget_seed
    ln -s "$(losetup --find --show --read-only "/var/lib/cairn/machines/$name/seed.iso")" "$run.seed"
    xl create "$run.started" ;;
  stop | try-stop | shut-down)
    [ "$verb" != shut-down ] || [ "${SERVICE_RESULT-}" = signal ] || exit 0
    begun=$(up) asked=
    while now=$(state) && [ -n "$now" ]; do
      # the xl process that would remove the domain was killed
      [ "$verb $now" != 'shut-down ending' ] || break
      [ "$now" != paused ] || xl unpause "$name" || true
      waited=$(($(up) - begun))
      if [ $waited -ge "$limit" ]; then
        [ "$verb" != try-stop ] || exit 1
        echo "the VM is still $now $limit s after the shutdown request: forcing it off" >&2
        xl destroy "$name"
        break
      fi
      # a guest that is still booting misses the shutdown request
      [ "$((waited / 20))" = "$asked" ] || xl shutdown "$name" || true
      asked=$((waited / 20)); sleep 1
    done ;;
  end)
    # the xl process that monitored the domain was killed: nothing would notice its shutdown
    [ -z "$(state)" ] || xl destroy "$name"
    forget_seed ;;
  hold) [ -z "$(state)" ] || xl pause "$name" ;;
  let-go) [ "$(state)" != paused ] || xl unpause "$name" ;;
esac
