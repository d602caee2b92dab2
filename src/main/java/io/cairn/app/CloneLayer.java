package io.cairn.app;

import io.cairn.app.file.NameLookup;
import io.cairn.app.port.Result;
import io.cairn.app.port.UserException;
import io.cairn.app.session.Approval;
import io.cairn.app.session.Invocation;
import io.cairn.contract.snapshot.SnapshotName;
import io.cairn.engine.lxc.ContainerClone;
import io.cairn.graph.Below;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Layer;
import io.cairn.graph.ThinVolume;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.net.Subnet;
import io.cairn.operate.Snapshots;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** {@code cairn clone}: copies a container, or a file system on a thin volume, to a new layer. */
public final class CloneLayer {
  private final Invocation invocation;
  private final String copy;
  private final Optional<String> address;

  /** The lines that declare the clone in the cluster file. */
  private List<String> declaration = List.of();

  /** {@code copy} is the clone's name, {@code address} that of a cloned container. */
  public CloneLayer(Invocation invocation, String copy, Optional<String> address) {
    this.invocation = invocation;
    this.copy = copy;
    this.address = address;
  }

  /** Clones the layer from its current state, or from that snapshot. */
  public Result run(String layer, Optional<String> from) {
    Optional<SnapshotName> snapshot = from.map(ManageSnapshots::snapshotName);
    Result result =
        new ManageSnapshots(invocation, false)
            .change(
                "clone",
                layer,
                new Approval.NotNeeded(),
                (all, of) ->
                    of instanceof FileSystem fileSystem
                        ? fileSystem(all, fileSystem, snapshot)
                        : container(all, of, snapshot));
    if (result == Result.DONE) {
      invocation.reporter().say("Add this to the cluster file, and apply it:");
      declaration.forEach(line -> invocation.reporter().say("  " + line));
    }
    return result;
  }

  private Snapshots.Answer container(
      Snapshots all, Layer container, Optional<SnapshotName> snapshot) {
    Optional<Subnet> own =
        address.map(
            text ->
                Subnet.parse(text)
                    .orElseThrow(
                        () -> new UserException("'" + text + "' is not " + Subnet.RULE + ".")));
    ContainerClone wanted =
        ContainerClone.of(container, NameLookup.newLayer(copy), own)
            .orElseThrow(
                () ->
                    new UserException(
                        container.name()
                            + " is of type "
                            + container.type()
                            + "; only containers and file systems can be cloned."));
    declaration = List.of(wanted.declaration());
    return all.clone(wanted, snapshot);
  }

  private Snapshots.Answer fileSystem(
      Snapshots all, FileSystem fileSystem, Optional<SnapshotName> snapshot) {
    LayerName volume = NameLookup.newLayer(copy + "-disk");
    String beside = fileSystem.mount().substring(0, fileSystem.mount().lastIndexOf('/') + 1);
    FileSystem made =
        new FileSystem(
            NameLookup.newLayer(copy),
            new Below.OnLayer(volume),
            List.of(),
            fileSystem.format(),
            beside + copy,
            List.of(),
            List.of());
    declaration =
        all.volumeBelow(fileSystem).stream()
            .flatMap(origin -> Stream.of(declaration(volume, origin), declaration(made, volume)))
            .toList();
    return all.clone(fileSystem, made, volume, snapshot);
  }

  private static String declaration(LayerName volume, ThinVolume origin) {
    String nodes = origin.declaredNodes().isEmpty() ? "" : ", nodes: " + origin.declaredNodes();
    return "%s: { type: thin, over: %s, size: %s%s }"
        .formatted(
            volume, ((Below.OnLayer) origin.over()).name(), origin.size().exactText(), nodes);
  }

  private static String declaration(FileSystem made, LayerName volume) {
    return "%s: { type: %s, over: %s, mount: %s }"
        .formatted(made.name(), made.format().word(), volume, made.mount());
  }
}
