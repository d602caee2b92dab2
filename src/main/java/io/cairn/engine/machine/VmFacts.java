package io.cairn.engine.machine;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.readiness.ReadyState;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.unit.Size;
import io.cairn.shell.Reply;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The state of one VM that one node reported.
 *
 * @param unitState systemd's ActiveState of its unit; empty if unknown
 * @param result how the unit last ended
 * @param id the UUID of the VM of that name on the node; empty if none is defined
 * @param size the disk size that the VM sees; empty if not recorded
 * @param furtherSizes likewise for the further disks, by {@link FurtherDisk#target}
 * @param serials the serial numbers of the attached disks; probed only if further disks are
 *     declared
 * @param hasProcessor whether KVM or Xen is available
 * @param cpu a checksum of the CPU model and its features; probed only for KVM
 * @param lacksHvm whether Xen has neither VT-x nor AMD-V there
 * @param hasLocalImage whether a local file is used instead of the download; probed only for Xen
 * @param unbooted for how long it has run without writing to its disk or sending a packet; empty
 *     once it has done either
 * @param state in a word, as in {@code running} or {@code paused}; empty if the VM is off
 */
record VmFacts(
    String unitState,
    String result,
    boolean isEnabled,
    Optional<String> id,
    boolean startsByItself,
    boolean hasSeed,
    boolean staysFrozen,
    boolean hasProcessor,
    Optional<String> cpu,
    boolean lacksHvm,
    boolean hasLocalImage,
    Optional<Duration> unbooted,
    Optional<Size> size,
    Map<String, Size> furtherSizes,
    List<String> serials,
    Optional<String> state,
    ReadyState ready) {
  /** The default time that a start waits for {@code ready}. */
  static final Duration BOOT_TIMEOUT = Duration.ofMinutes(5);

  static VmFacts of(VirtualMachine layer, NodeFacts facts) {
    List<String> lines =
        facts.reply(VmProbes.machine(layer)).map(Reply::out).orElse("").lines().toList();
    return new VmFacts(
        first(lines, "unit").orElse(""),
        first(lines, "result").orElse(""),
        first(lines, "enabled").filter("enabled"::equals).isPresent(),
        first(lines, "defined"),
        first(lines, "autostart").isPresent(),
        first(lines, "seed").isPresent(),
        first(lines, "frozen").isPresent(),
        first(lines, "processor").isPresent(),
        first(lines, "cpu"),
        lines.contains("hvm no"),
        lines.contains("image local"),
        number(lines, "unbooted").map(Duration::ofSeconds),
        number(lines, "size").map(Size::new),
        furtherSizes(lines),
        all(lines, "serial").toList(),
        first(lines, "state"),
        ReadyState.parse(lines));
  }

  private static Map<String, Size> furtherSizes(List<String> lines) {
    return lines.stream()
        .filter(line -> line.matches("size-[sv]d[c-z] \\d{1,18}"))
        .map(line -> line.split("[- ]"))
        .collect(
            Collectors.toUnmodifiableMap(
                words -> words[1], words -> new Size(Long.parseLong(words[2]))));
  }

  private static Optional<Long> number(List<String> lines, String word) {
    return first(lines, word).filter(value -> value.matches("\\d{1,18}")).map(Long::valueOf);
  }

  private static Optional<String> first(List<String> lines, String word) {
    return all(lines, word).findFirst();
  }

  private static Stream<String> all(List<String> lines, String word) {
    return lines.stream()
        .filter(line -> line.startsWith(word + " "))
        .map(line -> line.substring(word.length() + 1))
        .filter(value -> !value.isEmpty());
  }

  /** Whether the domain is active, in whatever state. */
  boolean isUp() {
    return state.isPresent();
  }

  boolean hasFailedToBoot() {
    return isRunning() && unbooted.filter(time -> time.compareTo(BOOT_TIMEOUT) >= 0).isPresent();
  }

  boolean isRunning() {
    return state.filter("running"::equals).isPresent();
  }
}
