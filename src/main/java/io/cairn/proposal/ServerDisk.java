package io.cairn.proposal;

import io.cairn.contract.fact.BlockDevices;
import io.cairn.contract.fact.BlockDevices.Access;
import io.cairn.contract.fact.BlockDevices.Device;
import io.cairn.contract.fact.BlockDevices.Medium;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.graph.unit.Size;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A disk of a server.
 *
 * @param path its persistent name, if it has one
 * @param kernelName its kernel name, as in {@code /dev/sdb}
 * @param taken the reason why it is left alone; empty if it looks blank
 */
public record ServerDisk(
    String path, String kernelName, Size size, Medium medium, Optional<String> taken) {
  /** A smaller device is a boot medium or an empty media reader. */
  private static final Size SMALLEST = Size.mebibytes(128);

  /** The disks of a server, in the kernel's order. */
  static List<ServerDisk> of(NodeFacts facts) {
    BlockDevices blocks = facts.blocks();
    return blocks.devices().stream()
        .filter(device -> device.type().equals("disk"))
        .filter(device -> device.size().compareTo(SMALLEST) >= 0)
        .filter(device -> !device.path().matches("/dev/(zram|ram|nbd|drbd|fd).*"))
        .map(device -> of(device, facts))
        .toList();
  }

  private static ServerDisk of(Device device, NodeFacts facts) {
    Optional<String> lasting = lastingName(device, facts.blocks());
    return new ServerDisk(
        lasting.orElse(device.path()),
        device.path(),
        device.size(),
        device.medium(),
        taken(device, facts)
            .or(
                () ->
                    lasting.isEmpty()
                        ? Optional.of("has no persistent device name")
                        : Optional.empty()));
  }

  /** The most readable persistent name: model and serial number rather than a bare number. */
  static Optional<String> lastingName(Device device, BlockDevices blocks) {
    return blocks.paths(device).stream()
        .filter(
            path -> path.startsWith("/dev/disk/by-id/") || path.startsWith("/dev/disk/by-path/"))
        .min(
            Comparator.comparing((String path) -> path.startsWith("/dev/disk/by-path/"))
                .thenComparing(
                    path -> path.matches(".*/(wwn-|nvme-eui\\.|nvme-nvme\\.|scsi-[0-9]).*"))
                .thenComparing(String::length)
                .thenComparing(Comparator.naturalOrder()));
  }

  private static Optional<String> taken(Device device, NodeFacts facts) {
    BlockDevices blocks = facts.blocks();
    if (isOneOfSeveralPaths(device, blocks)) {
      return Optional.of(
          "one of several paths to a LUN; with multipath-tools, name its /dev/mapper device in 'over'");
    }
    List<String> users = blocks.users(device);
    if (!users.isEmpty()) {
      return Optional.of(users.getFirst() + (users.size() > 1 ? ", and more" : ""));
    }
    List<String> writers = facts.writers(device);
    if (!writers.isEmpty()) {
      return Optional.of("in use by " + writers.getFirst());
    }
    if (device.access() == Access.READ_ONLY) {
      return Optional.of("read-only");
    }
    if (!blocks.over(device).isEmpty()) {
      return Optional.of("has partitions");
    }
    return device
        .signature()
        .map(signature -> "holds " + signature)
        .or(() -> device.partitionTable().map(_ -> "has a partition table"));
  }

  /**
   * NVMe namespaces and the volumes of some RAID controllers share a serial number too, but each
   * has its own link in by-id.
   */
  private static boolean isOneOfSeveralPaths(Device device, BlockDevices blocks) {
    List<Device> same =
        blocks.devices().stream()
            .filter(
                it ->
                    it.type().equals("disk")
                        && it.serial().isPresent()
                        && it.serial().equals(device.serial())
                        && it.size().equals(device.size()))
            .toList();
    return same.size() > 1
        && same.stream()
            .anyMatch(
                it ->
                    blocks.paths(it).stream()
                        .noneMatch(path -> path.startsWith("/dev/disk/by-id/")));
  }

  boolean isFree() {
    return taken.isEmpty();
  }
}
