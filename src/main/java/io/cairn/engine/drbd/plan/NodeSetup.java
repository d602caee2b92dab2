package io.cairn.engine.drbd.plan;

import io.cairn.contract.Context;
import io.cairn.contract.FencePeer;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.engine.drbd.command.DrbdCommands;
import io.cairn.engine.drbd.command.DrbdConfig;
import io.cairn.engine.drbd.command.DrbdGuards;
import io.cairn.engine.drbd.command.ExternalMetadata;
import io.cairn.engine.drbd.command.NodeScript;
import io.cairn.engine.drbd.command.ResyncScript;
import io.cairn.engine.drbd.command.ResyncSnapshots;
import io.cairn.engine.drbd.state.DeclaredResources;
import io.cairn.engine.drbd.state.DrbdFacts;
import io.cairn.engine.drbd.state.DrbdPaths;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.policy.Failover;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The setup of a node before any resource: module, common settings, and the script of the units.
 */
public record NodeSetup(NodeName node, DrbdFacts facts, Cluster cluster) {
  private static final ManagedFile MODULES = ManagedFile.whole(DrbdPaths.MODULES, "drbd\n");

  /** The condition that the node is set up. */
  static Condition done(NodeName node) {
    return NodeCondition.DRBD.on(node);
  }

  /** Whether the node snapshots any replica before a resync. */
  public static boolean takesSnapshots(NodeName node, Cluster cluster) {
    return DeclaredResources.on(cluster, node).stream()
        .anyMatch(resource -> new ResyncSnapshots(resource, cluster).isOn(node));
  }

  static Condition commonReplaced(NodeName node) {
    return NodeCondition.DRBD_COMMON_REPLACED.on(node);
  }

  /**
   * In a hand-over the common settings come after the resource files: they may hold the only
   * fence-peer handler until then.
   */
  public List<Step> steps(Context context) {
    boolean isLater = context.isAdopting() && !isGlobalOurs();
    Optional<Step> common = isLater ? Optional.of(replaceCommon()) : Optional.empty();
    return Stream.concat(step(!isLater && !isGlobalOurs()).stream(), common.stream()).toList();
  }

  private Step replaceCommon() {
    return Step.node("drbd", "common", node)
        .says("Replace DRBD's common settings", "each resource file has its own now")
        .mark(PlanSymbol.CHANGE)
        .runs(Command.put(DrbdConfig.global()))
        .needs(
            DeclaredResources.on(cluster, node).stream()
                .map(resource -> ResourceSetup.configured(resource.name(), node))
                .toList())
        .provides(commonReplaced(node))
        .build();
  }

  private Optional<Step> step(boolean writesCommon) {
    List<Command> commands = new ArrayList<>();
    List<String> why = new ArrayList<>();
    if (facts.proc().isMissing()) {
      why.add("the module is not loaded");
      commands.add(DrbdCommands.LOAD_MODULE);
    }
    put(MODULES, commands, why);
    put(NodeScript.file(), commands, why);
    if (ExternalMetadata.isOn(node, cluster) && !ExternalMetadata.script().isIn(facts.node())) {
      put(ExternalMetadata.script(), commands, why);
      commands.addAll(guardBackingDisks());
    }
    if (takesSnapshots(node, cluster)) {
      put(ResyncScript.file(), commands, why);
    }
    if (writesCommon) {
      why.add(DrbdPaths.GLOBAL + " is not as declared");
      commands.add(Command.put(DrbdConfig.global()));
    }
    if (facts.isStockServiceEnabled()) {
      why.add("drbd.service would start every resource at boot");
      // not stopped: that would take down resources that are not Cairn's
      commands.add(Command.exec("systemctl", "disable", "drbd.service"));
    }
    return commands.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Step.node("drbd", "setup", node)
                .says("Load the DRBD module and write its common settings", String.join("; ", why))
                .guard(DrbdGuards.isEight())
                .runs(commands)
                .needs(NodeCondition.PACKAGES.on(node))
                .provides(done(node))
                .build());
  }

  private List<Command> guardBackingDisks() {
    return DeclaredResources.on(cluster, node).stream()
        .filter(
            resource ->
                facts
                    .file(DrbdPaths.resource(resource.name()))
                    .filter(file -> file.isOurs() && file.hasExternalMetadata())
                    .isPresent())
        .flatMap(resource -> ExternalMetadata.of(resource, node, cluster).stream())
        .map(ExternalMetadata::guard)
        .toList();
  }

  /**
   * The condition that Pacemaker no longer manages the node, so that its settings may be removed.
   */
  static Condition personDecides(NodeName node) {
    return NodeCondition.MANUAL_FAILOVER.on(node);
  }

  /**
   * Ends Pacemaker's control when the cluster file declares manual failover.
   *
   * @param before the nodes that leave Pacemaker earlier; the last node still has its configuration
   */
  public Optional<Step> handBack(List<NodeName> before) {
    if (!facts.isDecidedByPacemaker() || cluster.failover() != Failover.MANUAL) {
      return Optional.empty();
    }
    return Optional.of(
        Step.node("drbd", "hand-back", node)
            .says(
                "Switch to manual failover: stop Pacemaker, and leave all resources running",
                "the cluster file declares 'failover: manual'")
            .mark(PlanSymbol.CHANGE)
            .runs(Command.script(FencePeer.HAND_BACK))
            .needs(before.stream().map(NodeSetup::personDecides).toList())
            .provides(personDecides(node))
            .build());
  }

  private void put(ManagedFile file, List<Command> commands, List<String> why) {
    if (!file.isIn(facts.node())) {
      why.add(file.path() + " is not as declared");
      commands.add(Command.put(file));
    }
  }

  private boolean isGlobalOurs() {
    return facts
        .file(DrbdPaths.GLOBAL)
        .filter(file -> file.text().equals(DrbdConfig.global().text()))
        .isPresent();
  }
}
