package io.cairn.protect;

import io.cairn.contract.Context;
import io.cairn.contract.step.Command;
import io.cairn.contract.systemd.Units;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.FileSystem;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** New file systems that get the files which the preferred node has at their mount points. */
record CopiedStack(Cluster cluster, Drbd resource, NodeName source, List<FileSystem> fileSystems)
    implements Protection {
  static final String PLAIN =
      "only two nodes, 'failover: manual', and this resource with its storage, file systems and services";

  CopiedStack {
    fileSystems = List.copyOf(fileSystems);
  }

  /** Empty without the key, or if the resource has another shape. */
  static Optional<CopiedStack> of(Cluster cluster) {
    return Protection.resourceOf(cluster)
        .filter(resource -> resource.source().isEmpty() && !resource.isShared())
        .flatMap(
            resource ->
                resource
                    .prefer()
                    .map(node -> new CopiedStack(cluster, resource, node, over(resource, cluster))))
        .filter(stack -> !stack.fileSystems().isEmpty());
  }

  private static List<FileSystem> over(Drbd resource, Cluster cluster) {
    return cluster.upFrom(resource).stream()
        .filter(FileSystem.class::isInstance)
        .map(FileSystem.class::cast)
        .toList();
  }

  String names() {
    return String.join(", ", mounts());
  }

  /** The file on the peer that says: its replica may have an incomplete or an outdated copy. */
  String peerMarker() {
    return record() + "/awaits-copy";
  }

  /** The mount units refuse too, in case the cluster file loses its key {@code protect}. */
  Command markPeer() {
    return Command.script(
        Script.of(
                """
                for unit in @units@; do
                  mkdir -p "/etc/systemd/system/$unit.d"
                  printf '[Unit]\\nAssertPathExists=!%s\\n' @marker@ > "/etc/systemd/system/$unit.d/protect-@resource@.conf"
                done
                systemctl daemon-reload
                mkdir -p @record@
                : > @marker@
                sync --file-system /etc/systemd/system @record@""")
            .withShell("units", Shell.join(mountUnits()))
            .with("marker", peerMarker())
            .with("resource", name())
            .with("record", record())
            .text());
  }

  Command unmarkPeer() {
    return Command.script(
        """
        rm -f %s /etc/systemd/system/*.mount.d/protect-%s.conf
        systemctl daemon-reload
        sync --file-system /etc/systemd/system /var/lib/cairn"""
            .formatted(peerMarker(), name()));
  }

  List<String> mountUnits() {
    return mounts().stream().map(Units::mount).toList();
  }

  /** Defines the functions of services.sh and copy.sh for the rest of a step on the source. */
  Command functions(Context context) {
    String entries =
        fileSystems.stream()
            .map(
                layer ->
                    "%s:%s:%s"
                        .formatted(
                            layer.format().word(),
                            context.deviceBelow(layer, source),
                            layer.mount()))
            .collect(Collectors.joining(" "));
    return Command.script(
        Script.of("entries=@entries@ scratch=@scratch@\n")
                .with("entries", entries)
                .with("scratch", "/run/cairn/protect/" + name())
                .text()
            + serviceFunctions()
            + Protection.script("copy.sh").text());
  }
}
