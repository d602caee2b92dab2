package io.cairn.proposal.foreign;

import io.cairn.graph.Firmware;
import io.cairn.graph.unit.Size;
import java.util.List;
import java.util.Optional;

/**
 * A VM as another product describes it; whatever the source does not state is empty.
 *
 * @param disks the boot disk first
 * @param left the devices and settings that Cairn does not carry over, in words
 */
public record ForeignVm(
    String name,
    Optional<Size> memory,
    Optional<Integer> cpus,
    Optional<Firmware> firmware,
    boolean hasTpm,
    boolean isWindows,
    Optional<String> uuid,
    List<Disk> disks,
    List<Nic> nics,
    List<String> left) {
  public ForeignVm {
    disks = List.copyOf(disks);
    nics = List.copyOf(nics);
    left = List.copyOf(left);
  }

  /** A disk of the VM. */
  public sealed interface Disk {
    /** A disk with an image, whose path is relative to the descriptor. */
    record Stored(String file) implements Disk {}

    /** A disk that starts empty. */
    record Empty(Size size) implements Disk {}
  }

  /**
   * A NIC.
   *
   * @param model in the product's words, as in {@code VmxNet3}; empty if it is not stated
   */
  public record Nic(String model, Optional<String> mac) {}

  /** A VM of which only the file name of its disk is known. */
  public static ForeignVm ofDisk(String file) {
    return new ForeignVm(
        file.replaceFirst("\\.[^.]*$", ""),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        /* hasTpm= */ false,
        /* isWindows= */ false,
        Optional.empty(),
        List.of(new Disk.Stored(file)),
        List.of(new Nic("", Optional.empty())),
        List.of());
  }
}
