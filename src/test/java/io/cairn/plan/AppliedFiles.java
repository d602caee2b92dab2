package io.cairn.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.app.session.AllEngines;
import io.cairn.contract.Context;
import io.cairn.contract.Engines;
import io.cairn.contract.KeptEntries;
import io.cairn.contract.NotifyMarker;
import io.cairn.contract.fact.InstalledUnit;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Observed;
import io.cairn.contract.fact.PreviousNames;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.Units;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Reply;
import io.cairn.survey.Replay;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Recorded nodes, faked to have the files and the CIB that the plan for a cluster writes. The real
 * probe reads their units.
 */
record AppliedFiles(Map<NodeName, NodeFacts> nodes) {
  static final String CIB = "/var/lib/cairn/pacemaker/wanted.xml";

  private static final Engines ENGINES = AllEngines.build();

  static AppliedFiles of(Cluster cluster, Context recorded, Path scratch)
      throws IOException, InterruptedException {
    Map<NodeName, NodeFacts> nodes = new HashMap<>();
    cluster.nodes().keySet().forEach(node -> nodes.put(node, recorded.facts(node).orElseThrow()));
    List<Step> steps = steps(new AppliedFiles(nodes).seenWith(cluster));
    for (NodeName node : cluster.nodes().keySet()) {
      NodeFacts facts = recorded.facts(node).orElseThrow();
      Map<String, Reply> replies = new HashMap<>(facts.replies());
      for (Step step : steps) {
        files(step)
            .filter(file -> step.node().equals(node) || file.path().equals(CIB))
            .forEach(file -> replies.put(probe(file), new Reply(0, text(file), "")));
      }
      String units = units(replies, Files.createTempDirectory(scratch, "units"));
      replies.put(
          "common:system",
          new Reply(0, facts.reply("common:system").orElseThrow().out() + units, ""));
      nodes.put(node, with(facts, replies));
    }
    return new AppliedFiles(nodes);
  }

  /** The engines' steps, whatever their findings: the faked nodes have files, and no devices. */
  static List<Step> steps(Context context) {
    return ENGINES.all().stream().flatMap(engine -> engine.plan(context).stream()).toList();
  }

  static Stream<ManagedFile> files(Step step) {
    return step.commands().stream()
        .flatMap(
            command -> command instanceof Command.Put(var file) ? Stream.of(file) : Stream.empty());
  }

  /** The lines that writing the file would remove from the node, except for a new name. */
  Stream<String> lostBy(ManagedFile file, NodeName node) {
    String installed =
        Objects.requireNonNull(nodes.get(node)).reply(probe(file)).map(Reply::out).orElse("");
    // the list of layers is that of the backups and timers, which end with their declaration;
    // start_needs finds omitted layers in the target
    Stream<String> lines =
        file.path().startsWith(NotifyMarker.HOME)
            ? new KeptEntries(installed)
                .lines().stream()
                    .filter(line -> line.function().startsWith("each_"))
                    .filter(line -> !line.text().contains("start_needs"))
                    .flatMap(line -> line.text().lines())
            : installed.lines();
    if (file.content() instanceof ManagedFile.Content.Block block) {
      lines =
          lines
              .dropWhile(line -> !line.equals(block.begin()))
              .takeWhile(line -> !line.equals(block.end()));
    }
    Set<String> written =
        text(file).replace(ClusterTree.RENAMED, "").lines().collect(Collectors.toSet());
    return lines.filter(line -> !written.contains(line));
  }

  /**
   * The survey for that cluster file: only its probes are answered, a new one as a missing file is.
   */
  Context seenWith(Cluster cluster) {
    SequencedMap<NodeName, Observed.NodeSurvey> surveys = new LinkedHashMap<>();
    for (NodeName node : cluster.nodes().keySet()) {
      NodeFacts facts = Objects.requireNonNull(nodes.get(node));
      Map<String, Reply> replies =
          Replay.probes(cluster, node, ENGINES).stream()
              .collect(
                  Collectors.toMap(
                      Probe::name,
                      probe -> facts.reply(probe.name()).orElse(new Reply(3, "", ""))));
      surveys.put(
          node,
          new Observed.NodeSurvey.Answered(
              new NodeFacts(
                  facts.system(),
                  facts.blocks(),
                  facts.mounts(),
                  replies,
                  PreviousNames.on(node, cluster))));
    }
    return Context.of(cluster, new Observed(surveys), ENGINES);
  }

  private static NodeFacts with(NodeFacts facts, Map<String, Reply> replies) {
    return new NodeFacts(facts.system(), facts.blocks(), facts.mounts(), replies);
  }

  private static String probe(ManagedFile file) {
    return file.path().equals(CIB)
        ? "pacemaker:configuration"
        : file.probe().name().replace("firewall/tried", "firewall/rules");
  }

  private static String text(ManagedFile file) {
    return file.content() instanceof ManagedFile.Content.Block block
        ? block.begin() + "\n" + block.text() + block.end() + "\n"
        : file.text();
  }

  private static String units(Map<String, Reply> replies, Path directory)
      throws IOException, InterruptedException {
    String prefix = "file:" + Units.path("");
    for (Map.Entry<String, Reply> reply : replies.entrySet()) {
      if (reply.getKey().startsWith(prefix) && reply.getValue().exit() == 0) {
        Path file = directory.resolve(reply.getKey().substring(prefix.length()));
        Files.createDirectories(file.getParent());
        Files.writeString(file, reply.getValue().out());
      }
    }
    Process probe =
        new ProcessBuilder(
                "sh",
                "-c",
                InstalledUnit.PROBE.replace("/etc/systemd/system", directory.toString()))
            .start();
    String output = new String(probe.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(probe.waitFor()).isZero();
    return output;
  }

  /** These nodes, of which one has the files of the others' cluster. */
  AppliedFiles withNodeOf(AppliedFiles others, NodeName node) {
    Map<NodeName, NodeFacts> mixed = new HashMap<>(nodes);
    mixed.put(node, others.nodes().get(node));
    return new AppliedFiles(mixed);
  }

  AppliedFiles withReply(NodeName node, String probe, UnaryOperator<String> edit) {
    NodeFacts facts = Objects.requireNonNull(nodes.get(node));
    Map<String, Reply> replies = new HashMap<>(facts.replies());
    replies.put(probe, new Reply(0, edit.apply(facts.reply(probe).map(Reply::out).orElse("")), ""));
    return withNodeOf(new AppliedFiles(Map.of(node, with(facts, replies))), node);
  }

  AppliedFiles withoutUnitsOn(NodeName node) {
    NodeFacts facts = Objects.requireNonNull(nodes.get(node));
    Map<String, Reply> replies = new HashMap<>(facts.replies());
    replies.keySet().removeIf(probe -> probe.contains("/etc/systemd/system/"));
    replies.computeIfPresent(
        "common:system",
        (_, reply) -> new Reply(0, reply.out().replaceAll("(?m)^\\./.*\n", ""), ""));
    return withNodeOf(new AppliedFiles(Map.of(node, with(facts, replies))), node);
  }
}
