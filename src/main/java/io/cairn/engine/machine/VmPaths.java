package io.cairn.engine.machine;

import io.cairn.graph.Cluster;
import io.cairn.graph.VirtualMachine;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/** The paths of a VM's files on every node that may run it. */
record VmPaths(VirtualMachine layer) {
  /** The VM's UUID, the same on every node. */
  String id(Cluster cluster) {
    byte[] names = (cluster.name() + "/" + layer.name()).getBytes(StandardCharsets.UTF_8);
    return layer.hardware().uuid().orElseGet(() -> UUID.nameUUIDFromBytes(names).toString());
  }

  String directory() {
    return "/var/lib/cairn/machines/" + layer.name();
  }

  /** The definition with which the VM was started, to tell whether a change needs a restart. */
  String started() {
    return "/run/cairn/machines/" + layer.name() + ".started";
  }

  /** The file with the disk size that the running VM sees. */
  String size() {
    return "/run/cairn/machines/" + layer.name() + ".size";
  }

  /** Likewise for a further disk. */
  String size(FurtherDisk disk) {
    return size() + "-" + disk.target();
  }

  String metaData() {
    return directory() + "/meta-data";
  }

  String networkConfig() {
    return directory() + "/network-config";
  }

  /**
   * The seed image; for KVM among libvirt's images, because QEMU's user cannot read /var/lib/cairn.
   */
  String seed() {
    return switch (layer.by()) {
      case KVM -> "/var/lib/libvirt/images/cairn-" + layer.name() + ".iso";
      case XEN -> directory() + "/seed.iso";
    };
  }

  String userData() {
    return directory() + "/user-data";
  }

  /** The directory in which libvirt keeps the TPM's state (its src/qemu/qemu_tpm.c). */
  String tpm(Cluster cluster) {
    return "/var/lib/libvirt/swtpm/" + id(cluster);
  }
}
