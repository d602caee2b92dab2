package io.cairn.drill;

import static io.cairn.drill.Event.Kind.CUT;
import static io.cairn.drill.Event.Kind.CUT_REPLICATION;
import static io.cairn.drill.Event.Kind.FAILOVER;
import static io.cairn.drill.Event.Kind.KILL_COROSYNC;
import static io.cairn.drill.Event.Kind.MAINTAIN;
import static io.cairn.drill.Event.Kind.MAINTAIN_DONE;
import static io.cairn.drill.Event.Kind.MOVE;
import static io.cairn.drill.Event.Kind.POWER_OFF;
import static io.cairn.drill.Event.Kind.POWER_ON;
import static io.cairn.drill.Event.Kind.REBOOT;
import static io.cairn.drill.Event.Kind.RECONNECT;
import static io.cairn.drill.Event.Kind.RECONNECT_REPLICATION;
import static io.cairn.drill.Event.Kind.RESET;

import io.cairn.graph.NodeName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;

/** Outages, repairs and commands that are drawn from a seed, and leave everything repaired. */
public record Sequence(long seed, List<Event> events) {
  public Sequence {
    events = List.copyOf(events);
  }

  /** The machines, by their parts when the sequence begins. */
  public record Machines(NodeName active, NodeName standby, Optional<NodeName> witness) {}

  /**
   * The same seed gives the same events.
   *
   * @param random draws a number below its argument, from that seed
   */
  public static Sequence draw(long seed, IntUnaryOperator random, Machines machines) {
    List<Event> events = new ArrayList<>(opening(seed, machines));
    int length = 2 + random.applyAsInt(3);
    while (events.size() < length) {
      List<Event> possible = possible(repairs(events), machines);
      Event next = possible.get(random.applyAsInt(possible.size()));
      events.add(random.applyAsInt(3) == 0 ? next.followedAfter(random.applyAsInt(40)) : next);
    }
    List<Event> repairs = repairs(events);
    // all at once, except that a command needs its nodes
    for (int i = 0; i < repairs.size(); i++) {
      boolean waits = i + 1 == repairs.size() || repairs.get(i + 1).kind() == MAINTAIN_DONE;
      events.add(waits ? repairs.get(i) : repairs.get(i).followedAfter(0));
    }
    return new Sequence(seed, events);
  }

  /** Two sequences that must not be left to chance. */
  private static List<Event> opening(long seed, Machines machines) {
    NodeName active = machines.active();
    NodeName standby = machines.standby();
    return switch (Math.floorMod(seed, 15)) {
      // the stale replica comes back alone
      case 1 ->
          List.of(
              Event.of(POWER_OFF, standby),
              Event.of(POWER_OFF, active).followedAfter(0),
              Event.of(POWER_ON, standby));
      // both lose power, and one comes back
      case 2 ->
          List.of(
              Event.of(POWER_OFF, standby).followedAfter(0),
              Event.of(POWER_OFF, active).followedAfter(0),
              Event.of(POWER_ON, active),
              Event.of(FAILOVER, active));
      default -> List.of();
    };
  }

  /** The events that undo what these have left broken. */
  static List<Event> repairs(List<Event> events) {
    List<Event> open = new ArrayList<>();
    for (Event event : events) {
      open.remove(Event.between(event.kind(), event.node(), event.other()));
      repair(event.kind())
          .ifPresent(kind -> open.add(Event.between(kind, event.node(), event.other())));
    }
    open.sort(Comparator.comparing(Event::kind));
    return open;
  }

  private static Optional<Event.Kind> repair(Event.Kind outage) {
    return switch (outage) {
      case POWER_OFF -> Optional.of(POWER_ON);
      case CUT -> Optional.of(RECONNECT);
      case CUT_REPLICATION -> Optional.of(RECONNECT_REPLICATION);
      case MAINTAIN -> Optional.of(MAINTAIN_DONE);
      case POWER_ON, RECONNECT, RECONNECT_REPLICATION, MAINTAIN_DONE -> Optional.empty();
      case RESET, REBOOT, KILL_COROSYNC, MOVE, FAILOVER -> Optional.empty();
    };
  }

  private static List<Event> possible(List<Event> repairs, Machines machines) {
    List<NodeName> running =
        Stream.of(machines.active(), machines.standby())
            .filter(node -> !repairs.contains(Event.of(POWER_ON, node)))
            .toList();
    List<Event> all = new ArrayList<>();
    // 'maintain --done' is refused while a node is away: it comes last
    repairs.stream().filter(each -> each.kind() != MAINTAIN_DONE).forEach(all::add);
    for (NodeName node : running) {
      Stream.of(POWER_OFF, RESET, REBOOT, KILL_COROSYNC).forEach(k -> all.add(Event.of(k, node)));
      machines.witness().ifPresent(witness -> all.add(Event.between(CUT, node, witness)));
      if (running.size() == 1) {
        all.add(Event.of(FAILOVER, node));
      } else if (repairs.stream().noneMatch(each -> each.kind() == MAINTAIN_DONE)) {
        all.addAll(List.of(Event.of(MOVE, node), Event.of(MAINTAIN, node)));
      }
    }
    machines.witness().ifPresent(witness -> all.add(Event.of(POWER_OFF, witness)));
    if (running.size() == 2) {
      Stream.of(CUT, CUT, CUT_REPLICATION, CUT_REPLICATION)
          .forEach(kind -> all.add(Event.between(kind, machines.active(), machines.standby())));
    }
    all.removeIf(
        event ->
            repair(event.kind())
                .filter(kind -> repairs.contains(Event.between(kind, event.node(), event.other())))
                .isPresent());
    return all;
  }

  /** Whether that repair of that node is still to come after so many events. */
  public boolean awaits(int done, Event.Kind repair, NodeName node) {
    return repairs(events.subList(0, done)).contains(Event.of(repair, node));
  }
}
