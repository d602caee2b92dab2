package io.cairn.graph;

/** The firmware of a virtual machine. */
public enum Firmware {
  /** SeaBIOS, or for Xen its GRUB. */
  BIOS("BIOS"),
  /** OVMF. */
  UEFI("UEFI"),
  /** OVMF, with Microsoft's and Debian's keys. */
  SECURE_BOOT("UEFI with Secure Boot");

  private final String words;

  Firmware(String words) {
    this.words = words;
  }

  @Override
  public String toString() {
    return words;
  }
}
