# shellcheck shell=sh disable=SC2034,SC2154 # build.sh and servers use these variables, and set $built
user=ops password=secret
emulated='console=ttyS0 mitigations=off norandmaps cryptomgr.notests no_timer_check clocksource=hpet'

# A server with UEFI, a SATA disk and the chipset's watchdog, from the files NAME.* in the current directory.
# QemuMachine.java has the reasons for the CPUs and the cache mode.
machine() { # NAME QEMU_OPTION...
  name=$1
  shift
  qemu-system-x86_64 -nodefaults -no-user-config -machine q35,accel=tcg,smm=off -cpu Nehalem -smp cpus=1,maxcpus=2 -m 1536M \
    -display none -serial "file:$name.log" -global ICH9-LPC.noreboot=false -device virtio-rng-pci \
    -drive "if=pflash,format=raw,readonly=on,file=$built/router/usr/share/OVMF/OVMF_CODE_4M.fd" -drive "if=pflash,format=raw,file=$name.vars" \
    -drive "if=none,id=system,file=$name.qcow2,cache=unsafe,detect-zeroes=on" -device "ide-hd,drive=system,bus=ide.0,serial=$name-system" "$@"
}
