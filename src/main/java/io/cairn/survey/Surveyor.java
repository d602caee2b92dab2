package io.cairn.survey;

import io.cairn.contract.Engine;
import io.cairn.contract.Engines;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Observed;
import io.cairn.contract.fact.Observed.NodeSurvey;
import io.cairn.contract.fact.PreviousNames;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.fact.SystemFacts;
import io.cairn.diagnostic.AccessFailure;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.NodeName;
import io.cairn.host.Host;
import io.cairn.host.LoginErrors;
import io.cairn.host.ScriptOutcome;
import io.cairn.shell.Printable;
import io.cairn.shell.Reply;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/** The surveyor, which probes all nodes in parallel and parses their replies. */
public final class Surveyor {
  /** The limit for a node that is not slow: twice the 30 s of an emulated node under load. */
  public static final Duration SLOW = Duration.ofSeconds(60);

  // after this timeout, a node whose boot hangs is surveyed in its current state
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  // the supervisor on the node prints a line every second
  private static final Duration SILENCE = Duration.ofSeconds(45);

  private final Engines engines;
  private final Clock clock;
  private final Deadlines deadlines;
  private final Optional<BiConsumer<NodeName, String>> previews;

  /** A surveyor with the long deadlines. */
  public Surveyor(Engines engines, Clock clock) {
    this(engines, clock, Deadlines.LONG);
  }

  public Surveyor(Engines engines, Clock clock, Deadlines deadlines) {
    this(engines, clock, deadlines, Optional.empty());
  }

  private Surveyor(
      Engines engines,
      Clock clock,
      Deadlines deadlines,
      Optional<BiConsumer<NodeName, String>> previews) {
    this.deadlines = deadlines;
    this.engines = engines;
    this.clock = clock;
    this.previews = previews;
  }

  /**
   * A surveyor for a display, which asks for roles, quorum and the services' answers first. For a
   * plan these would be older than they need to be.
   *
   * @param listener receives all that a node has previewed so far, as one line
   */
  public Surveyor previewing(BiConsumer<NodeName, String> listener) {
    return new Surveyor(engines, clock, deadlines, Optional.of(listener));
  }

  /** Surveys all nodes; one that does not answer is recorded as unreachable, with the reason. */
  public Observed survey(Cluster cluster, Collection<? extends Host> hosts) {
    return survey(cluster, hosts, "", _ -> _ -> {});
  }

  /**
   * Surveys one node in the calling thread.
   *
   * @param extra probes beyond those of the engines
   * @param keepalive runs about once a second while the node works on the survey
   */
  public NodeSurvey survey(Cluster cluster, Host host, List<Probe> extra, Runnable keepalive) {
    List<Probe> probes = new ArrayList<>(probes(cluster, host.node()));
    probes.addAll(extra);
    return ask(cluster, host, probes, "", _ -> keepalive.run());
  }

  /**
   * Surveys the nodes after their boot units have started, waiting at most three minutes.
   *
   * @param waits receives the awaited units, once per node and attempt
   */
  public Observed surveyBooted(
      Cluster cluster, Collection<? extends Host> hosts, BiConsumer<NodeName, List<String>> waits) {
    BootWait boot = new BootWait(engines);
    Instant end = clock.instant().plus(PATIENCE);
    BootWait.Suspects suspects = BootWait.Suspects.JUST_BOOTED;
    while (true) {
      AtomicBoolean waited = new AtomicBoolean();
      Observed observed =
          survey(
              cluster,
              hosts,
              boot.script(suspects, Duration.between(clock.instant(), end)),
              node ->
                  line -> {
                    if (line.startsWith(BootWait.STARTS)) {
                      waited.set(true);
                      String units = line.substring(BootWait.STARTS.length());
                      waits.accept(node, List.of(units.split(" ")));
                    }
                  });
      if (!waited.get()) {
        return observed;
      }
      // the other nodes answered before that one was ready, and may only now start their units
      suspects = BootWait.Suspects.ALL;
    }
  }

  private Observed survey(
      Cluster cluster,
      Collection<? extends Host> hosts,
      String before,
      Function<NodeName, Consumer<String>> progress) {
    Map<NodeName, FutureTask<NodeSurvey>> answers = new LinkedHashMap<>();
    Set<NodeName> slow = ConcurrentHashMap.newKeySet();
    Instant late = clock.instant().plus(SLOW);
    for (Host host : hosts) {
      NodeName node = host.node();
      FutureTask<NodeSurvey> answer =
          new FutureTask<>(
              () -> {
                NodeSurvey survey =
                    ask(cluster, host, probes(cluster, node), before, progress.apply(node));
                if (survey instanceof NodeSurvey.Answered && clock.instant().isAfter(late)) {
                  slow.add(node);
                }
                return survey;
              });
      answers.put(node, answer);
      host.threads().start(answer);
    }
    var observed = new LinkedHashMap<NodeName, NodeSurvey>();
    answers.forEach((node, answer) -> observed.put(node, join(answer)));
    return new Observed(observed, slow);
  }

  private static NodeSurvey join(Future<NodeSurvey> answer) {
    try {
      return answer.get();
    } catch (ExecutionException e) {
      throw new IllegalStateException("This is a bug in Cairn: a survey failed", e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while surveying", e);
    }
  }

  private NodeSurvey ask(
      Cluster cluster, Host host, List<Probe> probes, String before, Consumer<String> progress) {
    SurveyScript script = new SurveyScript(probes, deadlines);
    StringJoiner previewed = new StringJoiner(", ");
    Instant asked = clock.instant();
    // the node reports its time while the script runs: the arrival of that line is a better
    // reference than the script's start, which a login or other probes may have delayed
    AtomicReference<Instant> told = new AtomicReference<>();
    ScriptOutcome outcome =
        host.query(
            previews.isPresent() ? script.textWithPreviews(before) : script.text(before),
            SILENCE,
            line -> {
              if (line.startsWith("clock ")) {
                told.set(clock.instant());
              } else if (line.startsWith(SurveyScript.PREVIEW)) {
                previewed.add(Printable.line(line.substring(SurveyScript.PREVIEW.length())));
                previews.ifPresent(listener -> listener.accept(host.node(), previewed.toString()));
              }
              progress.accept(line);
            });
    Instant arrived = told.get();
    Instant answered = arrived == null ? clock.instant() : arrived;
    return switch (outcome) {
      case ScriptOutcome.Lost(String why, AccessFailure cause) ->
          new NodeSurvey.Unreachable(why, cause);
      case ScriptOutcome.Ended(Reply reply) ->
          read(
              script,
              reply,
              PreviousNames.on(host.node(), cluster),
              arrived == null ? asked : arrived,
              answered);
    };
  }

  private static NodeSurvey read(
      SurveyScript script,
      Reply reply,
      PreviousNames previousNames,
      Instant asked,
      Instant answered) {
    try {
      SurveyScript.Answers answers = script.read(reply);
      Map<String, Reply> replies = answers.replies();
      for (String probe : CommonFacts.REQUIRED) {
        if (!replies.isEmpty() && !replies.containsKey(probe)) {
          return new NodeSurvey.Unreachable(
              "it accepts logins, but a basic probe has no answer (%s): %s"
                  .formatted(probe, answers.unanswered().get(probe)),
              new AccessFailure.ProbeBlocked());
        }
      }
      SystemFacts system = CommonFacts.system(common(replies, "system"), asked, answered);
      if (system.userId() != 0) {
        // without root, unreadable objects would look absent
        return new NodeSurvey.Unreachable(
            LoginErrors.NO_ROOT + ", and logged in as user " + system.userId(),
            new AccessFailure.NoRoot("user", AccessFailure.Sudo.OTHER));
      }
      return new NodeSurvey.Answered(
          new NodeFacts(
                  system,
                  CommonFacts.blocks(common(replies, "blocks"), common(replies, "links")),
                  CommonFacts.mounts(common(replies, "mounts")),
                  replies,
                  previousNames)
              .withUnanswered(answers.unanswered()));
    } catch (UnreadableReply e) {
      return new NodeSurvey.Unreachable("its reply could not be parsed: " + e.getMessage());
    }
  }

  private static Reply common(Map<String, Reply> replies, String name) {
    Reply reply = replies.get("common:" + name);
    if (reply == null) {
      throw new UnreadableReply("no answer to common:" + name);
    }
    return reply;
  }

  /** The probes for the node, in order and without duplicate names. */
  List<Probe> probes(Cluster cluster, NodeName node) {
    Map<String, Probe> byName = new LinkedHashMap<>();
    List<Probe> all = new ArrayList<>(CommonFacts.probes());
    for (Engine engine : engines.all()) {
      all.addAll(engine.probes(cluster, node));
    }
    all.forEach(probe -> byName.putIfAbsent(probe.name(), probe));
    return List.copyOf(byName.values());
  }
}
