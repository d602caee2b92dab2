package io.cairn.survey;

import io.cairn.contract.fact.Probe;
import io.cairn.graph.name.NodeName;
import io.cairn.host.Host;
import io.cairn.host.LoginErrors;
import io.cairn.host.ScriptOutcome;
import io.cairn.shell.Reply;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.function.Consumer;

/** A node that answers one survey as it once did. Asked anything else, it fails. */
final class ReplayHost implements Host {
  private final NodeName node;
  private final List<Probe> probes;
  private final RecordedNode recorded;

  ReplayHost(NodeName node, List<Probe> probes, RecordedNode recorded) {
    this.node = node;
    this.probes = List.copyOf(probes);
    this.recorded = recorded;
  }

  /** This computer's clock as it was when the node answered. */
  Clock clock() {
    return switch (recorded) {
      case RecordedNode.Silent _ -> Clock.fixed(Instant.EPOCH, ZoneOffset.UTC);
      case RecordedNode.Answered answered -> Clock.fixed(answered.time(), ZoneOffset.UTC);
    };
  }

  @Override
  public NodeName node() {
    return node;
  }

  @Override
  public ScriptOutcome run(String script, String input, Consumer<String> progress) {
    if (!script.equals(new SurveyScript(probes, Deadlines.LONG).text(""))) {
      throw new AssertionError("a replayed node answers a survey, and nothing but: " + script);
    }
    return switch (recorded) {
      case RecordedNode.Silent(String why) -> new ScriptOutcome.Lost(why, LoginErrors.parse(why));
      case RecordedNode.Answered answered ->
          new ScriptOutcome.Ended(new Reply(0, framed(answered), ""));
    };
  }

  // the frames that the survey's script prints
  private String framed(RecordedNode.Answered answered) {
    StringBuilder frames = new StringBuilder();
    for (int i = 0; i < probes.size(); i++) {
      String why = answered.unanswered().get(probes.get(i).name());
      if (why != null) {
        frames.append("\u0002<").append(i).append("\n\u0002?").append(why).append("\u0002>\n");
        continue;
      }
      Reply reply = answered.reply(probes.get(i).name());
      frames.append("\u0002<").append(i).append('\n').append(reply.out());
      frames.append("\u0002|").append(reply.exit()).append('\n').append(reply.err());
      frames.append("\u0002>\n");
    }
    return frames.toString();
  }

  @Override
  public void renew() {}

  @Override
  public void close() {}
}
