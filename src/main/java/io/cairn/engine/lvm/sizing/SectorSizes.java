package io.cairn.engine.lvm.sizing;

import io.cairn.contract.Context;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Below;
import io.cairn.graph.Below.Backing;
import io.cairn.graph.ThinPool;
import io.cairn.graph.VolumeGroup;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Size;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The logical sector sizes of a group's devices. LVM refuses to mix them in a group (lvm.conf(5),
 * {@code allow_mixed_block_sizes}), but would say so only after the arrays below are created.
 */
public record SectorSizes(VolumeGroup group, NodeName node, Context context) {
  /** The finding if the group's declared devices have different sector sizes. */
  public Optional<Finding> mixed() {
    Map<String, Size> sizes = new LinkedHashMap<>();
    for (Backing backing : context.cluster().allBelow(group, node)) {
      of(backing).ifPresent(size -> sizes.put(backing.text(), size));
    }
    if (Set.copyOf(sizes.values()).size() < 2) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.error(Code.LVM_MIXED_SECTOR_SIZES)
            .at(Location.on(node, group.name()))
            .saw(
                sizes.entrySet().stream()
                    .map(each -> each.getKey() + ": " + each.getValue().bytes() + " bytes")
                    .collect(Collectors.joining("; ")),
                "the same logical sector size on all devices")
            .because(
                "LVM refuses to mix them in one volume group: a file system could become"
                    + " unreadable when its logical volume moves to the other device.",
                "Declare one volume group per sector size. Many disks can be reformatted to"
                    + " another sector size, which erases them: see nvme-format(1) and hdparm(8),"
                    + " --set-sector-size."));
  }

  private boolean hasDevice(Backing backing) {
    return !(backing instanceof Below.OnLayer(var name)
        && (context.cluster().layer(name) instanceof VolumeGroup
            || context.cluster().layer(name) instanceof ThinPool));
  }

  private Optional<Size> shown(Backing backing) {
    return context
        .facts(node)
        .flatMap(facts -> facts.blocks().at(context.device(backing, node)))
        .flatMap(device -> device.sector());
  }

  /**
   * The sector size that the node reports. A device yet to be created gets the largest of its lower
   * devices, as in the kernel.
   */
  private Optional<Size> of(Backing backing) {
    Optional<Size> there = hasDevice(backing) ? shown(backing) : Optional.empty();
    if (there.isPresent() || !(backing instanceof Below.OnLayer(var name))) {
      return there;
    }
    List<Backing> below = context.cluster().allBelow(context.cluster().layer(name), node);
    return below.stream().flatMap(lower -> of(lower).stream()).max(Comparator.naturalOrder());
  }
}
