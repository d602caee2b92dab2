package io.cairn.engine.machine;

import io.cairn.graph.Firmware;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.name.DevicePath;
import java.util.List;
import java.util.Optional;

/**
 * The UEFI firmware of a VM, from Debian's package ovmf (its README.Debian; libvirt, "Domain XML
 * format", "BIOS bootloader").
 *
 * <p>The files are named, because libvirt's auto-selection takes the first of Debian's firmware
 * descriptors, which enforces Secure Boot.
 *
 * <p>Without a volume the variable store is not replicated, so machine.sh resets it at each start:
 * a guest that depends on a boot entry then fails at its first restart, and not only in a failover.
 * A live migration carries the store along (QEMU, hw/block/pflash_cfi01.c, postload_update_cb).
 *
 * <p>On a volume the store is at the end. QEMU maps the whole volume directly below the firmware's
 * code, and allows 8 MiB for both (hw/i386/pc_sysfw.c, pc_system_flash_map), so the store is at the
 * address that OVMF expects.
 */
final class Ovmf {
  static final String PACKAGE = "ovmf";

  private Ovmf() {}

  /** The code and the initial variables; none for BIOS. */
  static List<String> files(Firmware firmware) {
    return switch (firmware) {
      case BIOS -> List.of();
      case UEFI -> List.of("/usr/share/OVMF/OVMF_CODE_4M.fd", "/usr/share/OVMF/OVMF_VARS_4M.fd");
      case SECURE_BOOT ->
          List.of("/usr/share/OVMF/OVMF_CODE_4M.secboot.fd", "/usr/share/OVMF/OVMF_VARS_4M.ms.fd");
    };
  }

  /**
   * The lines of the domain's {@code os} element; empty for BIOS. Without a volume the store is on
   * a tmpfs, so that unbooted.sh does not take the firmware's writes for those of a booted guest.
   */
  static String elements(VirtualMachine layer, Optional<DevicePath> volume) {
    Firmware firmware = layer.hardware().firmware();
    if (firmware == Firmware.BIOS) {
      return "";
    }
    return """
            <loader readonly='yes'%s type='pflash'>%s</loader>
            <nvram template='%s'%s</nvram>
        """
        .formatted(
            firmware == Firmware.SECURE_BOOT ? " secure='yes'" : "",
            files(firmware).getFirst(),
            files(firmware).getLast(),
            volume
                .map(device -> " type='block'><source dev='%s'/>".formatted(device))
                .orElse(">/run/libvirt/qemu/cairn-%s_VARS.fd".formatted(layer.name())));
  }

  /** The firmware in a definition that Cairn wrote. */
  static Firmware firmwareOf(String definition) {
    if (definition.contains(" secure='yes'")) {
      return Firmware.SECURE_BOOT;
    }
    return definition.contains("<loader ") ? Firmware.UEFI : Firmware.BIOS;
  }
}
