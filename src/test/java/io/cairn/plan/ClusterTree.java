package io.cairn.plan;

import io.cairn.app.file.NeighborFiles;
import io.cairn.cluster.ClusterFile;
import io.cairn.cluster.ParseResult;
import io.cairn.cluster.yaml.FileText;
import io.cairn.graph.Cluster;
import io.cairn.graph.policy.Failover;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** A cluster file as a tree, for edits that work on any file. */
record ClusterTree(ObjectNode root) {
  /** The suffix of a new name. */
  static final String RENAMED = "zz";

  private static final ObjectMapper MAPPER = new ObjectMapper();

  static ClusterTree of(String text) {
    return new ClusterTree(
        MAPPER.valueToTree(new Load(LoadSettings.builder().build()).loadFromString(text)));
  }

  ParseResult parse() {
    String text =
        new Dump(DumpSettings.builder().build()).dumpToString(MAPPER.convertValue(root, Map.class));
    return ClusterFile.parse(
        "cluster.yaml",
        new FileText(text, StandardCharsets.UTF_8),
        Map.of(),
        new NeighborFiles(Path.of("examples/cluster.yaml")));
  }

  /** Empty if {@code check} rejects the file. */
  Optional<Cluster> cluster() {
    return parse() instanceof ParseResult.Parsed(var file)
        ? Optional.of(file.cluster())
        : Optional.empty();
  }

  List<String> keys() {
    return root.propertyStream().map(Map.Entry::getKey).toList();
  }

  List<String> layers() {
    return root.path("layers").propertyStream().map(Map.Entry::getKey).toList();
  }

  /** With the keys and the layers of that text. */
  ClusterTree with(String text) {
    ObjectNode more = of(text).root();
    return edited(
        tree -> {
          tree.withObjectProperty("layers").setAll(more.withObjectProperty("layers"));
          tree.setAll(more.without("layers"));
        });
  }

  ClusterTree with(Failover failover) {
    return edited(
        tree -> {
          tree.put("failover", failover.name().toLowerCase(Locale.ROOT));
          if (failover == Failover.MANUAL) {
            tree.remove(List.of("witness", "failback", "node-timeout", "monitor-interval"));
          } else if (tree.findValue("fence") == null) {
            tree.path("nodes")
                .propertyStream()
                .forEach(
                    node ->
                        node.getValue()
                            .withObjectProperty("fence")
                            .put("ipmi", "bmc-" + node.getKey())
                            .put("user", "cairn"));
          }
        });
  }

  ClusterTree withoutKey(String key) {
    return edited(tree -> tree.remove(key));
  }

  /** Without the layers over that one, too. */
  ClusterTree withoutLayer(String name) {
    ClusterTree rest = edited(tree -> tree.withObjectProperty("layers").remove(name));
    for (String upper : layers()) {
      if (root.path("layers").path(upper).path("over").toString().contains('"' + name + '"')) {
        rest = rest.withoutLayer(upper);
      }
    }
    return rest;
  }

  ClusterTree renamed(String name) {
    String layers =
        root.path("layers")
            .toString()
            .replaceAll("(?<!\"type\":)\"" + name + '"', '"' + name + RENAMED + '"');
    return edited(tree -> tree.set("layers", of(layers).root()));
  }

  private ClusterTree edited(Consumer<ObjectNode> edit) {
    ObjectNode copy = root.deepCopy();
    edit.accept(copy);
    return new ClusterTree(copy);
  }
}
