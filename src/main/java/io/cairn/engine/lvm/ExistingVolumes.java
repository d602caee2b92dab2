package io.cairn.engine.lvm;

import io.cairn.contract.Context;
import io.cairn.contract.ExistingEngine;
import io.cairn.contract.Health;
import io.cairn.contract.LayerState;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.engine.lvm.state.Lv;
import io.cairn.engine.lvm.state.LvmFacts;
import io.cairn.graph.ExistingLayer;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.storage.ExistingDevice;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The engine for logical volumes with {@code existing: true}. Their group has the probes. */
public final class ExistingVolumes extends ExistingEngine {
  public ExistingVolumes() {
    super(ExistingDevice.Volume.class);
  }

  @Override
  public String name() {
    return "existing-volumes";
  }

  @Override
  protected LayerState state(ExistingLayer layer, NodeName node, NodeFacts facts, Context context) {
    LayerName group = new LayerName(context.cluster().below(layer, node).text());
    return facts
        .blocks()
        .at(context.device(layer, node))
        .map(device -> withHealth(present(layer, node, device), group, LvmFacts.of(facts)))
        .orElseGet(
            () -> failed(layer, node, "not active in " + group, unavailable(layer, group, node)));
  }

  /** A damaged volume still has its device, and so has a thin volume in a full pool. */
  private static LayerState withHealth(LayerState present, LayerName group, LvmFacts facts) {
    Optional<Lv> volume = facts.volume(group, present.layer().text());
    Optional<Lv> pool = volume.flatMap(Lv::pool).flatMap(name -> facts.volume(group, name));
    return Stream.concat(volume.stream(), pool.stream())
        .filter(one -> !one.health().isEmpty())
        .findFirst()
        .map(
            ill ->
                new LayerState(
                    present.layer(),
                    present.node(),
                    Health.DEGRADED,
                    present.activity(),
                    present.detail() + ", " + ill.health(),
                    Optional.empty(),
                    List.of(unhealthy(present, group, ill))))
        .orElse(present);
  }

  /** Only a warning: the administrator repairs the volume, and it blocks no plan. */
  private static Finding unhealthy(LayerState state, LayerName group, Lv ill) {
    return Finding.warning(Code.LVM_LV_UNHEALTHY)
        .at(Location.on(state.node(), group, state.layer()))
        .saw(ill.name() + ": " + ill.health(), "an empty lv_health_status")
        .because(
            "A volume with 'existing: true', or its pool, is damaged or full. Cairn does not repair it.",
            "See lvmthin(7), lvmraid(7):\n  lvs --all --options lv_name,lv_attr,lv_health_status "
                + group);
  }

  private static Finding unavailable(ExistingLayer layer, LayerName group, NodeName node) {
    return Finding.error(Code.LVM_EXISTING_LV_UNAVAILABLE)
        .at(Location.on(node, group, layer.name()))
        .saw("no such device", "an active logical volume")
        .because(
            "Cairn does not create or activate a logical volume that has 'existing: true'.",
            "Give the layer the name of the logical volume, or activate that volume. On "
                + node
                + ":\n  lvs "
                + group);
  }
}
