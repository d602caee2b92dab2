package io.cairn.graph;

import java.util.List;
import java.util.Optional;

/**
 * The virtual hardware of a VM, apart from its memory, CPUs and networks.
 *
 * @param isForWindows whether it has the CPU topology, clock and features that Windows expects
 * @param nicModel libvirt's name for the model of all NICs
 * @param uuid in lower case; derived from the VM's name if empty
 * @param mac that of the first NIC; derived from the VM's name if empty
 * @param cdroms the paths of ISO images on the nodes
 */
public record VmHardware(
    Firmware firmware,
    boolean isForWindows,
    Bus bus,
    String nicModel,
    boolean hasTpm,
    Optional<String> uuid,
    Optional<String> mac,
    List<String> cdroms) {
  public VmHardware {
    cdroms = List.copyOf(cdroms);
  }

  /** The controller of all disks. */
  public enum Bus {
    VIRTIO,
    SATA
  }
}
