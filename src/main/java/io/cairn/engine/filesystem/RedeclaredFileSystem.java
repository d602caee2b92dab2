package io.cairn.engine.filesystem;

import io.cairn.contract.Context;
import io.cairn.contract.fact.BlockDevices.Device;
import io.cairn.contract.fact.Mounts;
import io.cairn.contract.systemd.Units;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Below;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Mobility;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A file system that Cairn created under another name or mount point than is now declared. It is
 * not foreign, so no finding may suggest wiping it.
 */
record RedeclaredFileSystem(
    FileSystem layer, NodeName node, Context context, FileSystemFacts facts) {

  /** The findings; empty if the file system is as declared, or the device holds something else. */
  List<Finding> findings() {
    List<Finding> findings = new ArrayList<>();
    DevicePath path = context.deviceBelow(layer, node);
    Optional<Device> device =
        facts.node().blocks().at(path).filter(d -> facts.node().blocks().over(d).isEmpty());
    if (device.isPresent()
        && !new FileSystemClaim(layer, node, context.cluster()).isMissing(facts.node())
        && facts.content(path).orElseThrow() instanceof DeviceSignature.Holds holds
        && holds.type().equals(layer.format().word())) {
      List<String> mounts = mountPoints(device.get());
      Optional<String> previous = previousName(holds);
      previous.ifPresent(name -> findings.add(named(name, path, holds, mounts)));
      if ((previous.isPresent() || FileSystemRules.isOurs(holds, layer))
          && !mounts.isEmpty()
          && !mounts.contains(layer.mount())) {
        findings.add(mountedElsewhere(mounts.getFirst(), path));
      }
    }
    return findings;
  }

  private List<String> mountPoints(Device device) {
    return facts.node().mounts().all().stream()
        .filter(mount -> facts.source(mount).filter(device::equals).isPresent())
        .map(Mounts.Mount::target)
        .toList();
  }

  /**
   * Recognized by its mount unit, or by a backing device that Cairn created; on a plain disk a
   * label proves nothing.
   */
  private Optional<String> previousName(DeviceSignature.Holds holds) {
    Optional<String> label = holds.label().filter(it -> !it.equals(Label.of(layer)));
    Optional<String> unit =
        facts
            .node()
            .file(FileSystemEngine.unitPath(layer))
            .found()
            .flatMap(MountUnit::madeFor)
            .filter(name -> label.equals(Optional.of(Label.of(name, layer.format()))));
    return unit.or(
        () ->
            label
                .filter(LayerName::isValid)
                .filter(
                    _ ->
                        context.cluster().below(layer, node) instanceof Below.OnLayer(var lower)
                            && !context.cluster().layer(lower).isExisting()));
  }

  private Finding named(
      String previous, DevicePath device, DeviceSignature.Holds holds, List<String> at) {
    Finding finding =
        Finding.error(Code.FS_OTHER_NAME)
            .at(Location.on(node, device))
            .saw(holds.inWords(), layer.format().word() + " labelled " + Label.of(layer));
    return isAnother(previous)
        ? finding.because(
            "The file also has a layer " + previous + ": the two may have been swapped.",
            "Compare the devices declared for both layers with their contents, on "
                + node
                + ":\n  lsblk --fs "
                + device)
        : finding.because(
            "A file system is identified by its label, which does not change when the layer"
                + " is renamed.",
            "Rename the layer back to "
                + previous
                + ". Or relabel the file system and apply; on "
                + node
                + ":\n  "
                + relabel(device, at));
  }

  private boolean isAnother(String name) {
    return context.cluster().layers().keySet().stream().anyMatch(n -> n.text().equals(name));
  }

  /** Mounted Btrfs and XFS are relabelled through their mount point. */
  private String relabel(DevicePath device, List<String> mounts) {
    String label = Label.of(layer);
    return switch (layer.format()) {
      case BTRFS ->
          "btrfs filesystem label "
              + mounts.stream().findFirst().orElse(device.text())
              + " "
              + label;
      case EXT4 -> "e2label " + device + " " + label;
      // the file system must be unmounted on all nodes (tunegfs2(8))
      case GFS2 -> "tunegfs2 -o locktable=" + context.cluster().name() + ":" + label + " " + device;
      case XFS ->
          mounts.stream()
              .findFirst()
              .map(mount -> "xfs_io -c 'label -s " + label + "' " + mount)
              .orElse("xfs_admin -L " + label + " " + device);
    };
  }

  private Finding mountedElsewhere(String previous, DevicePath device) {
    String unit = Units.mount(previous);
    boolean isMovable = !(context.cluster().mobility(layer) instanceof Mobility.Fixed);
    return Finding.error(Code.FS_MOUNTED_ELSEWHERE)
        .at(Location.on(node, device))
        .saw("mounted at " + previous, "at " + layer.mount())
        .because(
            "Everything that uses the current mount has to stop first, and Cairn does not"
                + " know all its users.",
            "Declare 'mount: "
                + previous
                + "' again. Or stop that mount, with the containers on it, and apply; on "
                + node
                + ":\n  systemctl stop "
                + Shell.quote(unit)
                + (isMovable ? "" : "\n  systemctl disable " + Shell.quote(unit))
                + "\n  rm --force "
                + Shell.quote(Units.path(unit))
                + "\n  systemctl daemon-reload");
  }
}
