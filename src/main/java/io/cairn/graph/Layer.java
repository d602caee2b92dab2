package io.cairn.graph;

import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.policy.SnapshotSchedule;
import io.cairn.graph.unit.Size;
import java.util.List;
import java.util.Optional;

/**
 * One layer of the cluster, with a name, a type, and another layer or a disk below it.
 *
 * <p>The set is sealed, so that the compiler finds every place that must handle a new type.
 */
public sealed interface Layer
    permits ExistingLayer, Partition, Raid, LvmLayer, Drbd, FileSystem, TopLayer, Luks {
  /** Its name, unique in the cluster. */
  LayerName name();

  /** The layers or disks directly below. */
  Below over();

  /** The devices that it also occupies, but that hold none of its data. */
  default Below beside() {
    return new Below.Undeclared();
  }

  /** The nodes that the file declares for it; empty if they follow from the layer below. */
  default List<NodeName> declaredNodes() {
    return List.of();
  }

  /** The previous name, which it may still have on a node; empty if the file declares none. */
  default Optional<LayerName> was() {
    return Optional.empty();
  }

  /** Its snapshot schedules. */
  default List<SnapshotSchedule> snapshots() {
    return List.of();
  }

  /** The stable identifier of its type, as in JSON output. */
  String type();

  /** The type name that the manual uses, for human-readable text. */
  default String typeName() {
    return this instanceof Vip ? "vip" : type();
  }

  /** The declared size; empty if the size is derived. */
  default Optional<Size> fixedSize() {
    return Optional.empty();
  }

  /** Whether the layer has {@code existing: true}: Cairn never changes or removes the object. */
  default boolean isExisting() {
    return false;
  }
}
