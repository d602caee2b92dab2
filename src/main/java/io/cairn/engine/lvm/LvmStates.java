package io.cairn.engine.lvm;

import io.cairn.contract.Activity;
import io.cairn.contract.Context;
import io.cairn.contract.Health;
import io.cairn.contract.LayerState;
import io.cairn.diagnostic.Finding;
import io.cairn.engine.lvm.check.LvRules;
import io.cairn.engine.lvm.check.PoolRules;
import io.cairn.engine.lvm.check.VgRules;
import io.cairn.engine.lvm.sizing.Overcommitment;
import io.cairn.engine.lvm.sizing.PoolExtensionPvs;
import io.cairn.engine.lvm.sizing.PoolUsageLog;
import io.cairn.engine.lvm.state.Lv;
import io.cairn.engine.lvm.state.LvmFacts;
import io.cairn.engine.lvm.state.Vg;
import io.cairn.engine.lvm.state.VgLayers;
import io.cairn.graph.InVolumeGroup;
import io.cairn.graph.Layer;
import io.cairn.graph.LogicalVolume;
import io.cairn.graph.ThinPool;
import io.cairn.graph.ThinVolume;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Size;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The status of a volume group and its volumes on their nodes. */
record LvmStates(VgLayers layers, Context context) {

  List<LayerState> all() {
    List<LayerState> states = new ArrayList<>();
    for (NodeName node : context.cluster().nodesOf(layers.group())) {
      Optional<LvmFacts> facts = context.facts(node).map(LvmFacts::of);
      states.add(
          facts
              .map(f -> group(node, f))
              .orElseGet(() -> unknown(layers.group(), node, "the node does not answer")));
      for (InVolumeGroup layer : layers.all()) {
        states.add(
            facts
                .map(f -> volume(layer, node, f))
                .orElseGet(() -> unknown(layer, node, "the node does not answer")));
      }
    }
    return List.copyOf(states);
  }

  private static LayerState unknown(Layer layer, NodeName node, String why) {
    return state(layer, node, Health.UNKNOWN, Activity.UNKNOWN, why, Optional.empty(), List.of());
  }

  private static LayerState state(
      Layer layer,
      NodeName node,
      Health health,
      Activity activity,
      String detail,
      Optional<LayerState.Fill> fill,
      List<Finding> findings) {
    return new LayerState(layer.name(), node, health, activity, detail, fill, findings);
  }

  private VgRules rules(NodeName node, LvmFacts facts) {
    return new VgRules(layers, node, context, facts);
  }

  /** The state without facts: LVM does not answer, or the group is active on another node. */
  private Optional<LayerState> silent(Layer layer, NodeName node, LvmFacts facts) {
    if (facts.unknown().isPresent()) {
      return Optional.of(unknown(layer, node, facts.unknown().get()));
    }
    boolean rests =
        layers.isReplicated()
            && facts.group(layers.name()).isEmpty()
            && !context.activeOn(layers.group()).contains(node);
    if (rests) {
      return Optional.of(
          state(layer, node, Health.OK, Activity.STANDBY, "", Optional.empty(), List.of()));
    }
    return facts.hides(layers, context.devicesBelow(layers.group(), node))
        ? Optional.of(
            state(
                layer,
                node,
                Health.ABSENT,
                Activity.idle("not in use"),
                "the DRBD resource below is not primary",
                Optional.empty(),
                List.of()))
        : Optional.empty();
  }

  private LayerState group(NodeName node, LvmFacts facts) {
    return silent(layers.group(), node, facts)
        .orElseGet(
            () -> {
              List<Finding> wrong = rules(node, facts).forGroup();
              return facts
                  .group(layers.name())
                  .map(group -> group(node, group, wrong))
                  .orElseGet(
                      () ->
                          state(
                              layers.group(),
                              node,
                              wrong.isEmpty() ? Health.ABSENT : Health.FAILED,
                              Activity.ABSENT,
                              "volume group not found",
                              Optional.empty(),
                              wrong));
            });
  }

  private LayerState group(NodeName node, Vg group, List<Finding> wrong) {
    Health health = worst(wrong, group.missing() > 0 ? Health.FAILED : Health.OK);
    Size used = new Size(group.total().size().bytes() - group.free().size().bytes());
    return state(
        layers.group(),
        node,
        health,
        Activity.inUse("present"),
        group.free().size() + " free",
        Optional.of(new LayerState.Fill(used, group.total().size())),
        wrong);
  }

  private static Health worst(List<Finding> wrong, Health otherwise) {
    if (wrong.stream().anyMatch(f -> f.severity() == Finding.Severity.ERROR)) {
      return Health.FAILED;
    }
    return wrong.isEmpty() || otherwise != Health.OK ? otherwise : Health.DEGRADED;
  }

  private LayerState volume(InVolumeGroup layer, NodeName node, LvmFacts facts) {
    return silent(layer, node, facts)
        .orElseGet(
            () -> {
              List<Finding> wrong =
                  new ArrayList<>(new LvRules(layer, layers, node, context, facts).findings());
              if (layer instanceof ThinVolume thin) {
                wrong.addAll(
                    new ThinSchedule(thin, context.cluster()).findings(node, context, facts));
              }
              return facts
                  .volume(layers.name(), layer.name().text())
                  .map(volume -> volume(layer, node, volume, facts, wrong))
                  .orElseGet(
                      () ->
                          state(
                              layer,
                              node,
                              Health.ABSENT,
                              Activity.ABSENT,
                              "logical volume not found in " + layers.name(),
                              Optional.empty(),
                              wrong));
            });
  }

  private LayerState volume(
      Layer layer, NodeName node, Lv volume, LvmFacts facts, List<Finding> wrong) {
    boolean wanted = context.activeOn(layers.group()).contains(node);
    Health health = volume.isActive() == wanted ? Health.OK : Health.DEGRADED;
    List<String> detail = new ArrayList<>();
    detail.add(volume.size().toString());
    volume.cache().map(cache -> cacheWords(volume, cache)).ifPresent(detail::add);
    if (layer instanceof ThinPool pool) {
      detail.add("metadata " + PoolRules.percent(volume.fill().metadata()));
      detail.add(growth(pool, volume, facts));
      overcommitted(pool, volume).ifPresent(detail::add);
    }
    if (layer instanceof ThinVolume thin) {
      new ThinSchedule(thin, context.cluster())
          .inWords(node, context, facts)
          .ifPresent(detail::add);
    }
    return state(
        layer,
        node,
        worst(wrong, health),
        volume.isActive() ? Activity.inUse("active") : Activity.idle("inactive"),
        String.join(", ", detail),
        fill(layer, volume, facts),
        wrong);
  }

  private Optional<String> overcommitted(ThinPool pool, Lv volume) {
    var sum = new Overcommitment(layers.thinVolumes(pool), volume.size());
    return sum.isThere() ? Optional.of(sum.percent() + " % provisioned") : Optional.empty();
  }

  private String growth(ThinPool pool, Lv volume, LvmFacts facts) {
    if (!pool.autoExtend().isOn()) {
      return "autoextend off";
    }
    String spaceText =
        new PoolExtensionPvs(layers.name(), pool.name(), facts)
            .free()
            .map(free -> free.size().toString())
            .orElse("unknown space");
    return volume.monitoring() == Lv.Monitoring.WATCHED
        ? "autoextend at " + pool.autoExtend().at() + " with " + spaceText + " free"
        : "not monitored";
  }

  private static String cacheWords(Lv volume, Lv.CacheUse cache) {
    String hits =
        "hits: reads "
            + cache.readHitPercent().map(p -> p + " %").orElse("none")
            + ", writes "
            + cache.writeHitPercent().map(p -> p + " %").orElse("none");
    String dirty =
        cache.dirty() == 0
            ? ""
            : ", "
                + volume
                    .chunk()
                    .map(c -> new Size(c.bytes() * cache.dirty()).toString())
                    .orElse(cache.dirty() + " blocks")
                + " dirty";
    return "cached " + cache.mode() + ", " + hits + dirty;
  }

  /** The usage of a pool, or the mapped part of a thin volume. */
  private Optional<LayerState.Fill> fill(Layer layer, Lv volume, LvmFacts facts) {
    return layer instanceof LogicalVolume
        ? Optional.empty()
        : volume
            .fill()
            .data()
            .map(
                percent ->
                    new LayerState.Fill(
                        new Size((long) (volume.size().bytes() * (percent / 100))),
                        volume.size(),
                        layer instanceof ThinPool pool
                            ? PoolUsageLog.pace(pool, layers, volume, facts)
                            : Optional.empty()));
  }
}
