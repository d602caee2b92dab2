package io.cairn.engine.machine;

import io.cairn.contract.Context;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.graph.VirtualMachine;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The mode in which Xen runs a VM (xl.cfg(5), {@code type}), with the matching GRUB of the package
 * grub-xen-host.
 *
 * <p>For PV, GRUB has to decompress the kernel, and 2.06 and 2.12 know only gzip, xz and lzop.
 * Debian 12's ordinary kernel is xz, its cloud kernel LZ4, and all of Debian 13 are zstd
 * (QubesOS/qubes-core-admin pull 709, NixOS/nixpkgs issue 121087). With PVH the kernel decompresses
 * itself, but the processor needs VT-x or AMD-V.
 */
enum XenMode {
  PV("pv", "grub-x86_64-xen.bin"),
  PVH("pvh", "grub-i386-xen_pvh.bin");

  private final String type;
  private final String loader;

  XenMode(String type, String loader) {
    this.type = type;
    this.loader = loader;
  }

  /**
   * The mode, the same on all nodes. An existing VM keeps its mode, since its kernel may support no
   * other; an administrator switches by setting PVH in one node's configuration.
   */
  static XenMode of(VirtualMachine layer, Context context) {
    List<NodeFacts> nodes =
        context.cluster().nodesOf(layer).stream()
            .flatMap(node -> context.facts(node).stream())
            .toList();
    String path = new Xen(layer, context.cluster()).path();
    for (XenMode mode : List.of(PVH, PV)) {
      if (nodes.stream().anyMatch(node -> node.file(path).found().filter(mode::isIn).isPresent())) {
        return mode;
      }
    }
    if (VmImage.of(layer.image()).mayBootAsPv()) {
      return PV;
    }
    // which kernel a local image has is not known, so it gets the only mode that can work
    List<VmFacts> seen = nodes.stream().map(node -> VmFacts.of(layer, node)).toList();
    return seen.stream().anyMatch(VmFacts::lacksHvm)
            && seen.stream().anyMatch(VmFacts::hasLocalImage)
        ? PV
        : PVH;
  }

  private boolean isIn(String configuration) {
    return Pattern.compile("(?m)^\\s*type\\s*=\\s*[\"']" + type + "[\"']")
        .matcher(configuration)
        .find();
  }

  /** The mode's two lines of xl.cfg(5). */
  String configuration() {
    return "type = \"%s\"\nkernel = \"/usr/lib/grub-xen/%s\"".formatted(type, loader);
  }
}
