package io.cairn.engine.lxc;

import io.cairn.contract.Context;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.readiness.ReadyState;
import io.cairn.contract.step.RootDirectory;
import io.cairn.graph.Lxc;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Size;
import io.cairn.shell.Reply;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The facts that one node reported about one container.
 *
 * @param root the state of its root file system; only the node that has the file system mounted can
 *     report it
 * @param isOpen whether every user of the node can enter its directory
 * @param writable the mount point and the directory of all containers, unless only root can write
 *     there
 * @param link the target of its link in /var/lib/lxc; empty if there is none
 * @param unitState systemd's ActiveState of its unit; empty if unknown
 * @param unitResult how the unit last ended
 * @param enabled systemd's UnitFileState: whether the unit starts at boot
 * @param state LXC's state, as in RUNNING; empty if LXC knows no such container
 * @param ready the result of its {@code ready} check
 */
record ContainerFacts(
    Root root,
    boolean isOpen,
    List<String> writable,
    Optional<String> link,
    String unitState,
    String unitResult,
    String enabled,
    Optional<String> state,
    List<String> addresses,
    Optional<Size> memory,
    ReadyState ready) {
  ContainerFacts {
    writable = List.copyOf(writable);
    addresses = List.copyOf(addresses);
  }

  /** The state of a container's root file system. */
  enum Root {
    /** The file system is not mounted on the node, or the node did not report it. */
    UNKNOWN,
    /** The container does not exist. */
    ABSENT,
    /** The root file system is complete. */
    WHOLE,
    /** A restore was interrupted before the restored root file system was moved into place. */
    RESTORED,
    /** The root file system is complete; the one that a restore replaced is not deleted yet. */
    TO_CLEAR,
    /** The container's directory has no root file system. */
    LOST
  }

  static ContainerFacts of(Lxc layer, NodeName node, Context context, NodeFacts facts) {
    Optional<Reply> reply = facts.reply(LxcProbes.container(layer.name()));
    List<String> lines = reply.map(r -> r.out().lines().toList()).orElse(List.of());
    boolean mounted = ContainerPaths.of(layer, context.cluster()).isMounted(facts, node, context);
    return new ContainerFacts(
        mounted && reply.isPresent() ? root(Set.copyOf(values(lines, "has"))) : Root.UNKNOWN,
        first(lines, "open").isPresent(),
        mounted ? values(lines, RootDirectory.WRITABLE) : List.of(),
        first(lines, "link"),
        first(lines, "unit").orElse(""),
        first(lines, "result").orElse(""),
        first(lines, "enabled").orElse(""),
        first(lines, "state"),
        values(lines, "ip"),
        first(lines, "memory")
            .filter(m -> m.matches("\\d{1,18}"))
            .map(Long::valueOf)
            .map(Size::new),
        ReadyState.parse(lines));
  }

  private static Root root(Set<String> has) {
    if (!has.contains("home")) {
      return Root.ABSENT;
    }
    if (has.contains("rootfs")) {
      return has.contains("replaced") || has.contains("restored") ? Root.TO_CLEAR : Root.WHOLE;
    }
    return has.contains("restored") ? Root.RESTORED : Root.LOST;
  }

  private static Optional<String> first(List<String> lines, String word) {
    return values(lines, word).stream().filter(value -> !value.isEmpty()).findFirst();
  }

  private static List<String> values(List<String> lines, String word) {
    return lines.stream()
        .filter(line -> line.startsWith(word + " "))
        .map(line -> line.substring(word.length() + 1))
        .collect(Collectors.toUnmodifiableList());
  }

  /** Whether the container's processes exist, frozen or not. */
  boolean isUp() {
    return state.filter(s -> !s.equals("STOPPED")).isPresent();
  }

  boolean isRunning() {
    return state.filter("RUNNING"::equals).isPresent();
  }

  /** Whether its entry in /var/lib/lxc exists, but is not a link. */
  boolean isNameTaken() {
    return link.filter("something else"::equals).isPresent();
  }
}
