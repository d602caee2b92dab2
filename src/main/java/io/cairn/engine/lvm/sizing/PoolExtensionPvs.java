package io.cairn.engine.lvm.sizing;

import io.cairn.contract.Context;
import io.cairn.contract.step.Command;
import io.cairn.engine.lvm.state.Lv;
import io.cairn.engine.lvm.state.LvmFacts;
import io.cairn.engine.lvm.state.Vg;
import io.cairn.engine.lvm.state.VgLayers;
import io.cairn.graph.ThinPool;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Extents;
import java.util.List;
import java.util.Optional;

/**
 * The physical volumes that a thin pool's autoextend may use.
 *
 * <p>dmeventd(8) takes any free extents of the group, whatever devices are declared. That includes
 * a cache SSD, whose loss would then destroy every volume of the pool. The policy {@code cling}
 * keeps the pool on its current devices (lvm(8), {@code --alloc}).
 */
public record PoolExtensionPvs(LayerName group, LayerName pool, LvmFacts facts) {
  /** Whether the pool is pinned to devices, and the group has others on the node. */
  public static boolean isLimited(ThinPool pool, VgLayers layers, NodeName node, Context context) {
    List<DevicePath> on = ExtentAllocation.place(pool.on(), node, context);
    return !on.isEmpty()
        && (layers.isExisting() || !on.containsAll(context.devicesBelow(layers.group(), node)));
  }

  /** Sets the policy. LVM does not allow that for the metadata, which takes an extent or two. */
  public static Command keep(LayerName group, LayerName pool) {
    String path = group + "/" + pool;
    return Command.exec("lvchange", "--alloc", "cling", "--", path, path + "_tdata");
  }

  private Optional<Lv> data() {
    return facts.volume(group, pool + "_tdata");
  }

  /** Whether the pool's data has the cling policy; true if LVM does not report that volume. */
  public boolean isKept() {
    return data().filter(data -> !data.clings()).isEmpty();
  }

  /** The extents available to autoextend; empty if LVM does not show the group. */
  public Optional<Extents> free() {
    return data()
        .map(data -> facts.free(group, data))
        .orElseGet(() -> facts.group(group).map(Vg::free));
  }
}
