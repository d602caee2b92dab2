package io.cairn.cluster.grammar;

import io.cairn.cluster.yaml.Value;
import io.cairn.graph.Firmware;
import io.cairn.graph.VmHardware;
import java.util.Optional;

/** The keys for the virtual hardware of a KVM guest. */
public final class VmHardwareGrammar {
  static final Key OS =
      Key.optional(
          "os",
          Shape.Choice.of("linux", "windows"),
          "linux",
          "With `windows` the VM gets [the hardware that Windows expects](../virtual-machines.md#windows).",
          "windows");

  static final Key FIRMWARE =
      Key.optional(
          "firmware",
          Shape.Choice.of("bios", "uefi"),
          "bios",
          "The firmware. [UEFI variables](../virtual-machines.md#uefi-secure-boot-and-tpm) are kept only with `disks` in `storage`, or with `nvram-volume`.",
          "uefi");

  static final Key SECURE_BOOT =
      Key.optional(
          "secure-boot",
          new Shape.Flag(),
          "false",
          "With `firmware: uefi`: runs only boot loaders that Microsoft or Debian has signed. A change resets the UEFI variables.",
          "true");

  static final Key TPM =
      Key.optional(
          "tpm",
          new Shape.Flag(),
          "false",
          "Gives the VM a TPM 2.0. It needs `disks` in `storage`, or `tpm-volume`.",
          "true");

  static final Key BUS =
      Key.optional(
          "bus",
          Shape.Choice.of("virtio", "sata"),
          "virtio; sata with `os: windows`",
          "The controller of the disks. SATA is slower, and needs no further driver.",
          "sata");

  static final Key NIC_MODEL =
      Key.optional(
          "nic-model",
          Shape.Choice.of("virtio", "e1000e", "e1000"),
          "virtio; e1000e with `os: windows`",
          "The model of all NICs.",
          "e1000e");

  static final Key MAC =
      Key.optional(
          "mac",
          new Shape.Text(TextRule.MAC),
          "derived from the names",
          "The NIC's MAC address.",
          "\"00:50:56:8a:12:34\"");

  static final Key UUID =
      Key.optional(
          "uuid",
          new Shape.Text(TextRule.UUID),
          "derived from the names",
          "The UUID that the guest sees. It cannot change once the VM exists.",
          "4213a1b2-5c3d-4e6f-8a9b-0c1d2e3f4a5b");

  static final Key CDROMS =
      Key.optional(
          "cdroms",
          new Shape.ListOf(TextRule.ISO_FILE),
          "none",
          "ISO images on the nodes, each in a drive of its own. The drive is empty on a node that lacks the file.",
          "[/srv/images/virtio-win.iso]");

  private VmHardwareGrammar() {}

  static VmHardware read(Value.Fields layer) {
    boolean isWindows = isForWindows(layer);
    return new VmHardware(
        firmware(layer),
        isWindows,
        word(layer, BUS).map("sata"::equals).orElse(isWindows)
            ? VmHardware.Bus.SATA
            : VmHardware.Bus.VIRTIO,
        word(layer, NIC_MODEL).orElse(isWindows ? "e1000e" : "virtio"),
        FieldValues.isSet(layer, TPM.name()),
        word(layer, UUID),
        mac(layer),
        FieldValues.texts(layer, CDROMS.name()));
  }

  /** Whether the VM gets a seed for cloud-init. */
  public static boolean hasCloudInit(Value.Fields layer) {
    return layer
        .word("cloud-init")
        .map(word -> FieldValues.isTrue(word.text()))
        .orElse(!isForWindows(layer));
  }

  static Optional<String> mac(Value.Fields nic) {
    return word(nic, MAC);
  }

  private static boolean isForWindows(Value.Fields layer) {
    return word(layer, OS).filter("windows"::equals).isPresent();
  }

  private static Firmware firmware(Value.Fields layer) {
    if (word(layer, FIRMWARE).filter("uefi"::equals).isEmpty()) {
      return Firmware.BIOS;
    }
    return FieldValues.isSet(layer, SECURE_BOOT.name()) ? Firmware.SECURE_BOOT : Firmware.UEFI;
  }

  private static Optional<String> word(Value.Fields layer, Key key) {
    return layer.word(key.name()).map(Value.Word::text);
  }
}
