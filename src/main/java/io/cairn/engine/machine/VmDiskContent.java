package io.cairn.engine.machine;

import io.cairn.contract.fact.BlockDevices;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.graph.name.DevicePath;
import io.cairn.shell.Reply;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The content of the device below a VM. */
sealed interface VmDiskContent {
  /** A blank device. */
  record Blank() implements VmDiskContent {}

  /** A disk with a partition table, from which a VM can boot. */
  record Whole() implements VmDiskContent {}

  /** The remains of an interrupted write of the image. */
  record Begun() implements VmDiskContent {}

  /** Something else, in words, as in {@code an ext4 file system}. */
  record Other(String what) implements VmDiskContent {}

  /** A device that could not be read, because it is not active or does not exist yet. */
  record Unknown(String why) implements VmDiskContent {}

  /** The content of the device at that path, as surveyed. */
  static VmDiskContent of(DevicePath path, NodeFacts facts) {
    return facts
        .blocks()
        .at(path)
        .map(device -> facts.read(Contents.class, Contents::of).byPath().get(device.path()))
        .orElseGet(() -> new Unknown("does not exist yet"));
  }

  /**
   * The contents of all probed devices.
   *
   * @param byPath by the device's path as lsblk(8) reports it
   */
  record Contents(Map<String, VmDiskContent> byPath) {
    public Contents {
      byPath = Map.copyOf(byPath);
    }

    static Contents of(NodeFacts facts) {
      Map<String, VmDiskContent> contents = new HashMap<>();
      String text = facts.reply(VmProbes.DISKS).map(Reply::out).orElse("");
      for (String section : text.split("(?m)^device ")) {
        List<String> lines = section.lines().toList();
        if (!lines.isEmpty()) {
          contents.put(
              facts
                  .blocks()
                  .behind(lines.getFirst())
                  .map(BlockDevices.Device::path)
                  .orElse(lines.getFirst()),
              content(lines.subList(1, lines.size())));
        }
      }
      return new Contents(contents);
    }

    private static VmDiskContent content(List<String> lines) {
      if (lines.isEmpty() || lines.getFirst().startsWith("closed")) {
        return new Unknown("cannot be read yet");
      }
      if (lines.contains("begun")) {
        return new Begun();
      }
      boolean beginsWithZeros = lines.contains("zeros");
      if (!beginsWithZeros && value(lines, "PTTYPE").isPresent()) {
        return new Whole();
      }
      return value(lines, "TYPE")
          .<VmDiskContent>map(Other::new)
          .orElseGet(
              () ->
                  beginsWithZeros
                      ? new Blank()
                      : new Other("data without a signature at its beginning"));
    }

    private static Optional<String> value(List<String> lines, String key) {
      return lines.stream()
          .filter(line -> line.startsWith(key + "="))
          .map(line -> line.substring(key.length() + 1))
          .findFirst();
    }
  }
}
