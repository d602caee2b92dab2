package io.cairn.app;

import io.cairn.app.file.NameLookup;
import io.cairn.app.port.Result;
import io.cairn.app.port.UserException;
import io.cairn.app.session.Invocation;
import io.cairn.app.session.Session;
import io.cairn.cluster.ClusterFile;
import io.cairn.contract.Context;
import io.cairn.contract.NodeState;
import io.cairn.engine.pacemaker.PacemakerOperations;
import io.cairn.graph.name.NodeName;
import io.cairn.operate.PendingUpgrades;
import io.cairn.operate.Recovery;
import io.cairn.operate.Upgrade;
import io.cairn.view.status.Status;
import io.cairn.view.status.Verdict;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * {@code cairn upgrade}: a rolling upgrade of the nodes' packages.
 *
 * @param reboot whether each node reboots even if it need not
 */
public record UpgradeNodes(Invocation invocation, boolean reboot, MoveChoices choices) {
  /** Upgrades those nodes in that order; all nodes if the list is empty. */
  public Result run(List<String> nodes) {
    ClusterFile file = invocation.parse();
    List<NodeName> wanted =
        nodes.isEmpty()
            ? List.copyOf(file.cluster().nodes().keySet())
            : nodes.stream().map(name -> NameLookup.node(file.cluster(), name)).toList();
    if (invocation.frontend().approver().isAttended()) {
      invocation.requireAgreement(
          "Upgrade " + wanted.size() + " nodes, one after the other? Only 'yes' is accepted:",
          "yes");
    }
    for (NodeName node : wanted) {
      Result result = upgrade(file, node);
      if (result != Result.DONE) {
        return result;
      }
    }
    return Result.DONE;
  }

  /** The result of the package upgrade, and the boot ID before a reboot. */
  private record Changed(Result result, boolean reboots, Optional<String> boot) {}

  /** In several sessions, so that maintenance mode ends between them. */
  private Result upgrade(ClusterFile file, NodeName node) {
    Changed changed;
    PendingUpgrades due;
    new UpgradeRehearsals(invocation, file).beforeLeaving(node);
    try (Session session = invocation.changing(file, "cairn upgrade " + node)) {
      Context context = session.survey();
      requireHealthy(context, node);
      Upgrade upgrade = new Upgrade(session.connection(), node);
      due = due(upgrade, context);
      if (due.isOtherRelease()) {
        throw new UserException(
            "the apt sources of %s offer another release, which this command would install only in part. From Debian 12:\n  cairn upgrade --release 13"
                .formatted(node));
      }
      if (!due.isCurrent()) {
        session
            .reporter()
            .warn(node + ": not every package repository answered; their cached lists are used.");
      }
      if (due.isNothing() && !reboot) {
        session.say(summary(node, due, false));
        return Result.DONE;
      }
      if (due.packages() == 0) {
        requireModules(node, due, "Nothing was changed.");
      }
      changed = change(session, upgrade, due, context);
    }
    if (changed.result() != Result.DONE) {
      return changed.result();
    }
    Result returned = returnToService(file, node, changed.boot());
    if (returned == Result.DONE) {
      invocation.reporter().say(summary(node, due, changed.reboots()));
    }
    return returned;
  }

  static void requireHealthy(Context context, NodeName node) {
    Verdict verdict = butForStandby(context, node);
    if (!verdict.isHealthy()) {
      throw new UserException("only a healthy cluster is upgraded. " + verdict.text());
    }
  }

  /**
   * Waits until the node has left that boot, ends its maintenance, and waits for a healthy cluster.
   */
  Result returnToService(ClusterFile file, NodeName node, Optional<String> boot) {
    await(
        file,
        node,
        boot,
        now -> butForStandby(now, node).isHealthy(),
        "%1$s is not healthy again. When it is: cairn maintain %1$s --done".formatted(node));
    if (!rehearseOn(file, node)) {
      return Result.FAILED;
    }
    try (Session session = invocation.changing(file, "cairn upgrade " + node)) {
      Result returned = MaintainNode.returnToService(session, node, choices.mode());
      if (returned != Result.DONE) {
        return returned;
      }
    }
    // out of standby, its fence devices and its node agent still have to start
    await(
        file,
        node,
        Optional.empty(),
        now ->
            Verdict.of(Status.of(now).duringUpgrade()).isHealthy()
                && Recovery.awayFromHome(now, node).isEmpty(),
        node + " is upgraded, but the cluster is not healthy again: see 'cairn status'.");
    return Result.DONE;
  }

  /** The node first leaves Pacemaker's standby mode, so that a failover need not wait. */
  private boolean rehearseOn(ClusterFile file, NodeName node) {
    UpgradeRehearsals rehearsals = new UpgradeRehearsals(invocation, file);
    if (!rehearsals.areDeclared()) {
      return true;
    }
    try (Session session = invocation.changing(file, "cairn upgrade " + node)) {
      if (!MaintainNode.standby(session, node, false)) {
        return false;
      }
    }
    rehearsals.beforeReturning(node);
    return true;
  }

  private static String summary(NodeName node, PendingUpgrades due, boolean hasRebooted) {
    if (due.keptBack().isEmpty()) {
      return node + " is up to date" + (hasRebooted ? ", and has rebooted." : ".");
    }
    return "%s %s packages that apt keeps back: %s\nThey are on hold, or their upgrade would remove a package. After 'cairn maintain %1$s', on that node:\n  apt-mark showhold; apt full-upgrade"
        .formatted(
            node, hasRebooted ? "has rebooted, but has" : "has", String.join(" ", due.keptBack()));
  }

  static void requireModules(NodeName node, PendingUpgrades due, String state) {
    if (!due.missingModules().isEmpty()) {
      throw new UserException(
          "%s is not rebooted: its newest kernel lacks the modules %s. %s\nInstall these modules for that kernel, or remove the kernel. Then run this command again."
              .formatted(node, String.join(", ", due.missingModules()), state));
    }
  }

  private void await(
      ClusterFile file,
      NodeName node,
      Optional<String> previousBoot,
      Predicate<Context> isBack,
      String otherwise) {
    try (Session session = invocation.reading(file)) {
      if (!new Upgrade(session.connection(), node).isBack(previousBoot, isBack)) {
        throw new UserException(otherwise);
      }
    }
  }

  static PendingUpgrades due(Upgrade upgrade, Context context) {
    return upgrade
        .due(context)
        .orElseThrow(
            () ->
                new UserException(
                    "%1$s cannot check for package updates. For the cause, on %1$s:\n  apt-get update; apt-get --simulate upgrade"
                        .formatted(upgrade.node())));
  }

  private Changed change(Session session, Upgrade upgrade, PendingUpgrades due, Context context) {
    Changed failed = new Changed(Result.FAILED, false, Optional.empty());
    if (MaintainNode.evacuate(session, upgrade.node(), choices.mode()) != Result.DONE
        || !session.isComplete(session.connection().endMaintenanceMode())
        || (due.packages() > 0 && !session.run(upgrade.packages()))) {
      return failed;
    }
    PendingUpgrades left = due(upgrade, context);
    if (!reboot && !left.reboot()) {
      return new Changed(Result.DONE, false, Optional.empty());
    }
    requireModules(upgrade.node(), left, "The node stays in maintenance.");
    Optional<String> boot = upgrade.boot();
    requireSpare(session.survey(), upgrade.node());
    // without it nobody could tell the new boot from the old one
    return boot.isPresent() && session.run(upgrade.reboot())
        ? new Changed(Result.DONE, true, boot)
        : failed;
  }

  /**
   * Another node may have failed during the installation. The reboot would then cost the active
   * node its quorum.
   */
  private static void requireSpare(Context context, NodeName node) {
    Optional<String> needed = whyNeeded(context, node);
    if (needed.isPresent()) {
      throw new UserException(
          "%s is not rebooted: %s. Repair that, and run this command again.\nIf the cluster needs %1$s now: cairn maintain %1$s --done"
              .formatted(node, needed.get()));
    }
  }

  /** Why the cluster may lose its quorum, or its last node, without that one. */
  static Optional<String> whyNeeded(Context context, NodeName node) {
    return context.cluster().nodes().keySet().stream()
        .filter(other -> context.facts(other).isEmpty())
        .map(other -> other + " does not answer")
        .findFirst()
        .or(() -> PacemakerOperations.whyNeededForQuorum(node, context));
  }

  /** The node that is being upgraded may be in standby. */
  private static Verdict butForStandby(Context context, NodeName node) {
    Status status = Status.of(context).duringUpgrade();
    List<NodeState> aspects =
        status.aspects().stream()
            .filter(each -> !(each.node().equals(node) && PacemakerOperations.isOnlyStandby(each)))
            .toList();
    return Verdict.of(
        new Status(
            status.cluster(), status.observed(), status.layers(), aspects, status.findings()));
  }
}
