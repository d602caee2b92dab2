## The two sides of a live migration. Cairn puts it below /run, and runs each side as a transient unit.
# sh migrate.sh tables|send|end-send|receive|end-receive|await-demotion
# The end- verbs are the units' ExecStopPost=, so they run however a migration ends, also without Cairn.
#
# The VM arrives paused. Only the source resumes it, after DRBD has confirmed that the source is secondary and cannot be
# promoted again. So the target writes nothing while both nodes are primary, and may discard its replica after a split brain.
#
# If the disks are linear volumes in a volume group on the resource, both nodes have them mapped meanwhile. Such a mapping has
# no state. A node removes its mappings before it is demoted.
#
# With automatic failover, a target that loses its peer has its I/O suspended until it is demoted. A program that reads the device
# at that moment cannot be killed, and prevents the demotion (drbd_int.h, inc_ap_bio). So neither LVM nor udev reads it there.
set -eu
export LC_ALL=C
name=@name@ resource=@resource@ directory=@directory@ port=@port@
mark=@marker@
# all empty if the disk is the DRBD device
group=@group@ group_unit=@groupUnit@ boot=@boot@ boot_target=@bootTarget@
tls=cert=$directory/key.pem,cafile=$directory/key.pem,verify=1,keepalive,keepidle=10,keepintvl=5,keepcnt=3,nodelay
target="qemu+unix:///system?socket=$directory/target.sock"
minor=$(drbdadm sh-dev "$resource")
minor=${minor#/dev/drbd}
rule=/run/udev/rules.d/59-cairn-migration-$name.rules
discard='' thaw=''

fail() { echo "$*" >&2; exit 1; }
libvirt() { virsh --quiet --connect qemu:///system "$@"; }
vm_state() { timeout 60 virsh --quiet --connect qemu:///system domstate --reason -- "$name"; }
role() { sh /usr/local/lib/cairn/drbd.sh "$1" "$resource"; }
read_clock() { read -r now _ < /proc/uptime; now=${now%.*}; }

drbd_is() { # PATTERN
  state=''
  while read -r key rest; do [ "$key" != "$minor:" ] || state=$rest; done < /proc/drbd
  # shellcheck disable=SC2254 # a pattern
  case $state in $1) ;; *) return 1 ;; esac
}
in_sync() { drbd_is "cs:Connected ro:$1 ds:UpToDate/UpToDate *"; }
is_disconnected() { drbd_is '* ro:*/Unknown *'; }

@masked@
drbd() { masked drbdadm "$@" "$resource"; }

# A connected peer adopts the option (drbd_receiver.c, receive_protocol). DRBD refuses "no" while both nodes are primary
# (drbd_nl.c, _check_net_options). The resource file never has the option, so no reboot or reconnect keeps it.
two_primaries() { drbd net-options "--allow-two-primaries=$1"; }
allows_two_primaries() { drbdsetup show "$resource" | grep -q allow-two-primaries; }

# On a node without any mapping, dmsetup says so on its standard output (dmsetup.c, _process_all).
mappings() {
  found=$(dmsetup info --columns --noheadings --options name --select "vg_name=$group") || return 1
  [ "$found" = 'No devices found' ] || echo "$found"
}
unmap() {
  [ -n "$group" ] || return 0
  mapped=$(mappings) || return 1
  for mapping in $mapped; do dmsetup remove --retry -- "$mapping" || return 1; done
}
demote() { unmap && role secondary; }

await() { # SECONDS COMMAND...
  read_clock
  deadline=$((now + $1))
  shift
  until "$@"; do
    read_clock
    [ "$now" -lt "$deadline" ] || return 1
    sleep 1
  done
}

# The target has just made the certificate: it is not valid yet if this node's clock is behind.
target_answers() { timeout 30 virsh --quiet --connect "$target" domstate -- "$name" > /dev/null 2> "$directory/refusal"; }

# libvirt opens the disk of an inactive domain to measure it (qemu_driver.c, qemuDomainGetBlockInfo).
target_has_disks() { [ -z "$group" ] || timeout 30 virsh --quiet --connect "$target" domblkinfo -- "$name" "$boot_target" > /dev/null 2>&1; }
is_mapped_or_lost() { ! in_sync Primary/Primary || target_has_disks; }

# A line for each volume: NAME,UUID,,FLAGS,SEGMENT... (dmsetup(8), CONCISE FORMAT), with DRBD for the device, whose number is 147.
tables() {
  mapped=$(mappings)
  for mapping in $mapped; do
    dmsetup table --concise -- "$mapping" | sed -E "s/^([^,]*,[^,]*,)[0-9]*/\\1/; s/ 147:$minor / DRBD /g" |
      grep -E -x '[^,]+,LVM-[^,]+,,r[ow](,[0-9]+ [0-9]+ linear DRBD [0-9]+)+' ||
      fail "$mapping is not a linear volume on $resource, so two nodes cannot have it active; move the VM with --offline"
  done
}
require_same_tables() { [ -z "$group" ] || [ "$(tables)" = "$(cat "$directory/tables")" ] || fail "a volume of $group was changed meanwhile"; }

send() {
  socat -b 262144 "UNIX-LISTEN:$directory/target.sock,fork,unlink-early" \
    "OPENSSL:@address@:$port,$tls,commonname=cairn-migration,connect-timeout=5" &
  await 45 target_answers || fail "cannot reach libvirt on the target through TCP port $port: $(tail -n 1 "$directory/refusal")"
  in_sync Primary/Secondary || fail "the replicas are not in sync: $state"
  two_primaries yes
  await 60 in_sync Primary/Primary || fail "the target was not promoted: $state"
  await 120 is_mapped_or_lost || fail "the target has not mapped the volumes of $group"
  in_sync Primary/Primary || fail "the replicas are not in sync: $state"
  # --auto-converge slows down a guest that changes its memory faster than the link carries it (virsh(1), migrate)
  libvirt migrate --live --suspend --p2p --tunnelled --auto-converge --abort-on-error -- "$name" "$target"
  require_same_tables
  unmap
  in_sync Primary/Primary || fail "the replicas are not in sync: $state"
  role secondary
  two_primaries no
  in_sync Secondary/Primary || fail "the replicas are not in sync: $state"
  virsh --quiet --connect "$target" resume -- "$name"
  : > "$directory/resumed"
}

has_no_job() { ! timeout 30 virsh --quiet --connect qemu:///system domjobinfo -- "$name" 2> /dev/null | grep -q '^Job type: *[BU]'; }

# Nodes that meet with different settings, or as two primaries, both drop to StandAlone (drbd_receiver.c, receive_protocol).
has_one_primary() {
  if drbd_is 'cs:StandAlone *'; then
    drbd connect ${discard:+"$discard"} || true
  elif allows_two_primaries && ! drbd_is '* ro:Primary/Primary *'; then
    two_primaries no || true
  fi
  ! is_disconnected && ! allows_two_primaries
}
is_settled() { has_one_primary || { is_disconnected && ! allows_two_primaries; }; }
settle() {
  rm -f "$directory/key.pem"
  await 40 has_one_primary || await 300 is_settled
}

peer_is_not_primary() { ! drbd_is '* ro:*/Primary *'; }

end_send() {
  if drbd_is '* ro:Primary/*'; then
    timeout 30 virsh --quiet --connect qemu:///system domjobabort -- "$name" 2> /dev/null || true
    await 60 has_no_job || true
    case $(vm_state) in
      paused*) timeout 60 virsh --quiet --connect qemu:///system resume -- "$name" || true ;;
      'shut off (migrated)'*) systemctl restart --no-block -- ${group_unit:+"$group_unit"} @unit@ ;;
    esac
  else
    systemctl stop --no-block -- "cairn-$resource.target" "cairn-primary-$resource.service"
    if [ -e "$directory/resumed" ]; then
      rm -f "$mark"
    else
      # the VM may run on the target: with this file, drbd.sh promotes the resource only while the peer is connected
      cp -- "$mark" "/var/lib/cairn/drbd/$resource.old-mark" || true
      # the boot unit starts the VM here once the peer is known to be secondary; under Pacemaker it does nothing
      await 150 peer_is_not_primary || true
      systemctl start --no-block -- "cairn-boot-$resource.service"
    fi
  fi
  settle
}

# libvirt keeps the state of an active domain in this file, which is quicker to read than to ask the daemon.
runs_here() { grep -q -s "^<domstatus state='running'" "/run/libvirt/qemu/$name.xml"; }
has_no_tunnel() { [ -z "$(ss --no-header --numeric --tcp state established "sport = :$port")" ]; }
require_cairn() { ! flock --shared --nonblock @lock@ true || fail 'the command that began the migration has ended'; }

promote() {
  # read by the fence-peer handler
  : > "$directory/incoming"
  role primary
  @writeMarker@
  [ -z "$group" ] || map
}

# The source waits for the boot disk, so that comes last.
map() {
  tables=$(grep -v -F -- "$boot," "$directory/tables" || true; grep -F -- "$boot," "$directory/tables")
  dmsetup create --concise "$(echo "$tables" | sed "s/ DRBD / 147:$minor /g" | paste -s -d ';')"
}

# udev would run blkid on a new mapping, and again whenever libvirt closes it. Debian's 56-lvm.rules sets the name of the group,
# and 60-persistent-storage-dm.rules obeys the flag.
hide_from_udev() {
  mkdir -p "${rule%/*}"
  echo "ENV{DM_VG_NAME}==\"$group\", ENV{DM_UDEV_DISABLE_DISK_RULES_FLAG}=\"1\", OPTIONS:=\"nowatch\"" > "$rule"
  udevadm control --reload
}

receive() {
  [ -z "$group" ] || hide_from_udev
  socat -b 262144 "OPENSSL-LISTEN:$port,@listen@,reuseaddr,fork,$tls" UNIX-CONNECT:/run/libvirt/libvirt-sock &
  read_clock
  heard=$now
  until runs_here; do
    read_clock
    has_no_tunnel || heard=$now
    [ $((now - heard)) -lt 90 ] || fail 'the source has not connected for 90 s'
    # read once: the source changes its role at any moment
    in_sync '*' || fail "the replicas are not in sync: $state"
    case $state in
      *' ro:Primary/Secondary '*) ;; # the source is about to resume the VM, with or without Cairn
      *' ro:Primary/Primary '*) require_cairn ;;
      *' ro:Secondary/Primary '*) require_cairn; ! allows_two_primaries || promote ;;
      *) fail 'the source is no longer primary' ;;
    esac
    sleep 0.5
  done
  : > "$directory/arrived"
  # libvirt records the state before it answers the source (qemu_process.c, qemuProcessHandleResume)
  await 10 has_no_tunnel || true
}

destroy() { timeout 60 virsh --quiet --connect qemu:///system destroy -- "$name"; }
is_gone() { case $(vm_state) in 'shut off'*) ;; *) destroy || true; return 1 ;; esac; }

# Cairn shows the file. "incoming" stays until the demotion, so that the fence-peer handler does not ban the source.
stay_primary() {
  echo "$resource is still primary here, because its device is open. The VM has written nothing here. On this node, run:
  virsh destroy $name; ${group:+dmsetup remove --select vg_name=$group; }drbdadm secondary $resource && drbdadm adjust $resource
If that fails, reboot this node. If 'cairn status' then reports a split brain, keep the other node." > "$directory/unresolved"
  systemd-run --quiet --collect --unit="cairn-demotion-$resource" /bin/sh "$directory/migrate.sh" await-demotion || true
  await 40 is_settled || true
  fail "$(cat "$directory/unresolved")"
}

# A stale "incoming" would make the fence-peer handler refuse every promotion.
await_demotion() {
  while drbd_is '* ro:Primary/*'; do sleep 1; done
  rm -f "$directory/incoming" "$rule"
}

# systemd has ended the tunnel by now, so the source can no longer resume the VM.
end_receive() {
  if [ ! -e "$directory/incoming" ]; then
    : # never promoted
  elif [ -e "$directory/arrived" ] || runs_here || vm_state | grep -q '^running'; then
    systemctl start --no-block -- "cairn-$resource.target"
    thaw=yes
  else
    rm -f "$mark"
    await 120 is_gone || true
    demote || demote || stay_primary
    if is_disconnected; then
      # Only a split brain discards anything, and a promotion clears the flag (drbd_receiver.c, drbd_sync_handshake;
      # drbd_nl.c, drbd_set_role).
      discard=--discard-my-data
      drbd disconnect --force || true
    fi
  fi
  rm -f "$directory/incoming" "$rule"
  # A backup may have frozen the guest just before it left, and cannot thaw it here. The fence-peer handler waits while "incoming"
  # exists, so this comes after the removal.
  [ -z "$thaw" ] || timeout 20 virsh --quiet --connect qemu:///system domfsthaw -- "$name" > /dev/null 2>&1 || true
  settle
}

case $1 in
  tables) tables > "$directory/tables" ;;
  send) send ;;
  end-send) end_send ;;
  receive) receive ;;
  end-receive) end_receive ;;
  await-demotion) await_demotion ;;
  *) exit 64 ;;
esac
