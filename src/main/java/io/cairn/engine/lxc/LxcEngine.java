package io.cairn.engine.lxc;

import io.cairn.contract.Activatable;
import io.cairn.contract.Context;
import io.cairn.contract.GuestEngine;
import io.cairn.contract.LayerGuide;
import io.cairn.contract.LayerState;
import io.cairn.contract.RehearsalCommands;
import io.cairn.contract.Requirements;
import io.cairn.contract.Workload;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.readiness.HealthCheck;
import io.cairn.contract.readiness.Monitored;
import io.cairn.contract.readiness.ReadinessProbe;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.graph.Lxc;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The engine for LXC system containers. */
public final class LxcEngine implements Activatable, Workload, GuestEngine, Monitored {
  private static final String IDS = "container ids";

  @Override
  public String name() {
    return "lxc";
  }

  @Override
  public boolean owns(Layer layer) {
    return layer instanceof Lxc;
  }

  // listed explicitly, because lxc only recommends them: uidmap for mapped UIDs; apparmor, without
  // whose parser LXC refuses its default profile on a kernel with AppArmor enabled; the rest
  // download and unpack images
  @Override
  public Requirements requirements(Layer layer, Cluster cluster) {
    return new Requirements(
        List.of("lxc", "uidmap", "apparmor", "wget", "ca-certificates", "xz-utils", "zstd"),
        List.of("veth"));
  }

  @Override
  public LayerGuide guide(Layer layer, Cluster cluster) {
    return new ContainerGuide(container(layer), cluster);
  }

  @Override
  public Optional<Layer> snapshotSource(Layer layer, Cluster cluster) {
    ContainerPaths place = ContainerPaths.of(container(layer), cluster);
    return Optional.of(place.hasSubvolumes() ? layer : place.below());
  }

  @Override
  public Optional<HealthCheck> healthCheck(Layer layer, NodeName node, Cluster cluster) {
    Lxc container = container(layer);
    return LxcShell.ready(container)
        .map(test -> ReadinessProbe.healthCheck(container, test, cluster));
  }

  @Override
  public boolean isUp(Layer layer, NodeName node, Context context) {
    return context
        .facts(node)
        .filter(facts -> ContainerFacts.of((Lxc) layer, node, context, facts).isUp())
        .isPresent();
  }

  @Override
  public List<Probe> probes(Cluster cluster, NodeName node) {
    return LxcProbes.of(cluster, node);
  }

  @Override
  public List<Step> plan(Context context) {
    List<Step> steps = new ArrayList<>();
    IdRange ids = SubIdAllocation.choose(context);
    for (NodeName node : context.cluster().nodes().keySet()) {
      context
          .facts(node)
          .ifPresent(
              facts -> {
                List<Lxc> layers = LxcProbes.on(context.cluster(), node);
                if (layers.stream().anyMatch(LxcEngine::isUnprivileged)) {
                  allot(SubIdAllocation.of(facts).missing(ids), ids, node).ifPresent(steps::add);
                }
                if (hasTrials(context.cluster(), node)) {
                  ContainerRestoreCheck.install(node, facts).ifPresent(steps::add);
                }
                layers.forEach(
                    layer ->
                        steps.addAll(
                            new ContainerPlanner(layer, node, context, facts, ids).steps()));
                SubvolumeSchedule.on(node, context.cluster())
                    .forEach(schedule -> schedule.plan(node, context).ifPresent(steps::add));
              });
    }
    return List.copyOf(steps);
  }

  /** Whether containers on that node are restore-tested or rehearsed. */
  static boolean hasTrials(Cluster cluster, NodeName node) {
    return LxcProbes.on(cluster, node).stream()
        .anyMatch(layer -> cluster.backup().isPresent() || layer.rehearsal().isPresent());
  }

  private static Optional<Step> allot(List<String> files, IdRange ids, NodeName node) {
    if (files.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        Step.node(IDS.replace(' ', '-'), "allot", node)
            .says(
                "Allocate the subordinate IDs from "
                    + ids.start()
                    + " upward to root, for containers",
                String.join(" and ", files) + " have no such entry")
            .mark(PlanSymbol.CREATE)
            .runs(
                files.stream().map(file -> Command.put(SubIdAllocation.block(file, ids))).toList())
            .needs(NodeCondition.PACKAGES.on(node))
            .provides(NodeCondition.CONTAINER_IDS.on(node))
            .build());
  }

  @Override
  public List<Step> destroy(Layer layer, Context context) {
    return new ContainerRemoval(container(layer), context).steps();
  }

  @Override
  public List<Step> start(Layer layer, NodeName node, Context context) {
    return List.of(new ContainerLifecycle(container(layer), node, context).start());
  }

  @Override
  public List<Step> stop(Layer layer, NodeName node, Context context) {
    return List.of(new ContainerLifecycle(container(layer), node, context).stop());
  }

  @Override
  public Optional<String> files(Layer layer, Context context) {
    return Optional.of(ContainerPaths.of(container(layer), context.cluster()).home());
  }

  @Override
  public Optional<String> inside(Layer layer, String command) {
    return Optional.of(LxcShell.attach(container(layer)) + " sh -c " + Shell.quote(command));
  }

  @Override
  public Optional<String> restoreCheck(Layer layer, String copy, Context context) {
    return files(layer, context)
        .map(home -> ContainerRestoreCheck.run(container(layer), copy + Shell.quote(home)));
  }

  @Override
  public Optional<RehearsalCommands> rehearsal(
      Layer layer, String copy, NodeName node, Context context) {
    return files(layer, context)
        .map(home -> ContainerRestoreCheck.rehearse(container(layer), copy + Shell.quote(home)));
  }

  @Override
  public List<LayerState> states(Context context) {
    return LxcProbes.all(context.cluster()).stream()
        .flatMap(layer -> new ContainerStates(layer, context).all().stream())
        .toList();
  }

  @Override
  public List<Finding> check(Context context) {
    List<Finding> findings = new ArrayList<>(LxcRules.of(context));
    for (NodeName node : context.cluster().nodes().keySet()) {
      context
          .facts(node)
          .ifPresent(
              facts -> {
                SubvolumeSchedule.on(node, context.cluster())
                    .forEach(schedule -> findings.addAll(schedule.findings(node, context, facts)));
                LxcProbes.on(context.cluster(), node)
                    .forEach(layer -> findings.addAll(ContentRules.of(layer, node, facts)));
                findings.addAll(new UndeclaredContainers(node, context, facts).findings());
              });
    }
    return List.copyOf(findings);
  }

  /**
   * The prerequisites of every container step on a node: tools, subordinate IDs, the mounted file
   * system.
   */
  static Set<Condition> basis(Lxc layer, NodeName node, Context context) {
    Set<Condition> basis = new HashSet<>(context.belowReady(layer, node));
    basis.add(NodeCondition.PACKAGES.on(node));
    if (isUnprivileged(layer)) {
      basis.add(NodeCondition.CONTAINER_IDS.on(node));
    }
    context
        .cluster()
        .lowerLayers(layer)
        .forEach(lower -> basis.add(Condition.active(lower.name(), node)));
    return basis;
  }

  static Optional<IdRange> range(Lxc layer, IdRange ids) {
    return isUnprivileged(layer) ? Optional.of(ids) : Optional.empty();
  }

  static boolean isUnprivileged(Lxc layer) {
    return switch (layer.privilege()) {
      case UNPRIVILEGED -> true;
      case PRIVILEGED -> false;
    };
  }

  private static Lxc container(Layer layer) {
    if (layer instanceof Lxc lxc) {
      return lxc;
    }
    throw new IllegalArgumentException("This is a bug in Cairn: no container: " + layer.name());
  }
}
