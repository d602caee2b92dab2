package io.cairn.engine.filesystem;

import io.cairn.contract.Activatable;
import io.cairn.contract.Alerting;
import io.cairn.contract.BlockConsumer;
import io.cairn.contract.Context;
import io.cairn.contract.LayerGuide;
import io.cairn.contract.LayerState;
import io.cairn.contract.OmittedUnitReport;
import io.cairn.contract.Quiescable;
import io.cairn.contract.QuiesceHooks;
import io.cairn.contract.Requirements;
import io.cairn.contract.Shrinking;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.Units;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.Cluster;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.storage.FileSystemFormat;
import io.cairn.graph.unit.Size;
import io.cairn.shell.Shell;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The engine for file systems and their mounts: Btrfs, ext4, GFS2, XFS. */
public final class FileSystemEngine
    implements Activatable, Alerting, BlockConsumer, OmittedUnitReport.Source, Quiescable {
  @Override
  public String name() {
    return "filesystem";
  }

  @Override
  public boolean owns(Layer layer) {
    return layer instanceof FileSystem;
  }

  @Override
  public Requirements requirements(Layer layer, Cluster cluster) {
    FileSystemFormat format = fileSystem(layer).format();
    List<String> packages =
        switch (format) {
          case BTRFS -> List.of("btrfs-progs");
          case EXT4 -> List.of("e2fsprogs");
          case GFS2 -> List.of("gfs2-utils", "dlm-controld");
          case XFS -> List.of("xfsprogs");
        };
    // psmisc: fuser(1) names the processes that keep a file system busy
    return new Requirements(
        Stream.concat(packages.stream(), Stream.of("psmisc")).toList(), List.of(format.word()));
  }

  @Override
  public LayerGuide guide(Layer layer, Cluster cluster) {
    return new FileSystemGuide(fileSystem(layer));
  }

  @Override
  public List<Probe> probes(Cluster cluster, NodeName node) {
    return FileSystemProbes.of(cluster, node);
  }

  @Override
  public String omittedUnitCheck() {
    return OmittedMount.CHECK;
  }

  @Override
  public List<Step> plan(Context context) {
    return context.onEachNode(
        node ->
            context.facts(node).map(FileSystemFacts::of).stream()
                .flatMap(facts -> plan(node, context, facts))
                .toList());
  }

  private static Stream<Step> plan(NodeName node, Context context, FileSystemFacts facts) {
    return Stream.concat(
        FileSystemProbes.on(context.cluster(), node).stream()
            .flatMap(
                layer ->
                    Stream.concat(
                        new DlmFenceLibrary(layer, node).step(facts.node()).stream(),
                        new FileSystemPlanner(layer, node, context, facts).steps().stream())),
        new FstrimTimer(node, context.cluster()).step(facts.node()).stream());
  }

  @Override
  public List<Step> destroy(Layer layer, Context context) {
    return new FileSystemRemoval(fileSystem(layer), context).steps();
  }

  @Override
  public List<Step> start(Layer layer, NodeName node, Context context) {
    return List.of(FileSystemPlanner.mount(fileSystem(layer), node, context));
  }

  @Override
  public List<Step> stop(Layer layer, NodeName node, Context context) {
    return List.of(FileSystemPlanner.unmount(fileSystem(layer), node, context));
  }

  /** Uses fsfreeze(8); dirty data is flushed first, while applications still run. */
  @Override
  public Optional<QuiesceHooks> quiesceHooks(Layer layer, NodeName node, Context context) {
    String path = Shell.quote(fileSystem(layer).mount());
    return Optional.of(
        new QuiesceHooks(
            layer.name(),
            FileSystemGuards.of(fileSystem(layer), node, context).isMounted(),
            "sync --file-system " + path,
            "fsfreeze --freeze " + path,
            "fsfreeze --unfreeze " + path));
  }

  @Override
  public Shrinking shrinking(Layer layer, NodeName node, Size device, Context context) {
    return lifting(layer, node, context)
        .map(lifting -> lifting.to(device))
        .or(() -> shrinking(layer, node, context).map(shrinking -> shrinking.to(device)))
        .orElseGet(
            () ->
                new Shrinking.Refused(
                    node + " does not answer.", "Try again when the node is reachable."));
  }

  @Override
  public boolean isPaused(Layer layer, NodeName node, Context context) {
    return context.cluster().nodesOf(layer).contains(node)
        && context
            .facts(node)
            .map(FileSystemFacts::of)
            .filter(
                facts -> new FileSystemPlanner(fileSystem(layer), node, context, facts).isPaused())
            .isPresent();
  }

  private static Optional<FileSystemLayerInsertion> lifting(
      Layer layer, NodeName node, Context context) {
    return context
        .facts(node)
        .map(FileSystemFacts::of)
        .flatMap(facts -> FileSystemLayerInsertion.of(fileSystem(layer), node, context, facts));
  }

  private static Optional<FileSystemShrinking> shrinking(
      Layer layer, NodeName node, Context context) {
    return context
        .facts(node)
        .map(FileSystemFacts::of)
        .map(facts -> new FileSystemShrinking(fileSystem(layer), node, context, facts));
  }

  @Override
  public Optional<Instant> lastWrite(Layer layer, NodeName node, Context context) {
    return context.facts(node).map(FileSystemFacts::of).flatMap(f -> f.lastWrite(layer.name()));
  }

  @Override
  public List<LayerState> states(Context context) {
    return FileSystemProbes.all(context.cluster()).stream()
        .flatMap(layer -> new FileSystemStates(layer, context).all().stream())
        .toList();
  }

  @Override
  public List<Alerting.Alert> alerts(NodeName node, Cluster cluster) {
    return FileSystemProbes.on(cluster, node).stream()
        .flatMap(
            layer ->
                Stream.concat(
                    Stream.of(new FileSystemDamage(layer, node).alert()),
                    new FileSystemSpace(layer, node).alert().stream()))
        .toList();
  }

  @Override
  public List<Finding> check(Context context) {
    List<Finding> findings =
        new ArrayList<>(
            context.onEachNode(
                node ->
                    context.facts(node).map(FileSystemFacts::of).stream()
                        .flatMap(facts -> check(node, context, facts))
                        .toList()));
    findings.addAll(
        context.onEachNode(
            node ->
                context.facts(node).stream()
                    .flatMap(
                        facts -> new UndeclaredMounts(node, context, facts).findings().stream())
                    .toList()));
    FileSystemProbes.all(context.cluster())
        .forEach(
            layer -> {
              FileSystemRules.twice(layer, context).ifPresent(findings::add);
              FileSystemRules.sectors(layer, context).ifPresent(findings::add);
            });
    return List.copyOf(findings);
  }

  private static Stream<Finding> check(NodeName node, Context context, FileSystemFacts facts) {
    return FileSystemProbes.on(context.cluster(), node).stream()
        .flatMap(
            layer ->
                Stream.concat(
                    FileSystemRules.of(layer, node, context, facts).stream(),
                    new DlmFenceLibrary(layer, node).finding(facts.node()).stream()));
  }

  static String unitPath(FileSystem layer) {
    return Units.path(Units.mount(layer.mount()));
  }

  private static FileSystem fileSystem(Layer layer) {
    if (layer instanceof FileSystem fileSystem) {
      return fileSystem;
    }
    throw new IllegalArgumentException("This is a bug in Cairn: no file system: " + layer.name());
  }
}
