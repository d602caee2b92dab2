package io.cairn.cli;

import io.cairn.cluster.ClusterFile;
import io.cairn.cluster.ParseResult;
import io.cairn.contract.Context;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Observed;
import io.cairn.contract.fact.Observed.NodeSurvey;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Reply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.UnaryOperator;

/** A recorded case with one difference. */
final class AlteredCase {
  private AlteredCase() {}

  /** With another reply to that probe; one that was not recorded is empty before the change. */
  static Context withReply(
      Context context, String node, String probe, UnaryOperator<String> change) {
    NodeFacts facts = context.facts(new NodeName(node)).orElseThrow();
    Map<String, Reply> replies = new HashMap<>(facts.replies());
    replies.put(
        probe, new Reply(0, change.apply(facts.reply(probe).map(Reply::out).orElse("")), ""));
    SequencedMap<NodeName, NodeSurvey> nodes = new LinkedHashMap<>(context.observed().nodes());
    nodes.put(
        new NodeName(node),
        new NodeSurvey.Answered(
            new NodeFacts(facts.system(), facts.blocks(), facts.mounts(), replies)));
    return Context.of(context.cluster(), new Observed(nodes), context.engines());
  }

  /** With one more line below `layers` in the cluster file of that case. */
  static Context withLayer(Context context, Path folder, String layer) throws IOException {
    String text =
        Files.readString(folder.resolve("cluster.yaml"))
            .replace("layers:\n", "layers:\n  " + layer + "\n");
    ParseResult.Parsed parsed = (ParseResult.Parsed) ClusterFile.parse("cluster.yaml", text);
    return Context.of(parsed.file().cluster(), context.observed(), context.engines());
  }
}
