## The script that the unit of a KVM guest runs; installed on the nodes.
# sh machine.sh start|follow|stop|try-stop|shut-down|end|measure|hold|let-go|thaw NAME [SECONDS]
# Run by cairn-machine-NAME.service, and by Cairn: measure records the disk sizes that the guest sees; hold
# quiesces the guest while snapshots are taken.
set -eu
export LC_ALL=C
verb=$1 name=$2 limit=${3:-@timeout@}

libvirt() { virsh --quiet --connect qemu:///system "$@"; }
# as in "running (booted)", "shut off (shutdown)" (virsh(1), domstate)
state() { libvirt domstate --reason -- "$name"; }
capacity() { libvirt domblkinfo -- "$name" "$1" | awk '$1 == "Capacity:" { print $2 }'; }
measure() {
  # vdb is the cloud-init seed
  disks=$(sed -n "/<disk .*device='disk'/,/<.disk>/s/.*<target dev='\([sv]d[ac-z]\)'.*/\1/p" "/run/libvirt/qemu/$name.xml")
  for disk in $disks; do
    case $disk in ?da) suffix='' ;; *) suffix=-$disk ;; esac
    capacity "$disk" > "/run/cairn/machines/$name.size$suffix"
  done
}

# declared PATTERN: the group of that sed pattern, from the definition with which the VM is started
declared() { sed -n "s/.*$1.*/\1/p" "/run/cairn/machines/$name.started" 2> /dev/null || true; }
first_block() { dd if="$1" bs=4096 count=1 iflag=direct status=none; }
refuse() { echo "$*" >&2; exit 1; }
@state@
# The marks are those of backup.sh and of the step that writes the images.
require_whole_disks() {
  for device in $(declared "<source dev='\([^']*\)'") $(tpm_volume); do
    case $(first_block "$device" | tr -c -d '[:print:]') in
      'Cairn: the restore of this device is not finished') refuse "the restore of $device was interrupted: repeat it with 'cairn backup restore'" ;;
      @mark@) refuse "writing the image onto $device was interrupted: run 'cairn apply'" ;;
    esac
  done
}

# The file exists while the guest may be frozen.
freeze=/run/cairn/machines/$name.freeze
agent() { timeout "$1" virsh --quiet --connect qemu:///system "$2" -- "$name" > /dev/null 2>&1; } # SECONDS COMMAND
# The agent takes one command at a time, and refuses this one while frozen (QEMU, qga/main.c, ga_set_frozen).
is_thawed() { agent 20 domtime; }
thaw() {
  agent 40 domfsthaw || [ ! -e "$freeze" ] || is_thawed || state | grep -q '^shut off' || return 1
  rm -f "$freeze" "$freeze.stuck"
}

# the clock may jump
up() { read -r up _ < /proc/uptime; echo "${up%.*}"; }

case $verb in stop | try-stop | shut-down | end) trap release_tpm EXIT ;; esac

# QEMU is not in the unit's control group, and survives when the unit is killed. After any other failure of the unit
# the guest keeps running, and the next start adopts it (systemd.exec(5), $SERVICE_RESULT).
case $verb in shut-down | end) [ "${SERVICE_RESULT-}" = signal ] || exit 0 ;; esac

case $verb in
  start)
    case $(state) in
      'shut off'* | crashed*)
        require_whole_disks
        rm -f "$freeze" "$freeze.stuck" "/run/cairn/machines/$name.written"
        mount_tpm
        if [ -n "$(nvram_volume)" ]; then
          prepare_nvram
          libvirt start --force-boot -- "$name"
        else
          # these UEFI variables are not replicated, so no start may depend on them (virsh(1), start; since libvirt 8.1)
          libvirt start --force-boot --reset-nvram -- "$name"
        fi ;;
    esac
    measure ;;
  measure) measure ;;
  follow)
    qemu=$(cat "/run/libvirt/qemu/$name.pid") nvram=$(nvram_volume)
    # QEMU leaves a changed variable in the node's page cache (hw/block/pflash_cfi01.c, pflash_update)
    while [ -n "$nvram" ] && kill -0 "$qemu" 2> /dev/null; do sync -- "$nvram" || true; sleep 2; done
    tail --follow --sleep-interval=2 --pid="$qemu" /dev/null
    # libvirt notices the exit a moment later
    waited=0
    while [ $waited -lt 30 ]; do
      case $(state) in
        'shut off (crashed)' | 'shut off (failed)') echo 'QEMU exited with an error' >&2; exit 1 ;;
        'shut off'*) exit 0 ;;
      esac
      waited=$((waited + 1)); sleep 1
    done
    exit 1 ;;
  stop | try-stop | shut-down)
    begun=$(up) asked=
    while true; do
      now=$(state)
      case $now in
        'shut off'*) exit 0 ;;
        paused*) libvirt resume -- "$name" || true ;;
      esac
      waited=$(($(up) - begun))
      if [ $waited -ge "$limit" ]; then
        [ "$verb" != try-stop ] || exit 1
        echo "the VM is still $now $limit s after the shutdown request: forcing it off" >&2
        libvirt destroy -- "$name"
        exit 0
      fi
      # a guest that is still booting misses the ACPI power button event
      [ "$((waited / 20))" = "$asked" ] || libvirt shutdown -- "$name" || true
      asked=$((waited / 20)); sleep 1
    done ;;
  end) case $(state) in 'shut off'*) ;; *) libvirt destroy -- "$name" ;; esac ;;
  hold)
    case $(state) in 'shut off'*) exit 0 ;; esac
    exec 8> "$freeze.lock"
    flock 8
    # only the guest agent can make the guest kernel flush its dirty data, which may take minutes
    { is_thawed && : > "$freeze" && agent 3600 domfsfreeze; } ||
      echo "no guest agent has frozen $name: the snapshot of its file systems is only crash-consistent" >&2
    libvirt suspend -- "$name" ;;
  let-go)
    # the safety timer has elapsed during a slow freeze: the snapshot gets its minute afterwards
    flock --nonblock "$freeze.lock" true || { flock "$freeze.lock" true; sleep 60; }
    case $(state) in paused*) libvirt resume -- "$name" ;; esac
    begun=$(up)
    until thaw; do
      if [ $(($(up) - begun)) -ge 120 ]; then
        : > "$freeze.stuck"
        systemd-run --quiet --collect --unit="cairn-thaw-$name" sh "$0" thaw "$name" || true
        @warnOfFreeze@
        exit 1
      fi
      sleep 2
    done ;;
  thaw) until thaw; do sleep 5; done ;;
esac
