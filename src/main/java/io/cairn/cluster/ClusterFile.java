package io.cairn.cluster;

import io.cairn.cluster.compose.ComposeFile;
import io.cairn.cluster.compose.ComposeReader;
import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.FormReader;
import io.cairn.cluster.grammar.FromResolver;
import io.cairn.cluster.grammar.GraphBuilder;
import io.cairn.cluster.grammar.LocalFiles;
import io.cairn.cluster.grammar.ShortForm;
import io.cairn.cluster.validate.CommandChecks;
import io.cairn.cluster.validate.ComposePortChecks;
import io.cairn.cluster.validate.Validator;
import io.cairn.cluster.yaml.FileText;
import io.cairn.cluster.yaml.Positions;
import io.cairn.cluster.yaml.Problem;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.Value;
import io.cairn.cluster.yaml.YamlDocument;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.node.Fence;
import io.cairn.graph.node.Node;
import io.cairn.graph.node.ProvisionedNode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A cluster file that was parsed without errors.
 *
 * @param cluster the declared cluster
 * @param positions the source position of every key
 * @param warnings its warnings, in source order
 */
public record ClusterFile(
    Cluster cluster, Positions positions, ReadValues values, List<Problem> warnings) {
  public ClusterFile {
    warnings = List.copyOf(warnings);
  }

  /** Whether the file has {@code stale: refuse}. */
  public boolean refusesStale() {
    return values.file().word("stale").filter(word -> word.text().equals("refuse")).isPresent();
  }

  /**
   * Reads the text of a cluster file.
   *
   * @param fileName for positions, as in {@code cluster.yaml}; nothing is opened
   * @param text the complete text
   */
  public static ParseResult parse(String fileName, String text) {
    return parse(fileName, new FileText(text, StandardCharsets.UTF_8));
  }

  /** Parses a text that may have been written in another encoding. */
  public static ParseResult parse(String fileName, FileText file) {
    return parse(fileName, file, Map.of());
  }

  /** The node with the provider's fence device, unless it declares a BMC. */
  private static Node fenced(Node node, Map<NodeName, ProvisionedNode> made) {
    Optional<Fence> ofProvider =
        Optional.ofNullable(made.get(node.name())).flatMap(ProvisionedNode::fence);
    return node.withFenceDevices(
        fence ->
            fence.protocol() instanceof Fence.Protocol.OpenStack
                ? ofProvider.orElse(fence)
                : fence);
  }

  private static Node withNics(Node node, Map<NodeName, ProvisionedNode> made) {
    return Optional.ofNullable(made.get(node.name()))
        .map(instance -> node.withNics(instance.nics()))
        .orElse(node);
  }

  /** Parses a text, given the nodes that a provider has already created. */
  public static ParseResult parse(
      String fileName, FileText file, Map<NodeName, ProvisionedNode> made) {
    return parse(fileName, file, made, LocalFiles.NONE);
  }

  /** Parses a text, and reads the files that it names with {@code from}. */
  public static ParseResult parse(
      String fileName, FileText file, Map<NodeName, ProvisionedNode> made, LocalFiles local) {
    String text = file.text();
    Problems problems = new Problems(fileName, text);
    file.check(problems);
    if (problems.haveErrors()) {
      return new ParseResult.Rejected(problems.all());
    }
    Optional<Value.Fields> form =
        new YamlDocument(text, problems).root().flatMap(new FormReader(problems)::file);
    Optional<Value.Fields> expanded = form.map(new ShortForm(problems)::in);
    Optional<Draft> draft =
        expanded.map(new FromResolver(local, problems)::in).map(read -> Draft.of(read, made));
    Map<String, ComposeFile> compose =
        draft.map(read -> ComposeReader.all(read, local, problems)).orElse(Map.of());
    draft.ifPresent(read -> Validator.run(read, compose, problems));
    if (draft.isEmpty() || problems.haveErrors()) {
      return new ParseResult.Rejected(problems.all());
    }
    Cluster cluster =
        new GraphBuilder(draft.get())
            .build(
                compose.entrySet().stream()
                    .collect(
                        Collectors.toMap(Map.Entry::getKey, each -> each.getValue().project())))
            .withNodes(node -> withNics(fenced(node, made), made));
    new ComposePortChecks(draft.get(), cluster, problems).run(compose);
    new CommandChecks(draft.get(), cluster, problems).run();
    if (problems.haveErrors()) {
      return new ParseResult.Rejected(problems.all());
    }
    return new ParseResult.Parsed(
        new ClusterFile(
            cluster,
            Positions.of(draft.get().file(), problems),
            new ReadValues(form.orElseThrow(), expanded.orElseThrow()),
            problems.all()));
  }
}
