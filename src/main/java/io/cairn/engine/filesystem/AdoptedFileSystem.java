package io.cairn.engine.filesystem;

import io.cairn.contract.Context;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.Step;
import io.cairn.graph.FileSystem;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.storage.FileSystemFormat;
import java.util.Optional;

/**
 * A file system that Cairn did not create, and that is mounted as declared. The hand-over gives it
 * the layer's label, by which Cairn recognizes it from then on.
 *
 * @param previousLabel an empty string if it has none
 */
public record AdoptedFileSystem(FileSystem layer, DevicePath device, String previousLabel) {
  /** Empty unless a hand-over has to label the layer's file system on that node. */
  public static Optional<AdoptedFileSystem> of(FileSystem layer, NodeName node, Context context) {
    return context
        .facts(node)
        .filter(_ -> context.isAdopting() && layer.format() != FileSystemFormat.GFS2)
        .map(FileSystemFacts::of)
        .flatMap(facts -> of(layer, context.deviceBelow(layer, node), facts));
  }

  private static Optional<AdoptedFileSystem> of(
      FileSystem layer, DevicePath device, FileSystemFacts facts) {
    boolean isMounted =
        facts
            .node()
            .mounts()
            .at(layer.mount())
            .flatMap(facts::source)
            .filter(source -> facts.node().blocks().at(device).equals(Optional.of(source)))
            .isPresent();
    return facts
        .content(device)
        .filter(_ -> isMounted)
        .flatMap(
            content ->
                content instanceof DeviceSignature.Holds holds
                        && holds.type().equals(layer.format().word())
                        && !FileSystemRules.isOurs(holds, layer)
                    ? Optional.of(new AdoptedFileSystem(layer, device, holds.label().orElse("")))
                    : Optional.empty());
  }

  public String label() {
    return Label.of(layer);
  }

  /**
   * The step that sets the layer's label, after that command: once labeled, it is not planned
   * again.
   */
  public Step.Builder labelStep(NodeName node, Command lockMountPoint) {
    return Step.layer(layer.name(), "label", node)
        .says(
            "Label the file system at " + layer.mount() + " as " + label(),
            "Cairn recognizes a file system by its label")
        .guard(Guard.isMounted(layer.mount(), device))
        .runs(lockMountPoint)
        .runs(relabel(label()));
  }

  /** Sets a label while the file system is mounted (e2label(8), xfs_io(8), btrfs-filesystem(8)). */
  public Command relabel(String label) {
    return switch (layer.format()) {
      case BTRFS -> Command.exec("btrfs", "filesystem", "label", "--", layer.mount(), label);
      case EXT4 -> Command.exec("e2label", device.text(), label);
      case XFS ->
          Command.exec(
              "xfs_io", "-c", label.isEmpty() ? "label -c" : "label -s " + label, layer.mount());
      case GFS2 -> throw new IllegalStateException("This is a bug in Cairn: GFS2 is not adopted");
    };
  }
}
