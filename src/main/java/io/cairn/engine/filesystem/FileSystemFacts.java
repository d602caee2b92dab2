package io.cairn.engine.filesystem;

import io.cairn.contract.fact.BlockDevices;
import io.cairn.contract.fact.Mounts;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.LayerName;
import io.cairn.shell.Reply;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The surveyed file system facts of one node.
 *
 * @param contents the signature of each block device, by kernel path
 */
record FileSystemFacts(NodeFacts node, Map<String, DeviceSignature> contents) {
  private static final Pattern OF_THE_UNIT =
      Pattern.compile("(?:enabled|result|size|least|inodes|shutdown|errors|state)(?: .*)?");
  private static final Predicate<String> NUMBER = Pattern.compile("\\d{1,18}").asMatchPredicate();
  private static final Pattern ERROR_COUNT = Pattern.compile("\\[[^]]*\\]\\.(\\w+)\\s+(\\d+)");

  // as in "closed /run/cairn.HIOm3E/s: 256: cannot open ...": the shell names its script and line
  private static final Pattern SHELL_PLACE = Pattern.compile("^closed (\\S+: (line )?\\d+: )?");

  FileSystemFacts {
    contents = Map.copyOf(contents);
  }

  static FileSystemFacts of(NodeFacts node) {
    return node.read(FileSystemFacts.class, FileSystemFacts::reading);
  }

  private static FileSystemFacts reading(NodeFacts node) {
    Map<String, DeviceSignature> contents = new HashMap<>();
    node.reply(FileSystemProbes.CONTENTS)
        .map(reply -> contents(reply.out()))
        .orElse(Map.of())
        .forEach((path, content) -> contents.put(kernelPath(node, path), content));
    return new FileSystemFacts(node, contents);
  }

  private static String kernelPath(NodeFacts node, String path) {
    return node.blocks().at(new DevicePath(path)).map(BlockDevices.Device::path).orElse(path);
  }

  /** Parses the reply to {@link FileSystemProbes#CONTENTS}. */
  static Map<String, DeviceSignature> contents(String text) {
    Map<String, DeviceSignature> contents = new HashMap<>();
    for (String section : text.split("(?m)^device ")) {
      List<String> lines = section.lines().toList();
      if (!lines.isEmpty() && !lines.getFirst().isBlank()) {
        contents.put(lines.getFirst(), content(lines.subList(1, lines.size())));
      }
    }
    return contents;
  }

  private static DeviceSignature content(List<String> lines) {
    if (lines.isEmpty()) {
      return new DeviceSignature.Unknown("the output is truncated");
    }
    String last = lines.getLast();
    if (last.startsWith("closed ")) {
      return new DeviceSignature.Unknown(SHELL_PLACE.matcher(last).replaceFirst(""));
    }
    return switch (last) {
      case "exit 0" -> holds(lines);
      case "exit 2" ->
          lines.size() == 1
              ? new DeviceSignature.Blank()
              : new DeviceSignature.Unknown(String.join("; ", lines.subList(0, lines.size() - 1)));
      case "exit 8" -> new DeviceSignature.Ambiguous();
      default -> new DeviceSignature.Unknown(String.join("; ", lines));
    };
  }

  private static DeviceSignature holds(List<String> lines) {
    Map<String, String> values =
        lines.stream()
            .map(line -> line.split("=", 2))
            .filter(pair -> pair.length == 2)
            .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1], (a, _) -> a));
    String type = values.getOrDefault("TYPE", values.getOrDefault("PTTYPE", ""));
    if (type.isEmpty()) {
      return new DeviceSignature.Unknown("blkid reported no type: " + String.join("; ", lines));
    }
    DeviceSignature.Holds holds =
        new DeviceSignature.Holds(
            type,
            Optional.ofNullable(values.get("LABEL"))
                // mkfs.gfs2(8), -t CLUSTER:NAME
                .map(label -> type.equals("gfs2") ? label.replaceFirst(".*:", "") : label),
            Optional.ofNullable(values.get("UUID")));
    return values.containsKey(UnfinishedXfs.WORD) ? new DeviceSignature.Unfinished(holds) : holds;
  }

  /** The signature of the device at that path; empty if the node has no such device. */
  Optional<DeviceSignature> content(DevicePath path) {
    return node.blocks()
        .at(path)
        .map(BlockDevices.Device::path)
        .map(
            kernelPath ->
                contents.getOrDefault(kernelPath, new DeviceSignature.Unknown("not probed")));
  }

  /**
   * The source device of a mount. Btrfs reports the path by which it was mounted, which may be a
   * link to the device.
   */
  Optional<BlockDevices.Device> source(Mounts.Mount mount) {
    return node.blocks().behind(mount.source());
  }

  /** The state of the layer's mount point. */
  MountPoint point(LayerName layer) {
    Optional<Reply> reply = node.reply(FileSystemProbes.point(layer));
    if (reply.isEmpty()) {
      return new MountPoint.Unknown("not probed");
    }
    List<String> lines =
        reply.get().out().lines().filter(line -> !OF_THE_UNIT.matcher(line).matches()).toList();
    if (lines.isEmpty()) {
      return new MountPoint.Unknown(reply.get().err().strip());
    }
    return switch (lines.getFirst().split(" ")[0]) {
      case "mounted" -> new MountPoint.Mounted();
      case "absent" -> new MountPoint.Absent();
      case "directory" -> directory(lines);
      default -> new MountPoint.Unknown("not a directory");
    };
  }

  private static MountPoint directory(List<String> lines) {
    List<String> entries = new ArrayList<>();
    for (String line : lines.subList(1, lines.size())) {
      entries.add(line.replaceFirst("^entry ", ""));
    }
    String flags = lines.getFirst().substring("directory".length());
    return new MountPoint.Directory(
        flags.contains("i") ? MountPoint.Protection.IMMUTABLE : MountPoint.Protection.WRITABLE,
        entries);
  }

  /**
   * The value of the line {@code word value} in the mount point probe's reply; empty if there is no
   * such line.
   */
  String unit(LayerName layer, String word) {
    return node.reply(FileSystemProbes.point(layer)).stream()
        .flatMap(reply -> reply.out().lines())
        .filter(line -> line.startsWith(word + " "))
        .map(line -> line.substring(word.length() + 1))
        .findFirst()
        .orElse("");
  }

  /**
   * The free and total inodes, a fixed number with ext4. Empty if there is no limit, as with Btrfs,
   * or if the node was not asked.
   */
  Optional<Inodes> inodes(LayerName layer) {
    return Optional.of(unit(layer, "inodes").split(" "))
        .filter(numbers -> numbers.length == 2 && Arrays.stream(numbers).allMatch(NUMBER))
        .map(numbers -> new Inodes(Long.parseLong(numbers[0]), Long.parseLong(numbers[1])))
        .filter(inodes -> inodes.total() > 0);
  }

  /** Inode counts, as statfs(2) reports them. */
  record Inodes(long free, long total) {
    /** 0 to 100, rounded down. */
    int percentUsed() {
      return (int) ((total - free) * 100.0 / total);
    }
  }

  /** Btrfs's own error counters that are not zero, as in {@code corruption_errs 3}. */
  List<String> errors(LayerName layer) {
    List<String> errors = new ArrayList<>();
    node.reply(FileSystemProbes.errors(layer))
        .filter(Reply::ok)
        .ifPresent(
            reply -> {
              Matcher matcher = ERROR_COUNT.matcher(reply.out());
              while (matcher.find()) {
                if (!matcher.group(2).matches("0+")) {
                  errors.add(matcher.group(1) + " " + matcher.group(2));
                }
              }
            });
    return List.copyOf(errors);
  }

  /** The last change of the data in this node's replica, to the second; empty if unknown. */
  Optional<Instant> lastWrite(LayerName layer) {
    return node.reply(FileSystemProbes.written(layer))
        .map(reply -> reply.out().strip())
        .filter(text -> text.matches("[1-9]\\d{0,11}"))
        .map(text -> Instant.ofEpochSecond(Long.parseLong(text)));
  }
}
