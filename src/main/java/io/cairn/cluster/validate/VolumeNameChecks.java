package io.cairn.cluster.validate;

import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.DraftStack;
import io.cairn.cluster.grammar.LayerType.ProvidedKind;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.Value;
import io.cairn.diagnostic.ProblemCode;
import io.cairn.graph.name.ArrayName;
import io.cairn.graph.name.ReservedVolumeName;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The checks that md and LVM accept the names of arrays, groups and volumes. */
final class VolumeNameChecks {
  /**
   * The name prefixes that LVM reserves (lib/misc/lvm-string.c; lvm(8) lists only the bare words).
   */
  private static final List<String> PREFIXES = List.of("snapshot", "pvmove");

  /**
   * A group's volumes are found at /dev/GROUP/VOLUME, so no group can have the name of something in
   * /dev (lvm(8)). These entries exist on every Debian system, or once it has such a device.
   */
  private static final Set<String> IN_DEV =
      Set.of(
          "block",
          "bsg",
          "bus",
          "char",
          "console",
          "core",
          "cpu",
          "cuse",
          "disk",
          "dri",
          "drbd",
          "fd",
          "full",
          "fuse",
          "hpet",
          "hugepages",
          "initctl",
          "input",
          "kmsg",
          "kvm",
          "log",
          "mapper",
          "md",
          "mem",
          "mqueue",
          "net",
          "null",
          "nvram",
          "port",
          "ppp",
          "psaux",
          "ptmx",
          "pts",
          "random",
          "rfkill",
          "rtc",
          "shm",
          "snapshot",
          "snd",
          "stderr",
          "stdin",
          "stdout",
          "tty",
          "uhid",
          "uinput",
          "urandom",
          "usb",
          "userio",
          "vfio",
          "vga_arbiter",
          "vhci",
          "vhost-net",
          "vhost-vsock",
          "watchdog",
          "zero");

  private static final Pattern DEVICE =
      Pattern.compile(
          "(?:[shv]d[a-z]+|xvd[a-z]+|nvme|sr|sg|tty|ttyS|loop|ram|dm-|md|drbd|nbd|vcs[au]?|hidraw|"
              + "watchdog|rtc|ptp|pps|i2c-|mmcblk|zram)[0-9]*(?:[np][0-9]+)*");

  /**
   * The name in an array's superblock has 32 bytes, including the node's name and a colon. If both
   * do not fit, mdadm omits the node (super1.c), and then treats the array as foreign.
   */
  private static final int LONGEST_MD = 31;

  /** A device mapper name has 127 characters (dm-ioctl.h, DM_NAME_LEN). */
  private static final int LONGEST_DM = 127;

  /** Space for the suffixes that LVM appends to a volume's name, such as _wcorig-real. */
  private static final int DM_SUFFIX = 16;

  private final Draft draft;
  private final DraftStack stack;
  private final Problems problems;

  VolumeNameChecks(Draft draft, DraftStack stack, Problems problems) {
    this.draft = draft;
    this.stack = stack;
    this.problems = problems;
  }

  void run() {
    draft
        .layers()
        .forEach(
            (name, layer) -> {
              switch (Draft.type(layer).offers()) {
                case ARRAY -> {
                  if (!Draft.isExisting(layer)) {
                    array(name, layer);
                  }
                }
                case GROUP -> group(name, layer);
                case VOLUME, POOL, THIN -> volume(name, layer);
                case DISK,
                    ENCRYPTED,
                    PARTITION,
                    REPLICA,
                    FILE_SYSTEM,
                    SHARED,
                    NOTHING,
                    MACHINE,
                    ADDRESS,
                    TIMER,
                    SERVICE -> {}
              }
            });
  }

  private void array(String layerName, Value.Fields layer) {
    String name = ArrayName.of(layerName);
    if (!name.equals(layerName) && draft.layers().containsKey(name)) {
      reserved(
          layer,
          "an array '%s' beside a layer '%s'".formatted(layerName, name),
          "another name",
          "This array is /dev/md/%s, because mdadm would read '%s' as an array number."
              .formatted(name, layerName));
    }
    stack.nodesOf(layerName).orElse(List.of()).stream()
        .filter(node -> node.length() + 1 + name.length() > LONGEST_MD)
        .findFirst()
        .ifPresent(
            node ->
                reserved(
                    layer,
                    "'" + node + ":" + name + "' in the array's superblock",
                    "a name of at most " + Math.max(0, LONGEST_MD - 1 - node.length()),
                    "The name field holds 31 characters; without the node's name, mdadm treats the array as foreign."));
  }

  private void group(String name, Value.Fields layer) {
    if (IN_DEV.contains(name) || DEVICE.matcher(name).matches()) {
      reserved(
          layer,
          "a volume group '" + name + "'",
          "another name",
          "LVM keeps a group's volumes at /dev/" + name + "/, and that name is taken (lvm(8)).");
    }
  }

  private void volume(String name, Value.Fields layer) {
    PREFIXES.stream()
        .filter(name::startsWith)
        .findFirst()
        .ifPresent(
            prefix ->
                reserved(
                    layer,
                    "a volume '" + name + "'",
                    "a name that does not begin with '" + prefix + "'",
                    "LVM reserves such names (lvm(8), VALID NAMES)."));
    ReservedVolumeName.partOf(name)
        .ifPresent(
            part ->
                reserved(
                    layer,
                    "a volume '" + name + "'",
                    "a name without '" + part + "' in it",
                    "LVM reserves such names for its hidden volumes (lvm(8), VALID NAMES)."));
    shorter(name)
        .ifPresent(
            other ->
                reserved(
                    layer,
                    "a volume '" + name + "' in one group with '" + other + "'",
                    "a name that does not begin with '" + other + ".'",
                    "The snapshots of %s are named %s.NAME, so the name would be ambiguous."
                        .formatted(other, other)));
    groupOf(name)
        .filter(group -> escaped(group) + 1 + escaped(name) + suffix(name) > LONGEST_DM)
        .ifPresent(
            group ->
                reserved(
                    layer,
                    "'" + group + "/" + name + "', in which every hyphen counts twice",
                    "names of at most " + (LONGEST_DM - suffix(name) - 1) + " together",
                    "A device-mapper name has 127 characters for both names and LVM's suffixes."));
  }

  /** Another volume of the group whose snapshots could have this volume's name. */
  private Optional<String> shorter(String name) {
    return IntStream.range(1, name.length())
        .filter(end -> name.charAt(end) == '.')
        .mapToObj(end -> name.substring(0, end))
        .filter(draft.layers()::containsKey)
        .filter(other -> groupOf(name).isPresent() && groupOf(other).equals(groupOf(name)))
        .findFirst();
  }

  private long suffix(String volume) {
    return Math.max(DM_SUFFIX, escaped(SnapshotChecks.longestName(volume, draft, stack)));
  }

  private Optional<String> groupOf(String volume) {
    return DraftStack.lower(draft, volume).stream()
        .filter(_ -> !stack.circular().contains(volume))
        .findFirst()
        .flatMap(
            lower ->
                Draft.type(draft.layer(lower)).offers() == ProvidedKind.GROUP
                    ? Optional.of(lower)
                    : Draft.type(draft.layer(lower)).offers() == ProvidedKind.POOL
                        ? groupOf(lower)
                        : Optional.empty());
  }

  /** The name's length in the device mapper, which doubles hyphens (lvm(8)). */
  private static long escaped(String name) {
    return name.length() + name.chars().filter(c -> c == '-').count();
  }

  private void reserved(Value.Fields layer, String seen, String wanted, String why) {
    problems.add(problems.at(ProblemCode.RESERVED_NAME, layer.at()).saw(seen, wanted).because(why));
  }
}
