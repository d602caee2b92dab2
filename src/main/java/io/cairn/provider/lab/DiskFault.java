package io.cairn.provider.lab;

import io.cairn.graph.unit.Size;
import io.cairn.provider.lab.local.LabFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * The fault injection that breaks, heals and replaces the disks of a running node, beneath the
 * device that the node sees.
 *
 * @param node the node's files; a file {@code DISK.failed} there marks a broken disk
 */
record DiskFault(LabDirectory.NodeDirectory node) {
  /** The node's disks, in the order of the file. */
  List<LabStatus.DiskStatus> disks() {
    try {
      return Files.readAllLines(node.disks()).stream()
          .map(line -> line.split(" ", 2))
          .map(words -> new LabStatus.DiskStatus(words[0], words[1], health(words[0])))
          .toList();
    } catch (IOException e) {
      throw new LabFailure("Could not read " + node.disks(), e);
    }
  }

  private DiskHealth health(String disk) {
    return Files.exists(mark(disk)) ? DiskHealth.FAILING : DiskHealth.WORKING;
  }

  /**
   * Puts the disk into that state, unless it is already in it.
   *
   * @param named the disk's serial, its path in the cluster file, or the end of that path
   */
  void set(String named, DiskHealth wanted) {
    String disk = serial(named);
    boolean isFailed = health(disk) == DiskHealth.FAILING;
    try (Qmp qmp = node.connect()) {
      throttle(qmp, disk, 0);
      switch (wanted) {
        case FAILING -> {
          if (!isFailed) {
            fail(qmp, disk);
          }
        }
        case WORKING -> {
          if (isFailed) {
            heal(qmp, disk);
          }
        }
        case REPLACED -> {
          if (!isFailed) {
            fail(qmp, disk);
          }
          long bytes = size(qmp, disk);
          Files.delete(image(disk));
          Qemu.create(image(disk), bytes);
          heal(qmp, disk);
        }
      }
    } catch (IOException e) {
      throw new LabFailure("Could not change disk " + disk + " in " + node.path(), e);
    }
  }

  /**
   * One more request passes; the next waits a second for each of its bytes (QEMU,
   * docs/throttle.txt).
   */
  void hang(String named) {
    try (Qmp qmp = node.connect()) {
      throttle(qmp, serial(named), 1);
    } catch (IOException e) {
      throw new LabFailure("Could not change disk " + named + " in " + node.path(), e);
    }
  }

  /** 0 lifts the limit. */
  private static void throttle(Qmp qmp, String disk, int bytesPerSecond) {
    Map<String, Object> limits = new HashMap<>();
    limits.put("id", "/machine/peripheral/device-" + disk + "/virtio-backend");
    limits.put("bps", bytesPerSecond);
    List.of("bps_rd", "bps_wr", "iops", "iops_rd", "iops_wr").forEach(key -> limits.put(key, 0));
    qmp.execute("block_set_io_throttle", limits);
  }

  /**
   * Enlarges a working disk of a running node, keeping its data.
   *
   * @param named as in {@link #set}
   */
  void enlarge(String named, Size wanted) {
    String disk = serial(named);
    if (health(disk) == DiskHealth.FAILING) {
      throw new LabFailure(disk + " is failing: heal or replace it first.");
    }
    try (Qmp qmp = node.connect()) {
      Size now = new Size(size(qmp, disk));
      if (wanted.compareTo(now) < 0) {
        throw new LabFailure(
            "%s has %s, and %s is smaller: the data at the end of the disk would be lost."
                .formatted(disk, now, wanted));
      }
      qmp.execute("block_resize", Map.of("node-name", "disk-" + disk, "size", wanted.bytes()));
    } catch (IOException e) {
      throw new LabFailure("Could not enlarge disk " + disk + " in " + node.path(), e);
    }
  }

  private String serial(String named) {
    return disks().stream()
        .filter(
            disk ->
                disk.name().equals(named)
                    || disk.path().equals(named)
                    || disk.path().endsWith("/" + named))
        .map(LabStatus.DiskStatus::name)
        .findFirst()
        .orElseThrow(
            () ->
                new LabFailure(
                    "%s has no disk %s. It has %s."
                        .formatted(
                            node.path().getFileName(),
                            named,
                            disks().stream()
                                .map(LabStatus.DiskStatus::name)
                                .collect(Collectors.joining(", ")))));
  }

  /** Injects the recorded disk faults again after the node is powered on. */
  void restore() {
    List<String> failed =
        disks().stream()
            .filter(disk -> disk.health() == DiskHealth.FAILING)
            .map(LabStatus.DiskStatus::name)
            .toList();
    if (failed.isEmpty()) {
      return;
    }
    try (Qmp qmp = node.connect()) {
      for (String disk : failed) {
        fail(qmp, disk);
      }
    } catch (IOException e) {
      throw new LabFailure(
          "Could not inject faults into the disks " + failed + " of " + node.path(), e);
    }
  }

  private void fail(Qmp qmp, String disk) throws IOException {
    qmp.execute("blockdev-add", Devices.failing(disk, size(qmp, disk)));
    put(qmp, disk, Devices.failingName(disk));
    remove(qmp, Devices.imageName(disk));
    Files.writeString(mark(disk), "");
  }

  private void heal(Qmp qmp, String disk) throws IOException {
    qmp.execute("blockdev-add", Devices.image(disk, image(disk)));
    put(qmp, disk, Devices.imageName(disk));
    remove(qmp, Devices.failingName(disk));
    Files.delete(mark(disk));
  }

  private static void put(Qmp qmp, String disk, String below) {
    qmp.execute("blockdev-reopen", Map.of("options", List.of(Devices.top(disk, below))));
  }

  private static void remove(Qmp qmp, String block) {
    qmp.execute("blockdev-del", Map.of("node-name", block));
  }

  private static long size(Qmp qmp, String disk) {
    for (JsonNode block : qmp.execute("query-named-block-nodes", Map.of("flat", true))) {
      if (block.path("node-name").asString("").equals("disk-" + disk)) {
        return block.path("image").path("virtual-size").asLong(0);
      }
    }
    throw new LabFailure("QEMU has no disk " + disk + ". This is a bug in the lab.");
  }

  private Path image(String disk) {
    return node.path().resolve(disk + ".qcow2");
  }

  private Path mark(String disk) {
    return node.path().resolve(disk + ".failed");
  }
}
