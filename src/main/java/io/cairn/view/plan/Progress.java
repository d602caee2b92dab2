package io.cairn.view.plan;

import io.cairn.contract.step.Step;
import io.cairn.graph.name.NodeName;
import io.cairn.plan.Plan;
import io.cairn.run.RunEvent;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * The progress of a run, accumulated from its events.
 *
 * @param running the step that each busy node works on, in the order of their starts
 * @param ended the number of finished steps, successful or not
 * @param total the total number of steps
 */
public record Progress(SequencedMap<NodeName, Running> running, int ended, int total) {
  public Progress {
    running = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(running));
    total = Math.max(total, ended + running.size());
  }

  /**
   * A running step.
   *
   * @param since its start time, relative to the start of the run
   * @param said its latest progress message
   */
  public record Running(Step step, Duration since, Optional<String> said) {}

  /** The progress before the first step. */
  public static Progress of(Plan plan) {
    return new Progress(new LinkedHashMap<>(), 0, plan.steps().size());
  }

  /**
   * The progress after one more event.
   *
   * @param at the event's time, relative to the start of the run
   */
  public Progress after(RunEvent event, Duration at) {
    SequencedMap<NodeName, Running> now = new LinkedHashMap<>(running);
    NodeName node = event.step().node();
    return switch (event) {
      case RunEvent.Started(var step) -> {
        now.put(node, new Running(step, at, Optional.empty()));
        yield new Progress(now, ended, total);
      }
      case RunEvent.Progressed(var step, var text) -> {
        Duration since = now.containsKey(node) ? now.get(node).since() : at;
        now.put(node, new Running(step, since, Optional.of(text.strip())));
        yield new Progress(now, ended, total);
      }
      case RunEvent.Ended _ -> {
        now.remove(node);
        yield new Progress(now, ended + 1, total);
      }
    };
  }

  /** Whether the event is more than a repetition of its node's latest progress message. */
  public boolean isNews(RunEvent event) {
    return !(event instanceof RunEvent.Progressed(var step, var text)
        && Optional.ofNullable(running.get(step.node()))
            .flatMap(Running::said)
            .filter(text.strip()::equals)
            .isPresent());
  }

  /** The number of steps that have not started. */
  public int left() {
    return total - ended - running.size();
  }
}
