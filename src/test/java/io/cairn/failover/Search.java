package io.cairn.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.drill.EventList;
import io.cairn.drill.SequenceEvent;
import io.cairn.failover.ModelEvent.Cause;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A breadth-first search: all states with no fault, then those that need one, and so on. */
final class Search {
  /**
   * When faults, repairs and commands happen. The cluster's reactions come in any order in all
   * cases.
   */
  enum Pace {
    AT_ANY_MOMENT,
    WHEN_SETTLED,
    /**
     * Faults happen when settled, with either node active. Nobody repairs anything, and clients
     * must be served again.
     */
    UNATTENDED
  }

  /**
   * The extent of a search.
   *
   * @param faults a pattern for the beginning of the allowed faults' texts
   */
  record Scope(int depth, Pace pace, String faults) {}

  /** The first counterexample is one with the fewest faults. */
  record Outcome(int states, Optional<Counterexample> counterexample) {}

  /** A broken invariant, with the events for {@code cairn drill --replay}, and all steps. */
  record Counterexample(String violation, String events, String steps) {
    @Override
    public String toString() {
      return "%s\n  cairn drill --replay '%s' --lab\n%s".formatted(violation, events, steps);
    }
  }

  private record Visit(int number, @Nullable Visit parent, @Nullable ModelEvent event) {}

  private record Open(ModelWorld world, Visit visit) {}

  private final Scope scope;
  private final List<ModelEvent> reactions;
  private final List<ModelEvent> repairs;
  private final List<ModelEvent> faults;
  private final List<ModelEvent> moves;
  private final ModelWorld start;
  private final Map<StateKey, Visit> visited = new HashMap<>();
  private final Deque<Open> queue = new ArrayDeque<>();
  private final RecoveryGraph recovery = new RecoveryGraph();
  private Optional<Counterexample> found = Optional.empty();

  Search(Model model, Scope scope) {
    List<ModelEvent> events = ModelEvents.of(model.design);
    Pattern allowed = Pattern.compile(scope.faults);
    this.scope = scope;
    this.reactions = events.stream().filter(event -> event.cause() == Cause.CLUSTER).toList();
    this.repairs =
        events.stream()
            .filter(
                event ->
                    switch (event.cause()) {
                      case TIMER -> true;
                      case REPAIR, TAKEOVER -> !isUnattended();
                      case CLUSTER, FAULT -> false;
                    })
            .toList();
    this.faults =
        events.stream()
            .filter(
                event -> event.cause() == Cause.FAULT && allowed.matcher(event.text()).lookingAt())
            .toList();
    this.moves = events.stream().filter(event -> event.text().startsWith("move ")).toList();
    ModelWorld world = model.booted();
    while (reaction(world).isPresent()) {
      world = reaction(world).orElseThrow();
    }
    assertThat(
            (world.isHealthy() || world.nodes.getFirst().isSingle)
                && world.nodes.getFirst().runsStack)
        .as("a healthy start: %s", world.nodes)
        .isTrue();
    this.start = world;
  }

  private boolean isUnattended() {
    return scope.pace == Pace.UNATTENDED;
  }

  /** The state after the first reaction that changes anything; empty if the cluster has settled. */
  private Optional<ModelWorld> reaction(ModelWorld world) {
    return reactions.stream()
        .filter(event -> event.isPossible(world))
        .map(event -> event.after(world))
        .filter(next -> !next.key().equals(world.key()))
        .findFirst();
  }

  /** Checks all invariants. */
  Outcome run() {
    return run(this::deadEnd);
  }

  /** Goes on past states without a way back, to look for lost writes and two running stacks. */
  Outcome runForSafety() {
    return run(Optional::empty);
  }

  private Outcome run(Supplier<Optional<Counterexample>> afterEachDepth) {
    Visit first = new Visit(0, null, null);
    visited.put(start.key(), first);
    queue.add(new Open(start, first));
    for (int depth = 0; depth <= scope.depth && found.isEmpty(); depth++) {
      List<Open> exposed = new ArrayList<>();
      while (!queue.isEmpty() && found.isEmpty()) {
        Open open = queue.remove();
        if (isUnattended() ? open.world.servesClients() : open.world.isHealthy()) {
          recovery.addGoal(open.visit.number);
        }
        boolean reacts = expand(open, reactions);
        if (!reacts && isUnattended() && open.world.hasMarkedStandby()) {
          found = Optional.of(counterexample("a standby keeps the holder mark", open.visit));
        }
        if (!reacts || scope.pace == Pace.AT_ANY_MOMENT) {
          expand(open, repairs);
          if (isUnattended() && depth == 0) {
            expand(open, moves);
          }
          if (depth < scope.depth) {
            exposed.add(open);
          }
        }
      }
      found = found.or(afterEachDepth);
      exposed.stream().takeWhile(_ -> found.isEmpty()).forEach(open -> expand(open, faults));
    }
    return new Outcome(visited.size(), found);
  }

  /** Returns whether any of the events changes the state. */
  private boolean expand(Open from, List<ModelEvent> events) {
    boolean changes = false;
    for (ModelEvent event : events) {
      if (!event.isPossible(from.world)) {
        continue;
      }
      ModelWorld world = event.after(from.world);
      if (world.isInKnownGap) {
        continue;
      }
      Visit visit =
          visited.computeIfAbsent(
              world.key(),
              _ -> {
                Visit added = new Visit(visited.size(), from.visit, event);
                queue.add(new Open(world, added));
                found = found.or(() -> world.violation.map(what -> counterexample(what, added)));
                return added;
              });
      if (visit.number != from.visit.number) {
        changes = true;
        if (event.cause() != Cause.FAULT && event.cause() != Cause.TAKEOVER) {
          recovery.addEdge(from.visit.number, visit.number);
        }
      }
    }
    return changes;
  }

  private Optional<Counterexample> deadEnd() {
    int number = recovery.firstDeadEnd();
    return visited.values().stream()
        .filter(visit -> visit.number == number)
        .findAny()
        .map(
            visit ->
                counterexample(
                    isUnattended()
                        ? "no takeover without a person"
                        : "no repair leads back to a healthy cluster",
                    visit));
  }

  private Counterexample counterexample(String violation, Visit last) {
    Deque<ModelEvent> path = new ArrayDeque<>();
    for (Visit visit = last; visit != null && visit.event != null; visit = visit.parent) {
      path.push(visit.event);
    }
    List<SequenceEvent> drill = new ArrayList<>();
    StringBuilder steps = new StringBuilder();
    ModelWorld world = start;
    for (ModelEvent event : path) {
      if (event.drill().isPresent() && !drill.isEmpty() && reaction(world).isPresent()) {
        drill.add(drill.removeLast().followedAfter(0));
      }
      event.drill().ifPresent(drill::add);
      world = event.after(world);
      steps.append("  %-36s %s\n".formatted(event.text(), world.nodes));
    }
    return new Counterexample(violation, EventList.text(drill), steps.toString());
  }
}
