package io.cairn.engine.machine;

import io.cairn.contract.Context;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.CreateIfMissing;
import io.cairn.contract.step.Guard;
import io.cairn.graph.FileSystem;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Size;
import java.util.List;
import java.util.Optional;

/** The boot disk of a VM: its guards, and the commands that write an image to it. */
sealed interface VmDisk permits DeviceDisk, FileDisk {
  /** The disk of that VM on that node. */
  static VmDisk of(VirtualMachine layer, NodeName node, Context context) {
    return context.cluster().lowerLayers(layer).getFirst() instanceof FileSystem below
        ? new FileDisk(layer, below, node, context)
        : new DeviceDisk(layer, node, context.devicesBelow(layer, node).getFirst(), context);
  }

  /** The path on the node. */
  String path();

  /** The content that the survey found. */
  VmDiskContent content(NodeFacts facts);

  /** The command that makes the disk unreadable for the node's users; empty if it is already. */
  default Optional<Command> restrict(NodeFacts facts) {
    return Optional.empty();
  }

  /** The parent directories in which users other than root could replace the disk. */
  default List<String> writableDirectories(NodeFacts facts) {
    return List.of();
  }

  /** The start of the disk's element in the domain XML, with driver and source. */
  String source();

  /** The planned size; empty if unknown. */
  Optional<Size> size();

  /** A command that prints the size in bytes, once all lower layers have grown. */
  String measured();

  /** Shell that grows the disk to its declared size while the VM is off; empty if not needed. */
  default String growing() {
    return "";
  }

  /** The disk is the declared one, and is active on this node. */
  List<Guard> isTheOneMeant();

  /** The disk is complete, so that the VM can boot. */
  Guard isWhole();

  /** The guards of {@link #write}. */
  List<Guard> isWritable();

  /**
   * Writes the image; after an interruption {@link #isWhole} does not hold. Empty for an installer,
   * which needs only a blank device.
   */
  List<Command> write();

  /** The guards of {@link #remove}. */
  List<Guard> isRemovable();

  /** Destroys the disk. */
  List<Command> remove();

  /** The disk is destroyed. */
  Guard isGone();

  /** The condition for a disk that the survey could not read. */
  default CreateIfMissing unlessWhole() {
    return new CreateIfMissing("its disk", isWhole());
  }
}
