package io.cairn.engine.machine;

import io.cairn.graph.Firmware;
import io.cairn.graph.VirtualMachine;

/**
 * The UEFI firmware of a VM, from Debian's package ovmf (its README.Debian; libvirt, "Domain XML
 * format", "BIOS bootloader").
 *
 * <p>The files are named, because libvirt's auto-selection takes the first of Debian's firmware
 * descriptors, which enforces Secure Boot.
 *
 * <p>The variable store is not replicated, so machine.sh resets it at each start: a guest that
 * depends on a boot entry then fails at its first restart, and not only in a failover. A live
 * migration carries the store along (QEMU, hw/block/pflash_cfi01.c, postload_update_cb).
 */
final class Ovmf {
  static final String PACKAGE = "ovmf";
  static final String CODE = "/usr/share/OVMF/OVMF_CODE_4M.fd";
  static final String TEMPLATE = "/usr/share/OVMF/OVMF_VARS_4M.fd";

  private Ovmf() {}

  /**
   * The lines of the domain's {@code os} element; empty for BIOS. The store is on a tmpfs, so that
   * unbooted.sh does not take the firmware's writes for those of a booted guest.
   */
  static String elements(VirtualMachine layer) {
    return switch (layer.firmware()) {
      case BIOS -> "";
      case UEFI ->
          """
              <loader readonly='yes' type='pflash'>%s</loader>
              <nvram template='%s'>/run/libvirt/qemu/cairn-%s_VARS.fd</nvram>
          """
              .formatted(CODE, TEMPLATE, layer.name());
    };
  }

  /** The firmware in a definition that Cairn wrote. */
  static Firmware firmwareOf(String definition) {
    return definition.contains("<loader ") ? Firmware.UEFI : Firmware.BIOS;
  }
}
