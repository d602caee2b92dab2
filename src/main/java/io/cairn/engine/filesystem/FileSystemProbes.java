package io.cairn.engine.filesystem;

import io.cairn.contract.fact.Probe;
import io.cairn.contract.fact.SharedQuery;
import io.cairn.contract.step.BlankDevice;
import io.cairn.contract.systemd.Units;
import io.cairn.graph.Cluster;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Layer;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.storage.FileSystemFormat;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The file system probes of a node. */
final class FileSystemProbes {
  static final String CONTENTS = "filesystem:contents";

  // not the survey's findmnt, whose sizes can block
  private static final SharedQuery MOUNTS = SharedQuery.of("mounts", "cat /proc/mounts");

  private FileSystemProbes() {}

  static List<Probe> of(Cluster cluster, NodeName node) {
    List<Probe> probes = new ArrayList<>();
    List<FileSystem> layers = on(cluster, node);
    if (!layers.isEmpty()) {
      probes.add(new Probe(CONTENTS, contents(layers, cluster, node)));
    }
    for (FileSystem layer : layers) {
      probes.add(Probe.file(FileSystemEngine.unitPath(layer)));
      probes.add(
          new Probe(
                  point(layer.name()),
                  pointScript(layer, node) + FileSystemExtent.measure(layer, node, cluster),
                  List.of(Units.mount(layer.mount())))
              .sharing(List.of(MOUNTS)));
      if (BlankDevice.isToBeProven(cluster.below(layer, node), cluster)) {
        probes.add(BlankDevice.probe(Probe.pathBelow(layer, node, cluster)));
        probes.add(FileSystemCommands.begun(layer).probe());
      }
      new DlmFenceLibrary(layer, node)
          .probe()
          .filter(it -> !probes.contains(it))
          .ifPresent(probes::add);
      if (layer.format() == FileSystemFormat.BTRFS) {
        String path = Shell.quote(layer.mount());
        probes.add(
            new Probe(
                errors(layer.name()),
                "mountpoint --quiet -- %1$s || exit 3; btrfs device stats -- %1$s"
                    .formatted(path)));
        cluster
            .mobility(layer)
            .resource()
            .map(base -> Probe.wordBelow(base, node, cluster))
            .ifPresent(
                replica -> probes.add(new Probe(written(layer.name()), writtenScript(replica))));
      }
    }
    probes.addAll(new FstrimTimer(node, cluster).probes());
    return List.copyOf(probes);
  }

  private static String contents(List<FileSystem> layers, Cluster cluster, NodeName node) {
    String devices =
        layers.stream()
            .map(layer -> Probe.wordBelow(layer, node, cluster))
            .filter(word -> !word.equals("''"))
            .distinct()
            .collect(Collectors.joining(" "));
    return Script.resource(FileSystemProbes.class, "contents-probe.sh")
        .withShell("devices", devices)
        .withShell("isUnfinishedXfs", UnfinishedXfs.is("\"$device\""))
        .withShell("unfinished", UnfinishedXfs.WORD)
        .text();
  }

  // a mount hides the directory below it, so that is not examined
  private static String pointScript(FileSystem layer, NodeName node) {
    return Script.resource(FileSystemProbes.class, "mount-point-probe.sh")
        .with("mountPoint", layer.mount())
        .with("unit", Units.mount(layer.mount()))
        .withShell("mayBeHidden", WelcomePages.mayBeIn(layer) ? WelcomePages.ONLY : "false")
        .withShell(
            "listSources",
            MOUNTS
                .forEachLineOr(
                    "set -- $line; [ \"${2-}\" != \"$path\" ] || source=\"$source $1\"", ":")
                .strip())
        .withShell("isListAnswered", MOUNTS.answered())
        .withShell("printSource", FileSystemGrowth.source(layer))
        .withShell("damage", new FileSystemDamage(layer, node).probe())
        .withShell("measure", measure(layer))
        .text()
        .stripTrailing();
  }

  private static String measure(FileSystem layer) {
    return layer.format() == FileSystemFormat.EXT4
        ? Script.resource(FileSystemProbes.class, "ext4-probe.sh").withoutFinalNewline().text()
        : FileSystemGrowth.measure(layer);
  }

  // Runs only while a connection is missing, because it reads the disk; replicas can diverge before
  // DRBD connects and goes StandAlone. The root tree of Btrfs has the time of each subvolume's last
  // change. DRBD bypasses this device's page cache, so cached blocks may be stale.
  private static String writtenScript(String replica) {
    return """
    grep -Eqs 'cs:(StandAlone|WFConnection)' /proc/drbd || exit 0
    blockdev --flushbufs %1$s
    btrfs inspect-internal dump-tree -t root %1$s 2> /dev/null \\
      | sed -n 's/^[[:space:]]*ctime \\([0-9]*\\)[.].*/\\1/p' | sort -n | tail -n 1\
    """
        .formatted(replica);
  }

  static String written(LayerName layer) {
    return "filesystem:written:" + layer;
  }

  static String point(LayerName layer) {
    return "filesystem:point:" + layer;
  }

  static String errors(LayerName layer) {
    return "filesystem:errors:" + layer;
  }

  static List<FileSystem> on(Cluster cluster, NodeName node) {
    return only(cluster.bottomUpOn(node));
  }

  static List<FileSystem> all(Cluster cluster) {
    return only(cluster.bottomUp());
  }

  private static List<FileSystem> only(List<Layer> layers) {
    return layers.stream()
        .filter(FileSystem.class::isInstance)
        .map(FileSystem.class::cast)
        .toList();
  }
}
