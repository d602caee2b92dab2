package io.cairn.operate;

import io.cairn.engine.fact.Observed;
import io.cairn.engine.fact.Observed.NodeSurvey;
import io.cairn.graph.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/**
 * Repeated surveys for a display, in which no node can delay the others for long.
 *
 * <p>A round asks all idle nodes at the same time, so that their answers agree with each other. A
 * node that misses the end of the round counts as unreachable: its previous answer, beside the new
 * ones of its peers, could show two primaries after a failover. Only a node that is known to be
 * slow keeps its last answer, since it would otherwise alternate between reachable and unreachable.
 */
public final class SurveyRounds {
  private final Map<NodeName, Track> tracks = new LinkedHashMap<>();
  private final Function<NodeName, NodeSurvey> survey;
  private final InstantSource clock;
  private final Duration patience;

  /**
   * Rounds over these nodes.
   *
   * @param survey surveys one node, however long that takes
   * @param patience the longest wait in a round
   */
  public SurveyRounds(
      Collection<NodeName> nodes,
      Function<NodeName, NodeSurvey> survey,
      InstantSource clock,
      Duration patience) {
    nodes.forEach(node -> tracks.put(node, new Track(node)));
    this.survey = survey;
    this.clock = clock;
    this.patience = patience;
  }

  /**
   * The result of a round.
   *
   * @param answered the time of the answer of each node that has one
   * @param time that of the oldest answer; without any, the end of the round
   */
  public record Round(Observed observed, Map<NodeName, Instant> answered, Instant time) {
    public Round {
      answered = Map.copyOf(answered);
    }
  }

  private record Answer(NodeSurvey survey, Instant arrived, Duration took) {}

  /** Runs one round. It waits only for nodes that answered in time before. */
  public Round next() throws InterruptedException {
    List<Track> awaited = new ArrayList<>();
    for (Track track : tracks.values()) {
      track.collect();
      if (track.pending.isEmpty()) {
        track.ask();
        if (track.isPrompt()) {
          awaited.add(track);
        }
      }
    }
    long end = System.nanoTime() + patience.toNanos();
    for (Track track : awaited) {
      track.await(end);
    }
    return round();
  }

  private Round round() {
    SequencedMap<NodeName, NodeSurvey> nodes = new LinkedHashMap<>();
    Map<NodeName, Instant> answered = new HashMap<>();
    for (Track track : tracks.values()) {
      track.collect();
      Optional<Answer> answer = track.usable();
      nodes.put(
          track.node,
          answer
              .map(Answer::survey)
              .orElseGet(
                  () ->
                      new NodeSurvey.Unreachable(
                          "no answer within " + patience.toSeconds() + " s")));
      answer
          .filter(it -> it.survey() instanceof NodeSurvey.Answered)
          .ifPresent(it -> answered.put(track.node, it.arrived()));
    }
    return new Round(
        new Observed(nodes),
        answered,
        answered.values().stream().min(Comparator.naturalOrder()).orElseGet(clock::instant));
  }

  /** The surveys of one node, of which at most one runs at a time. */
  private final class Track {
    private final NodeName node;
    private Optional<Future<Answer>> pending = Optional.empty();
    private Optional<Answer> last = Optional.empty();

    Track(NodeName node) {
      this.node = node;
    }

    void ask() {
      Instant asked = clock.instant();
      FutureTask<Answer> task =
          new FutureTask<>(
              () -> {
                NodeSurvey result = survey.apply(node);
                Instant arrived = clock.instant();
                return new Answer(result, arrived, Duration.between(asked, arrived));
              });
      pending = Optional.of(task);
      Thread.ofPlatform().daemon().name("survey of " + node).start(task);
    }

    boolean isPrompt() {
      return last.map(
              it ->
                  it.survey() instanceof NodeSurvey.Answered && it.took().compareTo(patience) <= 0)
          .orElse(true);
    }

    void await(long end) throws InterruptedException {
      try {
        pending.orElseThrow().get(end - System.nanoTime(), TimeUnit.NANOSECONDS);
      } catch (TimeoutException | ExecutionException _) {
        // the survey stays pending, or collect() reports its failure
      }
    }

    void collect() {
      if (pending.filter(Future::isDone).isPresent()) {
        Future<Answer> done = pending.orElseThrow();
        pending = Optional.empty();
        if (done.state() == Future.State.FAILED) {
          throw new IllegalStateException(
              "This is a bug in Cairn: a survey failed", done.exceptionNow());
        }
        last = Optional.of(done.resultNow());
      }
    }

    Optional<Answer> usable() {
      if (pending.isEmpty()) {
        return last;
      }
      return last.filter(
          it ->
              it.survey() instanceof NodeSurvey.Unreachable
                  || (!isPrompt() && clock.instant().isBefore(it.arrived().plus(kept(it)))));
    }

    /** Long enough for a second survey of the same length, but not for one that hangs. */
    private Duration kept(Answer slow) {
      return slow.took().plus(patience.multipliedBy(2));
    }
  }
}
