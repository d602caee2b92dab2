package io.cairn.graph;

import java.util.Locale;

/** The hypervisor of a virtual machine. */
public enum VmType {
  /** QEMU with KVM, managed by libvirt. */
  KVM,
  /** Xen, managed by xl. */
  XEN;

  String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
