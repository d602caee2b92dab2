package io.cairn.app;

import io.cairn.app.port.Result;
import io.cairn.app.port.UserException;
import io.cairn.app.session.Invocation;
import io.cairn.app.session.Session;
import io.cairn.contract.Context;
import io.cairn.drill.EventList;
import io.cairn.drill.Sequence;
import io.cairn.drill.SequenceResult;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.policy.Failover;
import io.cairn.graph.unit.Plural;
import io.cairn.operate.SequenceRun;
import io.cairn.provider.lab.Lab;
import io.cairn.view.drill.DrillText;
import io.cairn.view.status.Status;
import io.cairn.view.status.Verdict;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;

/**
 * {@code cairn drill --random} and {@code --replay}. It takes no lock on the nodes, because the
 * commands that it runs do.
 */
public record RandomDrill(Session session, Drbd resource, FileSystem data, Path file) {
  /** Runs the sequences; {@code exit} ends the program after an interruption. */
  public static Result run(Invocation invocation, int count, long seed, Runnable exit) {
    return inLab(invocation, exit, drill -> drill.run(count, seed));
  }

  /** Runs one sequence of these events; see {@link EventList}. */
  public static Result replay(Invocation invocation, String events, Runnable exit) {
    return inLab(
        invocation,
        exit,
        drill -> {
          Sequence.Machines machines = drill.machines();
          return switch (EventList.parse(events, machines)) {
            case EventList.Result.Invalid(var why) -> throw new UserException("--replay: " + why);
            case EventList.Result.Events(var all) ->
                drill.passes(Sequence.repaired(all), machines.active())
                    ? Result.DONE
                    : Result.ATTENTION;
          };
        });
  }

  private static Result inLab(
      Invocation invocation, Runnable exit, Function<RandomDrill, Result> run) {
    if (!invocation.isLab()) {
      throw new UserException(
          "a sequence cuts power and links, which works only in the lab: add --lab.");
    }
    try (Session session = invocation.watching(invocation.parse())) {
      session.onInterruption(
          () -> {
            session
                .reporter()
                .warn("interrupted; 'cairn lab status' shows the nodes and links that are off.");
            exit.run();
          });
      return run.apply(of(session, invocation.source().path()));
    }
  }

  private static RandomDrill of(Session session, Path file) {
    Cluster cluster = session.cluster();
    for (Layer layer : cluster.layers().values()) {
      Optional<Drbd> resource =
          cluster
              .mobility(layer)
              .resource()
              .filter(drbd -> cluster.failover(drbd) == Failover.AUTOMATIC && !drbd.isShared());
      if (layer instanceof FileSystem data && resource.isPresent()) {
        return new RandomDrill(session, resource.get(), data, file);
      }
    }
    throw new UserException(
        "a sequence needs 'failover: automatic', and a file system on a DRBD resource with one primary.");
  }

  private Result run(int count, long first) {
    for (long seed = first; seed < first + count; seed++) {
      Sequence.Machines machines = machines();
      session.say(
          "Seed %d, with %s active on %s:".formatted(seed, resource.name(), machines.active()));
      if (!passes(
          Sequence.draw(seed, new SplittableRandom(seed)::nextInt, machines), machines.active())) {
        return Result.ATTENTION;
      }
    }
    session.say(Plural.of(count, "sequence") + " passed.");
    return Result.DONE;
  }

  private Sequence.Machines machines() {
    Context context = RunDrills.healthy(session.connection().glance());
    Cluster cluster = session.cluster();
    NodeName active = context.activeOn(data).stream().findFirst().orElseThrow();
    List<NodeName> standby =
        cluster.nodesOf(resource).stream().filter(node -> !node.equals(active)).toList();
    return new Sequence.Machines(active, standby.getFirst(), cluster.policy().witness());
  }

  private boolean passes(Sequence sequence, NodeName active) {
    SequenceResult result = follow(sequence, active);
    session.say(DrillText.of(result));
    if (!result.wrong().isEmpty()) {
      session.say(
          "The lab is left as it is. The same events again, with %s active on %s:\n  cairn drill --replay '%s' --lab"
              .formatted(resource.name(), active, EventList.text(sequence.events())));
    }
    return result.wrong().isEmpty();
  }

  private SequenceResult follow(Sequence sequence, NodeName active) {
    Lab lab = Lab.ofUser(session.cluster().name(), _ -> {});
    SequenceRun.Setting setting =
        new SequenceRun.Setting(
            session.connection(),
            session::another,
            now -> Verdict.of(Status.of(now)).isHealthy(),
            new LabEvents(lab, session.connection(), resource, file, this::say)::cause,
            this::say);
    try (SequenceRun run = new SequenceRun(setting, resource, data, active)) {
      return run.follow(sequence);
    }
  }

  /** Reports a line with the time in UTC, like the journals of the lab VMs. */
  private void say(String line) {
    session.say("  %tT %s".formatted(LocalTime.now(ZoneOffset.UTC), line));
  }
}
