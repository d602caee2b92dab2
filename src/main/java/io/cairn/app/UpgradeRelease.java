package io.cairn.app;

import io.cairn.app.file.NameLookup;
import io.cairn.app.port.Result;
import io.cairn.app.port.UserException;
import io.cairn.app.session.Invocation;
import io.cairn.app.session.Session;
import io.cairn.cluster.ClusterFile;
import io.cairn.contract.Context;
import io.cairn.contract.Health;
import io.cairn.engine.pacemaker.PacemakerOperations;
import io.cairn.graph.GlusterMount;
import io.cairn.graph.name.NodeName;
import io.cairn.operate.Recovery;
import io.cairn.operate.ReleaseUpgrade;
import io.cairn.operate.ReleaseUpgrade.Stage;
import io.cairn.operate.Upgrade;
import io.cairn.plan.Plan;
import io.cairn.view.status.Status;
import io.cairn.view.status.Verdict;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code cairn upgrade --release}: a rolling upgrade from Debian 12 to 13. */
public record UpgradeRelease(Invocation invocation, String release, MoveChoices choices) {
  /** Upgrades those nodes in that order; all nodes if the list is empty. */
  public Result run(List<String> names) {
    if (!release.equals(ReleaseUpgrade.TARGET.release())) {
      throw new UserException(
          "Cairn upgrades only from Debian 12 to 13: cairn upgrade --release 13");
    }
    ClusterFile file = invocation.parse();
    List<NodeName> named =
        names.stream().distinct().map(name -> NameLookup.node(file.cluster(), name)).toList();
    Collection<NodeName> all = file.cluster().nodes().keySet();
    Map<NodeName, Stage> stages = new HashMap<>();
    try (Session session = open(file)) {
      // an interrupted installation must resume even on the only surviving node
      all.forEach(
          node ->
              new ReleaseUpgrade(session.connection(), node)
                  .stage()
                  .ifPresent(stage -> stages.put(node, stage)));
    }
    for (Map.Entry<NodeName, Stage> each : stages.entrySet()) {
      if (each.getValue().isUnfinished()) {
        confirm("Continue the unfinished upgrade of " + each.getKey() + "?");
        if (!complete(file, each.getKey())) {
          return Result.FAILED;
        }
      }
    }
    Collection<NodeName> wanted = named.isEmpty() ? all : named;
    for (NodeName node : all) {
      if (!stages.containsKey(node)) {
        throw silent(node);
      }
      if (stages.get(node) == Stage.UNSUPPORTED && wanted.contains(node)) {
        throw new UserException(
            node + " runs neither Debian 12 nor 13. Name the nodes to upgrade.");
      }
    }
    List<NodeName> old = wanted.stream().filter(node -> stages.get(node) == Stage.OLD).toList();
    List<NodeName> left =
        all.stream().filter(node -> stages.get(node) == Stage.OLD && !old.contains(node)).toList();
    if (!old.isEmpty() && !upgrade(file, old, left, named.isEmpty())) {
      return Result.FAILED;
    }
    invocation
        .reporter()
        .say(
            left.isEmpty()
                ? "No node has Debian 12. Next: cairn apply"
                : "Still on Debian 12: " + join(left));
    return Result.DONE;
  }

  /**
   * Even the members that follow later are prepared first: once the first has Pacemaker 3, there is
   * no way back.
   */
  private boolean upgrade(
      ClusterFile file, List<NodeName> nodes, List<NodeName> later, boolean mayReorder) {
    List<NodeName> order;
    try (Session session = open(file)) {
      Context context = session.survey();
      order = mayReorder ? order(nodes, context) : nodes;
      requireReady(context, order.getFirst());
      List<NodeName> members = PacemakerOperations.members(file.cluster());
      List<NodeName> bound =
          Stream.concat(order.stream(), later.stream().filter(members::contains)).toList();
      if (!prepare(session, context, bound)) {
        return false;
      }
    }
    confirm(
        "Upgrade %s to Debian 13, in this order? This cannot be undone, and a node cannot take over while it installs."
            .formatted(join(order)));
    for (NodeName node : order) {
      if (!begin(file, node) || !complete(file, node)) {
        return false;
      }
    }
    return true;
  }

  /** First a node that Pacemaker has rejected, then those without layers, then the standbys. */
  private static List<NodeName> order(List<NodeName> nodes, Context context) {
    return nodes.stream()
        .sorted(
            Comparator.comparing(
                    (NodeName node) -> !PacemakerOperations.isTooOldToJoin(node, context))
                .thenComparing(node -> !context.cluster().bottomUpOn(node).isEmpty())
                .thenComparingInt(node -> Recovery.inUse(context, node).size()))
        .toList();
  }

  private static boolean prepare(Session session, Context context, List<NodeName> nodes) {
    List<ReleaseUpgrade> upgrades =
        nodes.stream().map(node -> new ReleaseUpgrade(session.connection(), node)).toList();
    if (!runMonitored(
        session,
        Plan.of(upgrades.stream().map(each -> each.prepare(context.engines())).toList()))) {
      return false;
    }
    for (ReleaseUpgrade upgrade : upgrades) {
      List<String> removals = upgrade.removals().orElseThrow(() -> silent(upgrade.node()));
      if (!removals.isEmpty()) {
        session.say(
            "On %s, apt will remove: %s".formatted(upgrade.node(), String.join(" ", removals)));
      }
    }
    return true;
  }

  private boolean begin(ClusterFile file, NodeName node) {
    new UpgradeRehearsals(invocation, file).beforeLeaving(node);
    try (Session session = open(file)) {
      requireReady(session.survey(), node);
      return preventResetLoops(session, node)
          && MaintainNode.evacuate(session, node, choices.mode()) == Result.DONE
          && session.isComplete(session.connection().endMaintenanceMode())
          && install(session, node, new Upgrade(session.connection(), node).preparation());
    }
  }

  private static boolean preventResetLoops(Session session, NodeName next) {
    List<NodeName> members = PacemakerOperations.members(session.cluster());
    return !members.contains(next)
        || runMonitored(
            session,
            Plan.of(
                members.stream()
                    .filter(node -> stage(session, node) == Stage.OLD)
                    .map(node -> new ReleaseUpgrade(session.connection(), node).preventResetLoop())
                    .toList()));
  }

  private static boolean install(Session session, NodeName node, Plan preparation) {
    boolean isInstalled =
        runMonitored(
            session, preparation.then(new ReleaseUpgrade(session.connection(), node).install()));
    if (!isInstalled) {
      session
          .reporter()
          .warn(node + " stays in maintenance. To continue: cairn upgrade --release 13");
    }
    return isInstalled;
  }

  /** Takes a node from any unfinished stage back into service. */
  private boolean complete(ClusterFile file, NodeName node) {
    Optional<String> boot = Optional.empty();
    try (Session session = open(file)) {
      // without a survey, which a half-upgraded node may fail
      if (stage(session, node) == Stage.INSTALLING && !install(session, node, Plan.EMPTY)) {
        return false;
      }
      if (stage(session, node) == Stage.INSTALLED) {
        Upgrade upgrade = new Upgrade(session.connection(), node);
        boot = Optional.of(upgrade.boot().orElseThrow(() -> silent(node)));
        requireRebootable(session, upgrade);
        if (!runMonitored(session, new ReleaseUpgrade(session.connection(), node).reboot())) {
          return false;
        }
      }
    }
    if (new UpgradeNodes(invocation, false, choices).returnToService(file, node, boot)
        != Result.DONE) {
      return false;
    }
    try (Session session = open(file)) {
      return session.run(
              new ReleaseUpgrade(session.connection(), node).finish(), node + " runs Debian 13.")
          == Result.DONE;
    }
  }

  private static void requireReady(Context context, NodeName node) {
    // only its upgrade makes the cluster healthy again
    if (!PacemakerOperations.isTooOldToJoin(node, context)
        || whyNeeded(context, node).isPresent()) {
      UpgradeNodes.requireHealthy(context, node);
    }
  }

  /** Another node may have failed during the installation. */
  private static void requireRebootable(Session session, Upgrade upgrade) {
    NodeName node = upgrade.node();
    Context context = session.survey();
    Optional<String> needed = whyNeeded(context, node);
    if (needed.isPresent()) {
      throw new UserException(
          "%s has Debian 13, but is not rebooted: %s. Repair that, and run this command again.\nIf the cluster needs %1$s now, reboot it yourself, run 'cairn maintain %1$s --done', and follow 'cairn status'."
              .formatted(node, needed.get()));
    }
    UpgradeNodes.requireModules(
        node, UpgradeNodes.due(upgrade, context), "The node stays in maintenance.");
  }

  /** Why the other nodes may depend on that one now. */
  private static Optional<String> whyNeeded(Context context, NodeName node) {
    return UpgradeNodes.whyNeeded(context, node)
        .or(
            () ->
                Status.of(context).duringUpgrade().layers().stream()
                    .filter(state -> !state.node().equals(node) && state.health() != Health.OK)
                    // a client misses that node's own brick if the installation has stopped it
                    .filter(
                        state ->
                            !(state.isInUse()
                                && context.cluster().layers().get(state.layer())
                                    instanceof GlusterMount))
                    .map(
                        state ->
                            "%s on %s is %s"
                                .formatted(
                                    state.layer(), state.node(), Verdict.word(state.health())))
                    .findFirst());
  }

  /** Without maintenance mode: Pacemaker keeps monitoring the other nodes' resources. */
  private static boolean runMonitored(Session session, Plan plan) {
    return session.isComplete(session.connection().runAsItIs(plan));
  }

  private static Stage stage(Session session, NodeName node) {
    return new ReleaseUpgrade(session.connection(), node).stage().orElseThrow(() -> silent(node));
  }

  private static UserException silent(NodeName node) {
    return new UserException(
        node + " does not answer, or another Cairn command holds its lock. See 'cairn status'.");
  }

  private void confirm(String question) {
    invocation.requireAgreement(question + " Only 'yes' is accepted:", "yes");
  }

  private Session open(ClusterFile file) {
    return invocation.changing(file, "cairn upgrade --release " + release);
  }

  private static String join(List<NodeName> nodes) {
    return nodes.stream().map(NodeName::text).collect(Collectors.joining(", "));
  }
}
