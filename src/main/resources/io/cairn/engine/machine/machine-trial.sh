## The restore test and the rehearsal of a KVM guest; installed on the nodes.
## It does not use libvirt, because this QEMU has to end with the backup's unit when the layer moves. QEMU gets the disk
## as an open file, because its user may not enter the directory. wr_bytes counts the guest's writes, not QEMU's own to a
## qcow2 (QEMU's QMP reference, BlockDeviceStats). For the video device see DomainXml.VIDEO.
# [BUS=sata] sh machine-trial.sh NAME FILE FORMAT MIB [UEFI_CODE UEFI_VARIABLES]
# Boots a VM from FILE, a copy of the disk of NAME, without a NIC, until the guest writes to the disk; then kills it.
set -eu
export LC_ALL=C
name=$1 disk=$2 format=$3 memory=$4
# a disk file in a copied file system must not lead to a device of this node
{ [ -f "$disk" ] || { [ "$format" = raw ] && [ -b "$disk" ]; }; } && [ ! -L "$disk" ] || { echo "the copy has no disk of $name" >&2; exit 1; }
# with a read-only variable store, OVMF itself would write to the disk (edk2, OvmfPkg/Library/NvVarsFileLib)
code=${5-} variables=${6-}
# on q35, "ide" is the AHCI controller
case ${BUS-} in sata) interface=ide ;; *) interface=virtio ;; esac
# leave memory for the production workloads
spare=$(awk '$1 == "MemAvailable:" { printf "%d", $2 / 2048 }' /proc/meminfo)
[ "$memory" -le "$spare" ] || memory=$spare
run=$(mktemp -d /run/cairn-machine-trial.XXXXXX) qemu=
over() {
  [ -z "$qemu" ] || { kill -KILL "$qemu" && wait "$qemu"; } 2> /dev/null || true
  rm -r -f "$run"
}
trap over EXIT
trap 'exit 1' HUP INT TERM
set --
if [ -n "$code" ]; then
  chmod 711 "$run"
  install --owner=libvirt-qemu --mode=0600 -- "$variables" "$run/variables"
  set -- -drive "if=pflash,format=raw,readonly=on,file=$code" -drive "if=pflash,format=raw,file=$run/variables"
fi
umask 077
mkfifo "$run/ask"
exec 5<> "$run/ask"
chown libvirt-qemu -- "$disk"
setpriv --reuid=libvirt-qemu --regid=kvm --clear-groups --no-new-privs --pdeathsig KILL \
  qemu-system-x86_64 -nodefaults -device VGA -display none -no-reboot -sandbox on -machine q35,accel=kvm:tcg -cpu max -m "$memory" "$@" \
  -drive "file=/dev/fd/4,format=$format,if=$interface,id=boot" -monitor stdio 4<> "$disk" <&5 > "$run/said" 2> "$run/log" &
qemu=$! waited=0
until grep -q -s '^boot: .* wr_bytes=[1-9]' "$run/said"; do
  kill -0 "$qemu" 2> /dev/null || {
    qemu=
    tail -n 2 "$run/log" >&2
    echo "the copy of $name does not start" >&2
    exit 1
  }
  [ $waited -lt 150 ] || { echo "the copy of $name has not written to its disk in five minutes; if it waits for input, it needs try-backup: false, and no rehearse" >&2; exit 1; }
  echo 'info blockstats' >&5
  waited=$((waited + 1)); sleep 2
done
