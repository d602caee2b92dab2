package io.cairn.handover;

import io.cairn.contract.Context;
import io.cairn.contract.step.Command;
import io.cairn.contract.systemd.Units;
import io.cairn.engine.filesystem.AdoptedFileSystem;
import io.cairn.engine.lvm.plan.LvmTags;
import io.cairn.graph.Cluster;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Layer;
import io.cairn.graph.Service;
import io.cairn.graph.Vip;
import io.cairn.graph.VolumeGroup;
import io.cairn.graph.name.NodeName;
import io.cairn.proposal.foreign.CibPrimitive;
import io.cairn.proposal.foreign.ManagedResource;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The copy of a node's foreign configuration, with a script that undoes the changes which are not
 * in files. Both are made before anything is changed.
 */
record KeptConfiguration(Context context, ForeignNode node) {
  static final String FILES = ForeignNode.KEPT + "/files";
  static final String UNDO = ForeignNode.KEPT + "/undo.sh";

  /** The prefix of the fstab lines that the hand-over has retired. */
  static final String RETIRED = "#cairn-adopted# ";

  Command keep() {
    Cluster cluster = context.cluster();
    // also the sockets, timers and instances of a service
    Stream<String> units =
        cluster.bottomUpOn(node.name()).stream()
            .filter(layer -> layer instanceof Service || layer instanceof FileSystem)
            .flatMap(layer -> Units.active(layer, cluster).stream())
            .map(unit -> unit.replace("\\", "\\\\").replaceFirst("\\.service$", "[.@]*"));
    return Command.script(
        Script.resource(KeptConfiguration.class, "keep.sh")
            .withoutFinalNewline()
            .withShell("kept", ForeignNode.KEPT)
            .withShell("units", Shell.join(units.toList()))
            .withShell("layers", Shell.join(layers(cluster)))
            .with("undo", undo())
            .with("nfs", NfsHandOver.of(context, node).map(NfsHandOver::kept).orElse(""))
            .with("hasCib", node.cib().isPresent())
            .text());
  }

  /** The layers, each with the value by which the foreign configuration knows it. */
  static List<String> layers(Cluster cluster) {
    return cluster.layers().values().stream().map(it -> it.name() + identity(it)).sorted().toList();
  }

  private static String identity(Layer layer) {
    if (layer instanceof FileSystem fileSystem) {
      return " at " + fileSystem.mount();
    }
    if (layer instanceof Vip address) {
      return " with " + address.address();
    }
    return layer instanceof Service service ? " as " + service.unit() : "";
  }

  /** The primary may be another node by then, so each line first looks for its object. */
  private String undo() {
    List<String> lines = new ArrayList<>(List.of("set -eu"));
    for (Layer layer : context.cluster().bottomUpOn(node.name())) {
      if (layer instanceof FileSystem fileSystem) {
        context.activeOn(layer).stream()
            .flatMap(active -> AdoptedFileSystem.of(fileSystem, active, context).stream())
            .limit(1)
            .forEach(
                it ->
                    lines.add(
                        "! mountpoint --quiet -- %s || %s"
                            .formatted(
                                Shell.quote(fileSystem.mount()),
                                it.relabel(it.previousLabel()).toShell())));
        lines.add(mountPoint(fileSystem, "-i"));
      } else if (layer instanceof VolumeGroup group) {
        NodeName seenOn =
            context.cluster().mobility(layer).resource().isPresent()
                ? context.activeOn(layer).getFirst()
                : node.name();
        new LvmTags(group, seenOn, context).undo().ifPresent(lines::add);
      } else if (layer instanceof Vip address) {
        previousPrefix(address).ifPresent(lines::add);
      }
    }
    return String.join("\n", lines);
  }

  /** Shell that changes an attribute of the directory, even while a mount hides it. */
  static String mountPoint(FileSystem layer, String attribute) {
    return Shell.join(
        List.of(
            "unshare",
            "--mount",
            "sh",
            "-ec",
            "! mountpoint --quiet -- \"$1\" || umount --lazy --no-mtab -- \"$1\"; [ ! -d \"$1\" ] || chattr "
                + attribute
                + " -- \"$1\"",
            "sh",
            layer.mount()));
  }

  /** IPaddr2 looks for the address with its own prefix length. */
  private Optional<String> previousPrefix(Vip layer) {
    return node.primitives().stream()
        .map(CibPrimitive::resource)
        .filter(resource -> resource.isDescribedBy(layer))
        .flatMap(resource -> ((ManagedResource.FloatingIp) resource).prefix().stream())
        .filter(prefix -> prefix != layer.address().prefix())
        .findFirst()
        .map(
            prefix ->
                """
                nic=$(ip -oneline address show to %1$s | awk '$4 == "%2$s" { print $2 }')
                [ -z "$nic" ] || { ip address replace %1$s/%3$d dev "$nic"; ip address delete %2$s dev "$nic"; }"""
                    .formatted(layer.address().address(), layer.address(), prefix));
  }
}
