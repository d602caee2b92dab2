package io.cairn.operate;

import io.cairn.contract.Context;
import io.cairn.drill.AcknowledgedWrites;
import io.cairn.drill.Drill;
import io.cairn.drill.DrillResult;
import io.cairn.drill.TakeoverPhases;
import io.cairn.engine.pacemaker.MaintenanceMode;
import io.cairn.graph.FileSystem;
import io.cairn.graph.name.NodeName;
import io.cairn.host.Host;
import io.cairn.plan.Plan;
import io.cairn.shell.Reply;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The runner of failure drills: it injects a fault, and observes the cluster's reaction.
 *
 * @param clients further connections, for clients that write meanwhile
 * @param isHealthy whether the cluster is healthy
 */
public record Drills(
    ClusterConnection site, Function<NodeName, Host> clients, Predicate<Context> isHealthy) {
  /** A server with much memory takes some minutes to boot. */
  private static final Duration LIMIT = Duration.ofMinutes(15);

  /** The time for the clients' first answers, and for an earlier maintenance mode to end. */
  private static final Duration SOON = Duration.ofMinutes(5);

  /** The pause between surveys, which would otherwise slow down the recovery that they observe. */
  private static final Duration PAUSE = Duration.ofSeconds(5);

  /** The result; empty if no client could write beforehand, or the fault could not be injected. */
  public Optional<DrillResult> run(Drill drill) {
    List<DrillWriter> writers = new ArrayList<>();
    List<DrillClient> requesters = new ArrayList<>();
    try {
      for (FileSystem each : drill.fileSystems()) {
        site.tell(drill.node(), DrillWriter.begin(each, site.cluster().nodesOf(each)), "");
        writers.add(
            new DrillWriter(
                each,
                site.cluster().nodesOf(each).stream().map(clients).toList(),
                Duration.ofMillis(50)));
      }
      boolean isReady =
          await(
              System.nanoTime(),
              SOON,
              () ->
                  writers.stream().allMatch(DrillWriter::isAnswered)
                      && !MaintenanceMode.isOn(site.glance()));
      drill
          .serviceClients()
          .forEach(client -> requesters.add(new DrillClient(client, clients.apply(client.from()))));
      Map<NodeName, Duration> clocks = clocks(drill.others());
      Instant begun = Instant.now();
      long start = System.nanoTime();
      if (!isReady || !site.runAsItIs(Plan.of(drill.steps())).isComplete()) {
        writers.forEach(DrillWriter::close);
        drill
            .fileSystems()
            .forEach(
                each ->
                    site.tell(
                        drill.node(), DrillWriter.forget(each, site.cluster().nodesOf(each)), ""));
        return Optional.empty();
      }
      await(start, LIMIT, () -> since(start).compareTo(drill.failure().lasts()) > 0);
      boolean isBack =
          await(
              start,
              LIMIT,
              () ->
                  writers.stream().allMatch(DrillWriter::isAnswered)
                      && requesters.stream().allMatch(DrillClient::isContent)
                      && isHealthy.test(site.glance()));
      List<DrillResult.Service> services = requesters.stream().map(DrillClient::result).toList();
      Optional<Duration> redundant = Optional.of(since(start)).filter(_ -> isBack);
      writers.forEach(DrillWriter::close);
      Context now = site.glance();
      List<DrillResult.Client> told =
          writers.stream().map(writer -> writer.result(site, now)).toList();
      return Optional.of(
          new DrillResult(drill, begun, told, services, phases(told, clocks), redundant));
    } finally {
      requesters.forEach(DrillClient::close);
      writers.forEach(DrillWriter::close);
    }
  }

  private static Duration since(long start) {
    return Duration.ofNanos(System.nanoTime() - start);
  }

  private boolean await(long start, Duration limit, BooleanSupplier condition) {
    return await(
            limit.minus(since(start)), PAUSE, () -> site.isStopped() || condition.getAsBoolean())
        && !site.isStopped();
  }

  /** Whether the condition came true within the limit. */
  static boolean await(Duration limit, Duration pause, BooleanSupplier condition) {
    long start = System.nanoTime();
    while (!condition.getAsBoolean()) {
      if (since(start).compareTo(limit) >= 0) {
        return false;
      }
      try {
        Thread.sleep(pause);
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        return false;
      }
    }
    return true;
  }

  /** The offset of each node's clock from our monotonic clock. */
  private Map<NodeName, Duration> clocks(List<NodeName> nodes) {
    Map<NodeName, Duration> clocks = new HashMap<>();
    for (NodeName node : nodes) {
      site.ask(node, "date +%s%N")
          .filter(Reply::ok)
          .ifPresent(
              reply ->
                  clocks.put(
                      node,
                      Duration.ofNanos(Long.parseLong(reply.out().strip()) - System.nanoTime())));
    }
    return clocks;
  }

  /** The phases of the longest downtime, from the journal of the node that ended it. */
  private List<DrillResult.Phase> phases(
      List<DrillResult.Client> clients, Map<NodeName, Duration> clocks) {
    Optional<AcknowledgedWrites.Silence> longest =
        clients.stream()
            .flatMap(client -> client.answers().silence().stream())
            .max(Comparator.comparing(AcknowledgedWrites.Silence::length));
    if (longest.isEmpty()) {
      return List.of();
    }
    NodeName next = longest.get().after().from();
    return Optional.ofNullable(clocks.get(next))
        .map(clock -> new TakeoverPhases(clock.plusNanos(longest.get().before().at())))
        .flatMap(
            phases ->
                site.ask(next, phases.question())
                    .filter(Reply::ok)
                    .map(reply -> phases.read(reply.out())))
        .orElse(List.of());
  }
}
