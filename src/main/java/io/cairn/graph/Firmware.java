package io.cairn.graph;

/** The firmware of a virtual machine. */
public enum Firmware {
  /** SeaBIOS, or for Xen its GRUB. */
  BIOS,
  /** OVMF, without Secure Boot. */
  UEFI
}
