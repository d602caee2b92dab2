package io.cairn.operate;

import io.cairn.contract.Context;
import io.cairn.contract.Engines;
import io.cairn.contract.NewerScripts;
import io.cairn.contract.fact.Observed;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import io.cairn.engine.pacemaker.MaintenanceMode;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.host.Host;
import io.cairn.host.ScriptOutcome;
import io.cairn.host.TimeLimitedHost;
import io.cairn.plan.Plan;
import io.cairn.run.Journal;
import io.cairn.run.RunEvent;
import io.cairn.run.Runner;
import io.cairn.shell.Reply;
import io.cairn.survey.Deadlines;
import io.cairn.survey.Surveyor;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The connection to a cluster: the declared graph, the open hosts, and the listener for an
 * operation's events. Operations cannot tell SSH from a simulation.
 */
public final class ClusterConnection {
  private final Cluster cluster;
  private final Engines engines;
  private final Map<NodeName, Host> hosts;
  private final Watcher watcher;
  private Optional<Context> latest = Optional.empty();
  private boolean mayDowngrade;
  private final Set<Drbd> held = new HashSet<>();
  private final List<Runner.Report> runs = new ArrayList<>();

  /** A connection over hosts that it does not close. */
  public ClusterConnection(
      Cluster cluster, Engines engines, Collection<? extends Host> hosts, Watcher watcher) {
    this.cluster = cluster;
    this.engines = engines;
    this.hosts = new LinkedHashMap<>();
    hosts.forEach(host -> this.hosts.put(host.node(), host));
    this.watcher = watcher;
  }

  /** The listener for an operation's events. */
  public interface Watcher {
    /** The journal that records every command. */
    Journal journal();

    /** A survey of these nodes begins, in parallel. */
    default void asks(String nodes) {}

    /** A node is still booting; the survey waits until these units have started. */
    default void awaitsBoot(NodeName node, List<String> units) {}

    /** A node has sent the first results of its survey; the line replaces its earlier ones. */
    default void previews(NodeName node, String line) {}

    /** All nodes have answered or timed out. */
    default void answered() {}

    /**
     * Throws an exception if the plan may not run; nothing has been changed for it yet. The
     * rollback of a plan, and the maintenance mode that it needs, are admitted with it.
     */
    default void admit(Plan plan, Cluster cluster) {}

    /** Ends the operation, before any step of its next plan has run. */
    default void refuse(Finding obstacle) {
      throw new IllegalStateException(obstacle.seen());
    }

    /** A plan is about to run. */
    void begins(Plan plan);

    /** An event occurred in the running plan. */
    void saw(RunEvent event);

    /** The running plan has ended, successfully or not. */
    default void ends() {}

    /** Whether the operator has requested a clean stop. */
    boolean isStopped();
  }

  /** The declared graph. */
  public Cluster cluster() {
    return cluster;
  }

  /** A survey that does not wait for booting nodes: for display only, not for planning. */
  public Context glance() {
    return survey(
        engines, Set.of(), Deadlines.SHORT, surveyor -> surveyor.survey(cluster, hosts.values()));
  }

  /** A fresh survey that gives up early on blocked probes: for status and emergency commands. */
  public Context quickSurvey() {
    return survey(engines, Set.of(), Deadlines.SHORT, this::booted);
  }

  /** Like {@link #quickSurvey}, with only the engines and probes that a failover needs. */
  public Context shortSurvey() {
    return survey(engines.forFailover(), Set.of(), Deadlines.SHORT, this::booted);
  }

  /** Like {@link #quickSurvey}, with previews: for display only. */
  public Context previewedSurvey() {
    return survey(
        engines,
        Set.of(),
        Deadlines.SHORT,
        surveyor -> booted(surveyor.previewing(watcher::previews)));
  }

  /** A fresh survey, as a context in which nothing may be destroyed. */
  public Context survey() {
    return survey(Set.of());
  }

  /** A fresh survey, as a context in which the named layers may be destroyed. */
  public Context survey(Set<LayerName> mayDestroy) {
    return survey(engines, mayDestroy, Deadlines.LONG, this::booted);
  }

  private Observed booted(Surveyor surveyor) {
    return surveyor.surveyBooted(cluster, hosts.values(), watcher::awaitsBoot);
  }

  /**
   * Under Pacemaker, a resource is in maintenance mode from the first plan that may interrupt it
   * until Cairn releases the node locks.
   */
  private Plan holding(Plan plan) {
    if (latest.isEmpty()) {
      return Plan.EMPTY;
    }
    List<Drbd> more =
        MaintenanceMode.touchedBy(plan.steps(), latest.get()).stream()
            .filter(resource -> !held.contains(resource))
            .toList();
    List<Step> hold = MaintenanceMode.begin(more, latest.get());
    if (!hold.isEmpty()) {
      held.addAll(more);
    }
    return Plan.of(hold);
  }

  /** Gives the resources back to Pacemaker before a long wait, and surveys again. */
  public Runner.Report endMaintenanceMode() {
    Context now = survey();
    Plan plan = held.isEmpty() ? Plan.EMPTY : Plan.of(MaintenanceMode.end(now));
    held.clear();
    return plan.isEmpty() ? new Runner.Report(List.of(), List.of()) : runAsItIs(plan);
  }

  /** Runs the preparation of a plan, which stops nothing, however long it takes. */
  Runner.Report prepare(Plan plan) {
    admit(plan);
    Plan before = holding(plan);
    return before.steps().isEmpty()
        ? new Runner.Report(List.of(), List.of())
        : runNow(before, hosts, watcher::isStopped);
  }

  private Context survey(
      Engines asked,
      Set<LayerName> mayDestroy,
      Deadlines deadlines,
      Function<Surveyor, Observed> look) {
    // the only use of the wall clock: to compare the nodes' clocks with ours
    Surveyor surveyor = new Surveyor(asked, Clock.systemUTC(), deadlines);
    watcher.asks(hosts.keySet().stream().map(NodeName::text).collect(Collectors.joining(", ")));
    try {
      Context seen = new Context(cluster, look.apply(surveyor), asked, mayDestroy);
      latest = Optional.of(seen);
      return seen;
    } finally {
      watcher.answered();
    }
  }

  /** Runs a plan to its end, its first failure, or until stopped. */
  public Runner.Report run(Plan plan) {
    admit(plan);
    return run(plan, watcher::isStopped);
  }

  /**
   * Runs a plan to its end or first failure, ignoring a stop request: a half-finished rollback
   * would leave everything down.
   */
  public Runner.Report runThrough(Plan plan) {
    return run(plan, () -> false);
  }

  /** Runs a plan without maintenance mode, to observe Pacemaker's reaction. */
  public Runner.Report runAsItIs(Plan plan) {
    admit(plan);
    return runNow(plan, hosts, watcher::isStopped);
  }

  /** Like {@link #runAsItIs}, but gives up on a step that is silent for that long. */
  public Runner.Report runWithin(Plan plan, Duration silence) {
    admit(plan);
    Map<NodeName, Host> limited = new LinkedHashMap<>(hosts);
    limited.replaceAll((_, host) -> new TimeLimitedHost(host, silence));
    return runNow(plan, limited, watcher::isStopped);
  }

  /** Lets plans replace the node scripts of a later Cairn. */
  public void allowDowngrade() {
    mayDowngrade = true;
  }

  Optional<Finding> downgradeObstacle(Plan plan, Context now) {
    return new NewerScripts(now).obstacle(plan.steps()).filter(_ -> !mayDowngrade);
  }

  private void admit(Plan plan) {
    latest.flatMap(now -> downgradeObstacle(plan, now)).ifPresent(watcher::refuse);
    latest.flatMap(now -> now.obstacle(plan.steps())).ifPresent(watcher::refuse);
    watcher.admit(plan, cluster);
  }

  private Runner.Report run(Plan asked, BooleanSupplier stopped) {
    return runNow(holding(asked).then(asked), hosts, stopped);
  }

  private Runner.Report runNow(Plan plan, Map<NodeName, Host> on, BooleanSupplier stopped) {
    watcher.begins(plan);
    try {
      Runner.Report report =
          new Runner(on, watcher::saw, watcher.journal(), stopped, System::nanoTime).run(plan);
      runs.add(report);
      return report;
    } finally {
      watcher.ends();
    }
  }

  /** The results of all plans so far. */
  public List<Runner.Report> runs() {
    return List.copyOf(runs);
  }

  /** Runs a read-only script on one node; empty if the node did not answer. */
  public Optional<Reply> ask(NodeName node, String script) {
    return ask(node, host -> host.run(script, "", _ -> {}));
  }

  /** Runs a probe on one node, with a deadline of two minutes. */
  public Optional<Reply> ask(NodeName node, Probe probe) {
    return ask(node, host -> host.query(probe.script(), Duration.ofMinutes(2), _ -> {}));
  }

  private Optional<Reply> ask(NodeName node, Function<Host, ScriptOutcome> question) {
    Host host = hosts.get(node);
    if (host == null) {
      return Optional.empty();
    }
    watcher.asks(node.text());
    try {
      return question.apply(host) instanceof ScriptOutcome.Ended(Reply reply)
          ? Optional.of(reply)
          : Optional.empty();
    } finally {
      watcher.answered();
    }
  }

  /** The nodes to which a connection is open. */
  public List<NodeName> connected() {
    return hosts.values().stream().filter(Host::isConnected).map(Host::node).toList();
  }

  /** Runs a script that is no step on these nodes at once, and gives up after that silence. */
  public Map<NodeName, ScriptOutcome> askAll(
      Collection<NodeName> nodes, String script, Duration silence) {
    Map<NodeName, CompletableFuture<ScriptOutcome>> asked = new LinkedHashMap<>();
    for (NodeName node : nodes) {
      Host host = Objects.requireNonNull(hosts.get(node));
      asked.put(
          node,
          CompletableFuture.supplyAsync(
              () -> host.query(script, silence, _ -> {}), host.threads()::start));
    }
    Map<NodeName, ScriptOutcome> outcomes = new LinkedHashMap<>();
    asked.forEach((node, outcome) -> outcomes.put(node, outcome.join()));
    return outcomes;
  }

  /**
   * Sends one node a secret, which is never shown or recorded.
   *
   * @param script reads the secret from its standard input
   */
  public ScriptOutcome tell(NodeName node, String script, String secret) {
    return Optional.ofNullable(hosts.get(node)).orElseThrow().run(script, secret, _ -> {});
  }

  /** Whether the operator has requested a stop. */
  public boolean isStopped() {
    return watcher.isStopped();
  }

  /** Surveys until the condition holds; false at the limit, or after an interruption. */
  public boolean await(Duration limit, Predicate<Context> condition) {
    return Drills.await(limit, Duration.ofSeconds(2), () -> isStopped() || condition.test(glance()))
        && !isStopped();
  }
}
