## The restore test of a container, installed on the nodes.
# sh container-trial.sh NAME FOLDER [TEST]
# Starts the copy of the container NAME that is in FOLDER, without a network, until its services are up and TEST
# succeeds in it; then stops it.
set -eu
export LC_ALL=C
name=$1 from=$2 ready=${3:-true}
run=/run/cairn/trial/$name
lxc() { tool=$1; shift; "lxc-$tool" --lxcpath=/run/cairn/trial --name="$name" "$@"; }
# lxc-attach would pass on the open files of the backup
inside() { timeout 20 lxc-attach --lxcpath=/run/cairn/trial --name="$name" --clear-env -- "$@" 3>&- 4>&- 5>&- 6>&- 7>&- 8>&- 9>&-; }
over() {
  lxc stop --kill > /dev/null 2>&1 || true
  umount "$run/files" 2> /dev/null || true
  rm -r -f --one-file-system "$run"
}
over
trap over EXIT
trap 'exit 1' HUP INT TERM
[ -d "$from/rootfs" ] || { echo "the backup has no files of $name" >&2; exit 1; }
mkdir -p "$run/files"
mount --bind "$from" "$run/files"
# leave memory for the production workloads
memory=$(awk '$1 == "MemAvailable:" { printf "%d", $2 * 768 }' /proc/meminfo)
grep -v -e '^lxc\.net\.' -e '^lxc\.rootfs\.path' -e '^lxc\.cgroup2\.memory\.' "$from/config" > "$run/config"
cat >> "$run/config" <<END
lxc.net.0.type = empty
lxc.rootfs.path = dir:$run/files/rootfs
lxc.cgroup2.memory.max = $memory
END
lxc start --logfile="$run/log" || { tail -n 3 "$run/log" >&2; echo "$name does not start from its backup" >&2; exit 1; }
waited=0 state=
while [ -e "$run/files/rootfs/usr/lib/systemd/systemd" ] || [ -e "$run/files/rootfs/lib/systemd/systemd" ]; do
  state=$(inside systemctl is-system-running 2> /dev/null || true)
  case $state in running | degraded) break ;; esac
  [ $waited -lt 150 ] || { echo "$name starts from its backup, but its services do not: ${state:-no answer}" >&2; exit 1; }
  waited=$((waited + 1)); sleep 2
done
waited=0
until inside sh -c "$ready" > /dev/null 2>&1; do
  [ $waited -lt 150 ] || { echo "$name starts from its backup, but does not answer" >&2; exit 1; }
  waited=$((waited + 1)); sleep 2
done
