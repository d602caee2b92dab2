package io.cairn.graph;

import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import java.util.List;

/**
 * An LVM volume group.
 *
 * @param isExisting whether it is the administrator's: Cairn manages only its own volumes in it. It
 *     is then over disks, existing devices, or nothing.
 */
public record VolumeGroup(
    LayerName name, Below over, List<NodeName> declaredNodes, boolean isExisting)
    implements LvmLayer {
  public VolumeGroup {
    declaredNodes = List.copyOf(declaredNodes);
  }

  @Override
  public String type() {
    return "vg";
  }
}
