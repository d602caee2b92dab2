package io.cairn.engine.drbd.plan;

import io.cairn.contract.BlockConsumer;
import io.cairn.contract.Context;
import io.cairn.contract.DrbdRole;
import io.cairn.engine.drbd.state.GenerationIds;
import io.cairn.engine.drbd.state.KernelLog;
import io.cairn.engine.drbd.state.ProcDrbd;
import io.cairn.graph.Layer;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Size;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A split brain: both replicas were modified independently, and a resync either way loses data. It
 * holds the facts of each side for the operator's decision.
 *
 * @param past whether the replicas are related; if not, one disk belongs to another resource or was
 *     away for too long
 * @param sides one for each node, in file order
 */
public record SplitBrain(LayerName resource, Past past, List<Side> sides) {
  public SplitBrain {
    sides = List.copyOf(sides);
  }

  /** The relation between the histories of the replicas. */
  public enum Past {
    /** The changes since the split are known, and only they are resynced. */
    COMMON,
    /** The replicas share none of the three former generations that DRBD keeps. */
    NONE
  }

  /**
   * One replica.
   *
   * @param role the current role; empty if the resource is down
   * @param generation the current data generation; differs between the sides
   * @param changed the amount written here since the split, in DRBD's 4 KiB blocks; empty if the
   *     resource is down
   * @param roles the role changes here, oldest first, as {@code 2026-11-20T14:05:03Z primary}, by
   *     the node's clock
   * @param partedAt when the kernel lost the peer; empty if the log does not say
   * @param detectedAt when the kernel detected the split brain; empty if the log does not say
   * @param lastWrite the last change of the upper layer in this replica; empty if no layer records
   *     it
   */
  public record Side(
      NodeName node,
      Optional<DrbdRole> role,
      String generation,
      Optional<Size> changed,
      List<String> roles,
      Optional<String> partedAt,
      Optional<String> detectedAt,
      Optional<Instant> lastWrite) {
    public Side {
      roles = List.copyOf(roles);
    }

    public boolean isPrimary() {
      return role.equals(Optional.of(DrbdRole.PRIMARY));
    }

    /** The role for messages. */
    public String roleText() {
      return role.map(DrbdRole::toString).orElse("down");
    }

    /** The node's last promotion or demotion, with its time. */
    public Optional<String> lastRoleChange() {
      return roles.isEmpty() ? Optional.empty() : Optional.of(roles.getLast());
    }
  }

  /** The side of that node. */
  public Optional<Side> on(NodeName node) {
    return sides.stream().filter(side -> side.node().equals(node)).findFirst();
  }

  /** Detects a split brain; empty if a resync loses nothing, or if one replica is unknown. */
  public static Optional<SplitBrain> of(ResourceView view, Context context) {
    if (!view.isWhole() || view.seen().stream().anyMatch(ResourceView.OnNode::isConnected)) {
      return Optional.empty();
    }
    Optional<GenerationIds> first = view.seen().getFirst().ids();
    Optional<GenerationIds> second = view.seen().getLast().ids();
    if (first.isEmpty() || second.isEmpty() || !first.get().hasDivergedFrom(second.get())) {
      return Optional.empty();
    }
    return Optional.of(
        new SplitBrain(
            view.name(),
            first.get().sharesPastWith(second.get()) ? Past.COMMON : Past.NONE,
            view.seen().stream().map(on -> side(view, on, context)).toList()));
  }

  private static Side side(ResourceView view, ResourceView.OnNode on, Context context) {
    return new Side(
        on.node(),
        on.minor().map(minor -> minor.role().local()),
        on.ids().map(GenerationIds::currentText).orElse(""),
        on.minor().flatMap(ProcDrbd.Minor::outOfSync),
        on.known().roles(),
        lastTime(on.facts().log(view.name().text()), KernelLog.LOSS),
        lastTime(on.facts().log("drbd" + view.slot().minor()), "Split-Brain detected"),
        lastWrite(view.declared(), on.node(), context));
  }

  private static Optional<Instant> lastWrite(Layer resource, NodeName node, Context context) {
    return context.cluster().upFrom(resource).stream()
        .flatMap(
            layer ->
                context
                    .engines()
                    .of(layer, BlockConsumer.class)
                    .flatMap(engine -> engine.lastWrite(layer, node, context))
                    .stream())
        .max(Comparator.naturalOrder());
  }

  private static Optional<String> lastTime(List<String> log, String about) {
    Pattern pattern = Pattern.compile(about);
    return log.stream()
        .filter(line -> pattern.matcher(line).find())
        .map(line -> line.split(" ", 2)[0])
        .reduce((_, later) -> later);
  }
}
