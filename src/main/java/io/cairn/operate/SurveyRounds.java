package io.cairn.operate;

import io.cairn.contract.fact.Observed;
import io.cairn.contract.fact.Observed.NodeSurvey;
import io.cairn.graph.name.NodeName;
import io.cairn.survey.Surveyor;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Repeated surveys for a display, which wait for a slow node but not for a dead one. Keepalives
 * tell them apart.
 *
 * <p>A round asks all idle nodes at the same time, and contains only answers to that request: a
 * node's previous answer, beside the new ones of its peers, could show two primaries after a
 * failover.
 */
public final class SurveyRounds {
  /** The longest round. */
  public static final Duration LONGEST = Surveyor.SLOW;

  /**
   * The wait for a node that has fallen silent. ssh(1) needs 30 s to notice a dead node, and a
   * failover by BMC is over sooner (docs/high-availability.md).
   */
  private static final Duration SILENCE = Duration.ofSeconds(10);

  /** The first survey includes a login, for which SshHost allows 15 s. */
  private static final Duration FIRST_SILENCE = Duration.ofSeconds(20);

  private static final long POLL_MILLIS = 100;

  private final List<Track> tracks;
  private final Survey survey;
  private final InstantSource clock;

  public SurveyRounds(Collection<NodeName> nodes, Survey survey, InstantSource clock) {
    this.tracks = nodes.stream().map(Track::new).toList();
    this.survey = survey;
    this.clock = clock;
  }

  /** The survey of one node, however long it takes. */
  @FunctionalInterface
  public interface Survey {
    /** Runs the keepalive whenever the node sends something; see {@link Surveyor#previewing}. */
    NodeSurvey of(NodeName node, Runnable keepalive, Consumer<String> preview);
  }

  /**
   * The result of a round.
   *
   * @param time when the nodes were asked; no fact is older
   */
  public record Round(Observed observed, Instant time) {}

  private record Answer(NodeSurvey survey, Duration took) {}

  private record Preview(String line, Instant asked) {}

  /** Runs one round, for at most {@link #LONGEST}. */
  public Round next() throws InterruptedException {
    Instant start = clock.instant();
    tracks.forEach(track -> track.begin(start));
    for (Track track : tracks) {
      track.await(start.plus(LONGEST));
    }
    SequencedMap<NodeName, NodeSurvey> nodes = new LinkedHashMap<>();
    tracks.forEach(track -> nodes.put(track.node, track.result()));
    Set<NodeName> slow =
        tracks.stream()
            .filter(track -> track.isSlow)
            .map(track -> track.node)
            .collect(Collectors.toSet());
    return new Round(new Observed(nodes, slow), start);
  }

  /** A sentence for each node that has sent a preview; any thread may ask. */
  public String previews() {
    return tracks.stream()
        .flatMap(track -> track.preview().map(text -> track.node + ", " + text + ".").stream())
        .collect(Collectors.joining(" "));
  }

  /** The surveys of one node, of which at most one runs at a time. */
  private final class Track {
    private final NodeName node;
    private Optional<Future<Answer>> pending = Optional.empty();
    private volatile Instant heard = Instant.EPOCH;
    private volatile boolean hasKeepalive;
    private volatile Optional<Preview> preview = Optional.empty();
    private boolean isSlow;

    /** Whether the last survey failed on a node that runs; its keepalives are then no news. */
    private boolean isBlocked;

    private Duration tolerated = FIRST_SILENCE;
    private boolean isAskedInThisRound;

    /** Whether the last survey succeeded in time, so that the next one is worth waiting for. */
    private boolean isAwaited = true;

    /** Why the node last had no answer. */
    private NodeSurvey.Unreachable reason = new NodeSurvey.Unreachable("");

    Track(NodeName node) {
      this.node = node;
    }

    void begin(Instant start) {
      // an answer that missed its round only shows whether the node is back
      var _ = collect();
      isAskedInThisRound = pending.isEmpty();
      if (isAskedInThisRound) {
        heard = start;
        hasKeepalive = false;
        FutureTask<Answer> task =
            new FutureTask<>(
                () -> {
                  NodeSurvey result =
                      survey.of(
                          node,
                          this::keepalive,
                          line -> preview = Optional.of(new Preview(line, start)));
                  return new Answer(result, Duration.between(start, clock.instant()));
                });
        pending = Optional.of(task);
        Thread.ofPlatform().daemon().name("survey of " + node).start(task);
      }
    }

    private void keepalive() {
      heard = clock.instant();
      hasKeepalive = true;
    }

    /** The age counts from the request, like that of a round. */
    Optional<String> preview() {
      return preview.map(
          last ->
              Duration.between(last.asked(), clock.instant()).toSeconds()
                  + " s ago: "
                  + last.line());
    }

    void await(Instant end) throws InterruptedException {
      Future<Answer> running = pending.orElseThrow();
      while (isAwaited && !running.isDone()) {
        Instant now = clock.instant();
        if (now.isAfter(heard.plus(tolerated))) {
          giveUpAsSilent();
        } else if (now.isAfter(end)) {
          giveUpAsTooSlow();
        } else {
          try {
            running.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
          } catch (TimeoutException | ExecutionException _) {
            // the survey still runs, or collect() reports its failure
          }
        }
      }
    }

    NodeSurvey result() {
      Optional<NodeSurvey> answer = collect().filter(_ -> isAskedInThisRound);
      if (answer.isPresent()) {
        isSlow = false;
        return answer.get();
      }
      // a node that is not waited for may have died, or come back
      boolean isSilent = clock.instant().isAfter(heard.plus(tolerated));
      if (isSlow && isSilent && pending.isPresent()) {
        giveUpAsSilent();
      } else if (!isSlow && !isBlocked && hasKeepalive && !isSilent && pending.isPresent()) {
        giveUpAsSlow("it answers again, but its survey has not ended yet");
      }
      return new NodeSurvey.Unreachable(
          reason.why() + preview().filter(_ -> isSlow).map(text -> "; " + text).orElse(""),
          reason.cause());
    }

    /** The node's answer, if its survey has ended, and succeeded in time. */
    private Optional<NodeSurvey> collect() {
      if (pending.filter(Future::isDone).isEmpty()) {
        return Optional.empty();
      }
      Future<Answer> done = pending.orElseThrow();
      pending = Optional.empty();
      if (done.state() == Future.State.FAILED) {
        throw new IllegalStateException(
            "This is a bug in Cairn: a survey failed", done.exceptionNow());
      }
      Answer answer = done.resultNow();
      isBlocked = answer.survey() instanceof NodeSurvey.Unreachable failure && failure.isAlive();
      if (answer.survey() instanceof NodeSurvey.Unreachable failure) {
        giveUp(failure);
      } else if (answer.took().compareTo(LONGEST) > 0) {
        giveUpAsTooSlow();
      } else {
        isAwaited = true;
        // an overloaded node is late with its keepalives too
        tolerated = answer.took().compareTo(SILENCE) > 0 ? answer.took() : SILENCE;
      }
      return isAwaited ? Optional.of(answer.survey()) : Optional.empty();
    }

    private void giveUpAsSilent() {
      giveUp(new NodeSurvey.Unreachable("no answer within " + tolerated.toSeconds() + " s"));
    }

    private void giveUpAsTooSlow() {
      giveUpAsSlow("its survey takes more than " + LONGEST.toSeconds() + " s");
    }

    private void giveUpAsSlow(String why) {
      isAwaited = false;
      isSlow = true;
      reason = new NodeSurvey.Unreachable(why);
    }

    private void giveUp(NodeSurvey.Unreachable failure) {
      isAwaited = false;
      isSlow = false;
      preview = Optional.empty();
      reason = failure;
    }
  }
}
