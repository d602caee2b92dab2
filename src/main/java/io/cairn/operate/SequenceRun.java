package io.cairn.operate;

import io.cairn.contract.Context;
import io.cairn.drill.DrillResult;
import io.cairn.drill.Sample;
import io.cairn.drill.Samples;
import io.cairn.drill.Sequence;
import io.cairn.drill.SequenceEvent;
import io.cairn.drill.SequenceResult;
import io.cairn.drill.ServiceClient;
import io.cairn.engine.pacemaker.MaintenanceMode;
import io.cairn.engine.pacemaker.WitnessBlock;
import io.cairn.graph.Drbd;
import io.cairn.graph.FileSystem;
import io.cairn.graph.name.NodeName;
import io.cairn.host.Host;
import io.cairn.shell.Reply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/** The run of one fault sequence, which observes one DRBD resource throughout. */
public final class SequenceRun implements AutoCloseable {
  /** The time for an outage to take effect. */
  private static final Duration EFFECT = Duration.ofSeconds(20);

  /** The time to watch for the wrong promotion of a replica that is not known to be current. */
  private static final Duration IDLE = Duration.ofSeconds(45);

  /** Longer than a BMC takes from "off" to "on". */
  private static final Duration LEFT_OFF = Duration.ofSeconds(90);

  /**
   * The lab and its cluster.
   *
   * @param clients opens a further connection
   * @param cause makes an event happen; returns once it has begun, or a command has ended
   * @param progress takes a line for each event and its outcome
   */
  public record Setting(
      ClusterConnection site,
      Function<NodeName, Host> clients,
      Predicate<Context> isHealthy,
      Consumer<SequenceEvent> cause,
      Consumer<String> progress) {}

  private final Setting setting;
  private final ClusterConnection site;
  private final FileSystem data;
  private final List<NodeName> nodes;
  private final Duration limit;
  private final DrillWriter writer;
  private final List<DrillPoller> samplers;
  private final List<Sample> samples = new ArrayList<>();
  private Optional<Context> recovered = Optional.empty();

  /** Begins to write to the file system, which is mounted on {@code active}. */
  public SequenceRun(Setting setting, Drbd resource, FileSystem data, NodeName active) {
    this.setting = setting;
    this.site = setting.site();
    this.data = data;
    this.nodes = site.cluster().nodesOf(resource);
    // a boot, the lease of an interrupted command, and fencing, whose time grows with node-timeout
    this.limit =
        Duration.ofMinutes(6)
            .plus(site.cluster().policy().nodeTimeout().orElse(Duration.ZERO).multipliedBy(10));
    site.tell(active, DrillWriter.begin(data, nodes), "");
    this.writer =
        new DrillWriter(
            data, nodes.stream().map(setting.clients()).toList(), Duration.ofMillis(700));
    this.samplers =
        nodes.stream()
            .map(
                node ->
                    new DrillPoller(
                        setting.clients().apply(node),
                        _ -> Sample.script(resource.name()),
                        line -> take(node, line)))
            .toList();
  }

  private synchronized void take(NodeName node, String line) {
    Sample.parse(node, System.nanoTime(), line).ifPresent(samples::add);
  }

  private synchronized Samples samples() {
    return new Samples(samples);
  }

  /** Stops at the first violation, and leaves the lab in that state. */
  public SequenceResult follow(Sequence sequence) {
    Optional<String> wrong =
        await(Duration.ofMinutes(2), () -> isSettled() && isServed())
            ? Optional.empty()
            : Optional.of(
                "No response before the first event: does each service listen on its floating IP?");
    for (int done = 1; done <= sequence.events().size() && wrong.isEmpty(); done++) {
      wrong = happen(sequence, done);
    }
    if (wrong.isEmpty() && !Drills.await(limit, Duration.ofSeconds(10), this::hasRecovered)) {
      wrong = Optional.of("With everything repaired, the cluster did not become healthy.");
    }
    close();
    DrillResult.Client client =
        recovered
            .map(now -> writer.result(site, now))
            .orElseGet(() -> new DrillResult.Client(writer.answers(), Optional.empty()));
    return new SequenceResult(sequence, client, samples(), wrong);
  }

  private Optional<String> happen(Sequence sequence, int done) {
    SequenceEvent event = sequence.events().get(done - 1);
    boolean isTakeover = event.kind() == SequenceEvent.Kind.FAILOVER;
    if (isTakeover && (isServed() || !isPresent(event.node()) || samples().isStale(event.node()))) {
      return Optional.empty();
    }
    setting.progress().accept(event.text());
    setting.cause().accept(event);
    if (isTakeover) {
      return await(limit, this::isServed)
          ? Optional.empty()
          : Optional.of("'cairn failover' did not bring the service back.");
    }
    if (event.overlap().isPresent()) {
      await(event.overlap().get(), () -> false);
      return Optional.empty();
    }
    await(EFFECT, () -> false);
    return settle(sequence, done);
  }

  /** The reason why the service is down. */
  private enum Outage {
    /** A node has quorum and a current replica. */
    UNEXCUSED,
    /** A powered-on node does not answer yet. */
    BOOT,
    /** No node may serve. */
    EXCUSED
  }

  /** Waits until the service answers, or it is clear that no node has to run it. */
  private Optional<String> settle(Sequence sequence, int done) {
    long begun = System.nanoTime();
    while (!isServed()) {
      Outage outage = outage(sequence, done);
      boolean hasChanged =
          await(
              outage == Outage.EXCUSED ? IDLE : limit,
              () -> isServed() || outage(sequence, done) != outage);
      if (!hasChanged) {
        return switch (outage) {
          case UNEXCUSED ->
              Optional.of("No service, though a node has quorum and a current replica.");
          case BOOT -> Optional.of("A powered-on node did not bring its replica up.");
          case EXCUSED -> {
            setting.progress().accept("  no service: no node has quorum and a current replica");
            yield Optional.empty();
          }
        };
      }
      if (Duration.ofNanos(System.nanoTime() - begun).compareTo(limit.multipliedBy(3)) > 0) {
        return Optional.of("The nodes keep leaving and rejoining, and the service stays down.");
      }
    }
    setting.progress().accept("  served by " + writer.answers().last().orElseThrow());
    return Optional.empty();
  }

  private Outage outage(Sequence sequence, int done) {
    List<NodeName> powered =
        nodes.stream()
            .filter(node -> !sequence.awaits(done, SequenceEvent.Kind.POWER_ON, node))
            .filter(node -> !sequence.awaits(done, SequenceEvent.Kind.RESUME, node))
            .toList();
    powered.forEach(this::keepPowered);
    // without a watchdog, a node that is off with its BMC cannot be fenced
    boolean canFence =
        nodes.stream()
            .allMatch(
                node -> powered.contains(node) || site.cluster().node(node).fencing().watchdog());
    boolean isDue =
        powered.stream()
            .filter(node -> !sequence.awaits(done, SequenceEvent.Kind.MAINTAIN_DONE, node))
            .filter(node -> !sequence.awaits(done, SequenceEvent.Kind.START_PACEMAKER, node))
            .anyMatch(node -> samples().mustServe(node, System.nanoTime()));
    if (canFence && isDue) {
      return Outage.UNEXCUSED;
    }
    return powered.stream()
            .filter(node -> !sequence.awaits(done, SequenceEvent.Kind.START_DRBD, node))
            // /proc/drbd calls a standalone secondary without a disk "Unconfigured" (drbd_proc.c)
            .filter(node -> !sequence.awaits(done, SequenceEvent.Kind.REPAIR_DISK, node))
            .allMatch(this::isPresent)
        ? Outage.EXCUSED
        : Outage.BOOT;
  }

  /**
   * Powers a fenced node on, as an operator would: it stays off if its peer dies before doing so.
   */
  private void keepPowered(NodeName node) {
    if (samples().silence(node, System.nanoTime()).compareTo(LEFT_OFF) > 0) {
      setting.cause().accept(SequenceEvent.of(SequenceEvent.Kind.POWER_ON, node));
    }
  }

  private boolean isSettled() {
    return nodes.stream().allMatch(samples()::isSettled);
  }

  /** A survey takes CPU time from an emulated node's recovery, so the samples are checked first. */
  private boolean hasRecovered() {
    nodes.forEach(this::keepPowered);
    if (!isSettled()) {
      return false;
    }
    Context seen = site.glance();
    nodes.stream()
        .filter(new WitnessBlock(seen)::blocks)
        .forEach(node -> setting.cause().accept(SequenceEvent.of(SequenceEvent.Kind.REJOIN, node)));
    recovered =
        Optional.of(seen)
            .filter(
                now -> setting.isHealthy().test(now) && !MaintenanceMode.isOn(now) && isServed());
    return recovered.isPresent();
  }

  private boolean isPresent(NodeName node) {
    return samples().present(node, System.nanoTime()).isPresent();
  }

  /** Queries the services on their own node: any other node may be off, or cut off from it. */
  private boolean isServed() {
    if (!writer.isAnswered()) {
      return false;
    }
    NodeName active = writer.answers().last().orElseThrow();
    return ServiceClient.over(data, active, site.cluster()).stream()
        .allMatch(client -> site.ask(active, client.test()).filter(Reply::ok).isPresent());
  }

  private static boolean await(Duration limit, BooleanSupplier condition) {
    return Drills.await(limit, Duration.ofSeconds(2), condition);
  }

  @Override
  public void close() {
    writer.close();
    samplers.forEach(DrillPoller::close);
  }
}
