package io.cairn.contract;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.Guest;
import io.cairn.graph.Layer;
import io.cairn.graph.Priorities;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.VmType;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.policy.MemoryPolicy;
import io.cairn.graph.unit.Size;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The declared memory of a node's containers and VMs, against what the node has. It counts in whole
 * MiB, like admit.sh, whose verdict it predicts. A node whose memory is unknown has no shortage.
 */
public record MemoryBudget(NodeName node, Context context) {
  /** Whether even all guests at once would fit, so that no placement needs a look. */
  public boolean isAmple() {
    return shortage(guests()).isEmpty();
  }

  /** The shortage with each resource where it is now. */
  public Optional<MemoryShortage> now() {
    return shortage(wanted(List.of()));
  }

  /** The shortage once these resources are active here too; empty if they bring no guest. */
  public Optional<MemoryShortage> with(List<Drbd> resources) {
    List<Drbd> arriving =
        resources.stream().flatMap(each -> cluster().groupOf(each).members().stream()).toList();
    List<Guest> wanted = wanted(arriving);
    return wanted.stream().anyMatch(guest -> isOver(guest, arriving))
        ? shortage(wanted)
        : Optional.empty();
  }

  /** The shortage once this node has taken over all that it can from that one. */
  public Optional<MemoryShortage> without(NodeName lost) {
    return with(
        cluster().bottomUpOn(node).stream()
            .filter(Drbd.class::isInstance)
            .map(Drbd.class::cast)
            .filter(each -> !each.isShared() && context.activeOn(each).contains(lost))
            .toList());
  }

  /** The shortage among the guests that run already. */
  public Optional<MemoryShortage> ofRunning() {
    return shortage(wanted(List.of()).stream().filter(guest -> isUp(guest, node)).toList());
  }

  /** The shortage for which the layer would not start, even if it were no longer stopped. */
  public Optional<MemoryShortage> startObstacle(Layer layer) {
    return shortage(
            guests().stream().filter(guest -> guest.equals(layer) || isUp(guest, node)).toList())
        .filter(found -> !found.off().isEmpty());
  }

  /** Whether the node refuses to start the layer, or one below it, once its resource is here. */
  public boolean keepsOff(Layer layer) {
    if (!new Priorities(cluster()).areDeclared()) {
      return false;
    }
    return cluster()
        .mobility(layer)
        .resource()
        .map(resource -> with(List.of(resource)))
        .orElseGet(this::now)
        .filter(found -> found.off().stream().anyMatch(cluster().downFrom(layer)::contains))
        .isPresent();
  }

  /** The shortage for which a move of these resources would leave a running guest off. */
  public Optional<MemoryShortage> moveObstacle(List<Drbd> resources) {
    return with(resources).filter(found -> found.off().stream().anyMatch(this::runsElsewhere));
  }

  private boolean runsElsewhere(Guest guest) {
    List<NodeName> active = context.activeOn(guest);
    return !active.contains(node) && active.stream().anyMatch(other -> isUp(guest, other));
  }

  /** The memory that these guests declare, each rounded up. */
  public static long mebibytes(List<Guest> guests) {
    return guests.stream()
        .flatMap(guest -> guest.declaredMemory().stream())
        .mapToLong(size -> Math.ceilDiv(size.bytes(), 1L << 20))
        .sum();
  }

  /** Whether the node's memory is not that of its kernel. */
  public static boolean hasXen(NodeName node, Cluster cluster) {
    return cluster.bottomUpOn(node).stream()
        .anyMatch(layer -> layer instanceof VirtualMachine vm && vm.by() == VmType.XEN);
  }

  private List<Guest> wanted(List<Drbd> arriving) {
    return guests().stream()
        .filter(guest -> isOver(guest, arriving) || context.activeOn(guest).contains(node))
        .filter(guest -> context.mayStart(guest, node) || isUp(guest, node))
        .filter(guest -> context.yieldsTo(guest, node).isEmpty())
        .filter(guest -> cluster().yieldsTo(guest).filter(arriving::contains).isEmpty())
        .toList();
  }

  private Optional<MemoryShortage> shortage(List<Guest> guests) {
    return context
        .facts(node)
        .flatMap(this::available)
        .filter(available -> mebibytes(guests) > available)
        .map(
            available ->
                new MemoryShortage(
                    node, guests, Size.mebibytes(available), off(guests, available)));
  }

  private List<Guest> off(List<Guest> guests, long available) {
    if (!new Priorities(cluster()).areDeclared()) {
      return List.of();
    }
    List<Guest> running = guests.stream().filter(guest -> isUp(guest, node)).toList();
    long left = available - mebibytes(running);
    List<Guest> off = new ArrayList<>();
    for (Guest guest : guests.stream().filter(each -> !running.contains(each)).toList()) {
      long needed = mebibytes(List.of(guest));
      if (needed > left) {
        off.add(guest);
      } else {
        left -= needed;
      }
    }
    return off;
  }

  private Optional<Long> available(NodeFacts facts) {
    long own = facts.system().memoryBytes() >> 20;
    if (!hasXen(node, cluster())) {
      long overcommit = cluster().policy().memory().overcommit().bytes() >> 20;
      return own == 0
          ? Optional.empty()
          : Optional.of(Math.max(0, own - reserve(own) + overcommit));
    }
    return guests().stream()
        .flatMap(guest -> engine(guest).flatMap(it -> it.xenMemory(guest, facts)).stream())
        .findFirst()
        .map(
            xen -> {
              long total = xen.total().bytes() >> 20;
              return Math.max(0, total - Math.max(reserve(total), xen.isDom0Fixed() ? own : 0));
            });
  }

  private long reserve(long total) {
    return cluster()
        .policy()
        .memory()
        .reserve()
        .map(size -> size.bytes() >> 20)
        .orElse(Math.min(total / 10, MemoryPolicy.LARGEST_RESERVE.bytes() >> 20));
  }

  private record Guests(List<Guest> all) {}

  private List<Guest> guests() {
    return cluster()
        .derived()
        .of(Guests.class, node, () -> new Guests(new Priorities(cluster()).guestsOn(node)))
        .all();
  }

  private boolean isOver(Guest guest, List<Drbd> resources) {
    return cluster().mobility(guest).resource().filter(resources::contains).isPresent();
  }

  private boolean isUp(Guest guest, NodeName where) {
    return engine(guest).filter(it -> it.isUp(guest, where, context)).isPresent();
  }

  private Optional<GuestEngine> engine(Guest guest) {
    return context.engines().of(guest, GuestEngine.class);
  }

  private Cluster cluster() {
    return context.cluster();
  }
}
