package io.cairn.engine.luks;

import io.cairn.contract.Activatable;
import io.cairn.contract.Alerting;
import io.cairn.contract.BlockConsumer;
import io.cairn.contract.BlockProvider;
import io.cairn.contract.Context;
import io.cairn.contract.FailbackCheck;
import io.cairn.contract.LayerGuide;
import io.cairn.contract.LayerState;
import io.cairn.contract.Requirements;
import io.cairn.contract.Shrinking;
import io.cairn.contract.fact.DeviceNames;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.Units;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.Cluster;
import io.cairn.graph.FirewallPorts;
import io.cairn.graph.Layer;
import io.cairn.graph.Luks;
import io.cairn.graph.PortPurpose;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Size;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The engine for encrypted block devices. */
public final class LuksEngine
    implements Activatable, Alerting, BlockProvider, BlockConsumer, FailbackCheck.Source {
  @Override
  public String name() {
    return "luks";
  }

  @Override
  public boolean owns(Layer layer) {
    return layer instanceof Luks;
  }

  @Override
  public Requirements requirements(Layer layer, Cluster cluster) {
    Stream<String> sealing =
        switch (((Luks) layer).unlock()) {
          case Luks.KeyFile _ -> Stream.of();
          case Luks.Tpm _ -> Stream.of("clevis", "clevis-tpm2");
          case Luks.TangAt _, Luks.TangOnNode _ -> Stream.of("clevis");
        };
    return new Requirements(
        Stream.concat(Stream.of("cryptsetup-bin", "dmsetup"), sealing).toList(),
        List.of("dm_crypt"));
  }

  @Override
  public LayerGuide guide(Layer layer, Cluster cluster) {
    return new LuksGuide((Luks) layer);
  }

  @Override
  public List<Probe> probes(Cluster cluster, NodeName node) {
    List<Probe> probes = new ArrayList<>();
    for (Luks layer : Luks.among(cluster.bottomUpOn(node))) {
      probes.add(LuksFacts.probe(layer, node, cluster));
      probes.add(LuksScript.FILE.probe());
      probes.add(Probe.file(Units.path(LuksUnits.key(layer))));
      probes.add(Probe.file(Units.path(LuksUnits.mapping(layer))));
    }
    if (!Luks.servedBy(node, cluster).isEmpty()) {
      probes.addAll(TangServer.probes());
    }
    return probes.stream().distinct().toList();
  }

  @Override
  public List<FirewallPorts> ports(NodeName node, Context context) {
    Cluster cluster = context.cluster();
    List<NodeName> clients =
        Luks.servedBy(node, cluster).stream()
            .flatMap(layer -> cluster.nodesOf(layer).stream())
            .toList();
    return clients.isEmpty()
        ? List.of()
        : List.of(
            FirewallPorts.toNodes(
                PortPurpose.TANG.label(),
                FirewallPorts.Transport.TCP,
                TangServer.PORT,
                TangServer.PORT,
                clients,
                cluster));
  }

  @Override
  public List<Step> plan(Context context) {
    List<Luks> layers = Luks.among(context.cluster().bottomUp());
    List<Step> steps = new ArrayList<>();
    layers.stream()
        .flatMap(layer -> layer.keyServer(context.cluster()).stream())
        .distinct()
        .forEach(node -> new TangServer(node, context).step().ifPresent(steps::add));
    for (Luks layer : layers) {
      List<LuksView> views = LuksView.all(layer, context);
      // a silent node may have the only key
      if (views.size() == context.cluster().nodesOf(layer).size()) {
        steps.addAll(new KeyPlanner(views).steps());
        views.stream()
            .filter(LuksView::isWanted)
            .forEach(
                view -> steps.addAll(new LuksPlanner(layer, view.node(), context).steps(view)));
      }
    }
    return List.copyOf(steps);
  }

  @Override
  public List<Step> destroy(Layer layer, Context context) {
    return LuksView.all((Luks) layer, context).stream()
        .filter(_ -> context.mayDestroy(layer))
        .flatMap(view -> new LuksRemoval(view).steps().stream())
        .toList();
  }

  @Override
  public List<Step> start(Layer layer, NodeName node, Context context) {
    return Units.startsAtBoot(layer, context.cluster())
        ? List.of()
        : List.of(new LuksPlanner((Luks) layer, node, context).open());
  }

  @Override
  public List<Step> stop(Layer layer, NodeName node, Context context) {
    return Units.startsAtBoot(layer, context.cluster())
        ? List.of()
        : List.of(new LuksPlanner((Luks) layer, node, context).close());
  }

  @Override
  public Optional<Finding> startObstacle(Layer layer, NodeName node, Context context) {
    return LuksView.of((Luks) layer, node, context)
        .flatMap(view -> new LuksRules(view).withoutKey());
  }

  @Override
  public Optional<DevicePath> device(Layer layer, NodeName node, Context context) {
    return DeviceNames.of(layer, node, context.cluster());
  }

  @Override
  public Optional<Size> size(Layer layer, NodeName node, Context context) {
    return BlockProvider.super
        .size(layer, node, context)
        .or(() -> context.size(context.cluster().below(layer, node), node).map(Luks::usable));
  }

  @Override
  public Optional<Size> sizeGrown(Layer layer, NodeName node, Context context) {
    LuksPlanner planner = new LuksPlanner((Luks) layer, node, context);
    return planner.grown().or(planner::current).or(planner::available);
  }

  @Override
  public Shrinking shrinking(Layer layer, NodeName node, Size device, Context context) {
    return Shrinking.unsupported(layer);
  }

  @Override
  public Optional<String> backingRenameObstacle(Layer layer, NodeName node, Context context) {
    return Optional.of("the encrypted device " + layer.name() + " is unlocked by that name");
  }

  @Override
  public List<LayerState> states(Context context) {
    return Luks.among(context.cluster().bottomUp()).stream()
        .flatMap(
            layer ->
                context.cluster().nodesOf(layer).stream()
                    .map(node -> LuksStates.of(layer, node, context)))
        .toList();
  }

  @Override
  public List<Finding> check(Cluster cluster) {
    return Luks.among(cluster.bottomUp()).stream()
        .filter(layer -> layer.unlock() instanceof Luks.KeyFile)
        .map(LuksRules::keyFile)
        .toList();
  }

  @Override
  public List<Finding> check(Context context) {
    return context.onEachNode(
        node ->
            Luks.among(context.cluster().bottomUpOn(node)).stream()
                .filter(_ -> context.facts(node).isPresent())
                .flatMap(
                    layer ->
                        LuksView.of(layer, node, context)
                            .map(view -> new LuksRules(view).finding().stream())
                            .orElseGet(() -> Stream.of(LuksRules.unknown(layer, node))))
                .toList());
  }

  @Override
  public List<Alerting.Alert> alerts(NodeName node, Cluster cluster) {
    return Luks.among(cluster.bottomUpOn(node)).stream()
        .map(
            layer ->
                new Alerting.Alert(
                    layer.name(),
                    "warning",
                    new Alerting.Notice(
                        "key-unavailable", node + " cannot unseal the key of " + layer.name()),
                    new Alerting.Notice(
                        "key-available", node + " can unseal the key of " + layer.name()),
                    "at=/run/cairn/luks/%s; [ -s $at.key ] && [ ! -e $at.typed ] && [ ! -e $at.refused ] || echo 'Check the TPM or the Tang server.'"
                        .formatted(layer.name()),
                    Duration.ofMinutes(5)))
        .toList();
  }

  @Override
  public List<FailbackCheck> failbackChecks(List<Layer> moving, NodeName node, Cluster cluster) {
    return Luks.among(moving).stream()
        .map(
            layer ->
                new FailbackCheck(
                    List.of(Code.LUKS_LOCKED, Code.LUKS_STANDBY_WAITS),
                    "[ -s /run/cairn/luks/%1$s.key ] || echo 'the key of %1$s is missing'"
                        .formatted(layer.name())))
        .toList();
  }
}
