package io.cairn.run;

import io.cairn.app.file.NeighborFiles;
import io.cairn.app.session.AllEngines;
import io.cairn.cli.PlanCasesTest;
import io.cairn.cluster.ClusterFile;
import io.cairn.cluster.ParseResult;
import io.cairn.cluster.yaml.FileText;
import io.cairn.contract.Context;
import io.cairn.contract.Engines;
import io.cairn.contract.fact.BlockDevices;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Observed;
import io.cairn.contract.fact.Probe;
import io.cairn.graph.Below;
import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Reply;
import io.cairn.survey.Replay;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;

/**
 * The examples on faked nodes: copies of one recorded blank node, whose disk stands for all disks.
 * Some volumes and arrays get no steps on such disks; the recorded cases have those.
 */
final class BlankExamples {
  private static final String BLANK_DISK = "/dev/disk/by-id/virtio-store1";

  private final Engines engines = AllEngines.build();
  private final NodeFacts blank;
  private final NodeFacts withLvm;

  BlankExamples() throws IOException {
    blank = recorded("erp/fresh", "node1");
    withLvm = recorded("trio-growth/fresh", "near1");
  }

  /** The cluster files below {@code examples}. */
  static List<Path> files() throws IOException {
    try (Stream<Path> files = Files.walk(Path.of("examples"))) {
      return files
          .filter(file -> file.toString().endsWith(".yaml") && !file.startsWith("examples/notes"))
          .sorted()
          .toList();
    }
  }

  Context context(Path example) throws IOException {
    Cluster cluster = cluster(example);
    SequencedMap<NodeName, Observed.NodeSurvey> nodes = new LinkedHashMap<>();
    for (NodeName node : cluster.nodes().keySet()) {
      BlockDevices disks = disks(cluster, node, blank.blocks());
      NodeFacts facts =
          new NodeFacts(blank.system(), disks, blank.mounts(), replies(cluster, node));
      nodes.put(node, new Observed.NodeSurvey.Answered(facts));
    }
    return Context.of(cluster, new Observed(nodes), engines);
  }

  private Map<String, Reply> replies(Cluster cluster, NodeName node) {
    Map<String, Reply> replies = new HashMap<>(withLvm.replies());
    replies.putAll(blank.replies());
    for (Layer layer : cluster.topDown()) {
      replies.putIfAbsent("drbd:" + layer.name(), blank.reply("drbd:r0").orElseThrow());
      replies.put(
          "luks:" + layer.name(), new Reply(0, "content blank\ntpm yes\nmapping none\n", ""));
    }
    for (Probe probe : Replay.probes(cluster, node, engines)) {
      // 3 is the exit status for a missing file
      replies.putIfAbsent(probe.name(), new Reply(probe.onlyFile().isPresent() ? 3 : 0, "", ""));
    }
    return replies;
  }

  private static NodeFacts recorded(String name, String node) throws IOException {
    return PlanCasesTest.context(RenderedShellTest.CASES.resolve(name))
        .facts(new NodeName(node))
        .orElseThrow();
  }

  private static BlockDevices disks(Cluster cluster, NodeName node, BlockDevices recorded) {
    Map<String, String> aliases = new HashMap<>(recorded.aliases());
    String disk = Optional.ofNullable(aliases.get(BLANK_DISK)).orElseThrow();
    cluster.topDown().stream()
        .filter(layer -> cluster.nodesOf(layer).contains(node))
        .flatMap(layer -> cluster.occupied(layer, node).stream())
        .filter(Below.OnDisk.class::isInstance)
        .forEach(backing -> aliases.put(Probe.path(backing, node, cluster), disk));
    return new BlockDevices(recorded.devices(), aliases);
  }

  private static Cluster cluster(Path example) throws IOException {
    FileText text = FileText.of(Files.readAllBytes(example));
    return switch (ClusterFile.parse("cluster.yaml", text, Map.of(), new NeighborFiles(example))) {
      case ParseResult.Parsed(var file) -> file.cluster();
      case ParseResult.Rejected(var problems) ->
          throw new AssertionError(example + ": " + problems);
    };
  }
}
