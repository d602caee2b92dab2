## The restore test and the rehearsal of a container, installed on the nodes.
# sh container-trial.sh NAME FOLDER [TEST [CHECK SECONDS]]
# Starts the copy of a container that is in FOLDER as NAME, without a network, until its services are up and TEST
# succeeds in it; then stops it. A rehearsal also runs CHECK in it, and prints the seconds that the start took.
# It exits with 75 if the services are still starting after SECONDS.
set -eu
export LC_ALL=C
name=$1 from=$2 ready=${3:-true} check=${4-} patience=${5:-300} begun=$(date +%s)
run=/run/cairn/trial/$name
lxc() { tool=$1; shift; "lxc-$tool" --lxcpath=/run/cairn/trial --name="$name" "$@"; }
# lxc-attach would pass on the open files of the backup
inside() { # SECONDS COMMAND...
  limit=$1
  shift
  timeout "$limit" lxc-attach --lxcpath=/run/cairn/trial --name="$name" --clear-env -- "$@" 3>&- 4>&- 5>&- 6>&- 7>&- 8>&- 9>&-
}
fail() { echo "$1" >&2; exit 1; }
over() {
  lxc stop --kill > /dev/null 2>&1 || true
  umount "$run/files" 2> /dev/null || true
  rm -r -f --one-file-system "$run"
}
over
trap over EXIT
trap 'exit 1' HUP INT TERM
[ -d "$from/rootfs" ] || fail 'the copy has no files of the container'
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
# the first error is the cause
lxc start --logfile="$run/log" 2> "$run/said" || { cat "$run/log" "$run/said" 2> /dev/null | head -n 3 >&2; fail 'the copy of the container does not start'; }
waited=0 state=
while [ -e "$run/files/rootfs/usr/lib/systemd/systemd" ] || [ -e "$run/files/rootfs/lib/systemd/systemd" ]; do
  state=$(inside 20 systemctl is-system-running 2> /dev/null || true)
  case $state in running | degraded) break ;; esac
  [ $waited -lt "$patience" ] || {
    echo "the copy of the container starts, but its services do not: ${state:-no answer}" >&2
    [ "${check:+rehearsal} $state" != 'rehearsal starting' ] || exit 75
    exit 1
  }
  waited=$((waited + 2)); sleep 2
done
waited=0
until inside 20 sh -c "$ready" > /dev/null 2>&1; do
  [ $waited -lt "$patience" ] || {
    inside 20 systemctl --failed --plain --no-legend >&2 || true
    fail 'the copy of the container starts, but does not answer'
  }
  waited=$((waited + 2)); sleep 2
done
[ -n "$check" ] || exit 0
took=$(($(date +%s) - begun))
inside 0 sh -c "$check" || fail "'check' ended with exit status $?"
printf '\n%s\n' $took
