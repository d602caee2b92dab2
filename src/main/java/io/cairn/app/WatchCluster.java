package io.cairn.app;

import io.cairn.app.file.ClusterSource;
import io.cairn.app.port.UserException;
import io.cairn.app.session.AppContext;
import io.cairn.app.session.Invocation;
import io.cairn.cluster.ClusterFile;
import io.cairn.cluster.ParseResult;
import io.cairn.contract.Context;
import io.cairn.contract.fact.Observed;
import io.cairn.engine.notify.NotifyOperations;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.NodeName;
import io.cairn.host.Host;
import io.cairn.host.NodeLock;
import io.cairn.operate.SurveyRounds;
import io.cairn.provider.lab.local.LabFailure;
import io.cairn.shell.Reply;
import io.cairn.survey.Deadlines;
import io.cairn.survey.Surveyor;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The surveys behind {@code cairn serve}: one series for all viewers. They take no lock, and follow
 * changes of the cluster file, and of the files that it names.
 */
public final class WatchCluster implements AutoCloseable {
  /** The longest time that a survey takes. */
  public static final Duration LONGEST = SurveyRounds.LONGEST;

  private static final int LOG_ENTRIES = 2000;

  private final Invocation invocation;
  private String digest;
  private volatile Nodes nodes;
  private Optional<String> fileProblem = Optional.empty();

  /** Parses the file; the nodes are contacted by the first survey. */
  public WatchCluster(Invocation invocation) {
    this.invocation = invocation;
    this.digest = invocation.source().version().digest();
    this.nodes = open(invocation.parse());
  }

  /**
   * One survey of the cluster.
   *
   * @param time when the nodes were asked
   * @param timeline the latest events; empty if no node reports events
   * @param fileProblem why the file cannot be used; the context then has its last usable version
   */
  public record Survey(
      Context context,
      Instant time,
      Optional<ManageAlerts.Timeline> timeline,
      Optional<String> fileProblem) {}

  private record Nodes(Cluster cluster, Collection<Host> hosts, SurveyRounds rounds) {
    /** In the background, because closing a host waits for its running survey. */
    void close() {
      hosts.forEach(host -> host.threads().start(host::close));
    }
  }

  /** The next survey, after at most {@link #LONGEST}. */
  public Survey next() throws InterruptedException {
    reload();
    SurveyRounds.Round round = nodes.rounds().next();
    return new Survey(
        Context.of(nodes.cluster(), round.observed(), invocation.context().engines()),
        round.time(),
        timeline(round.observed()),
        fileProblem);
  }

  /** The first results of the running survey, as sentences; any thread may ask. */
  public String previews() {
    return nodes.rounds().previews();
  }

  /** The last day's timeline of {@code cairn logs}; any thread may ask. */
  public String logs() {
    Instant since = Instant.now().minus(Duration.ofDays(1));
    return new ReadLogs(invocation, Optional.empty(), since, Optional.empty())
        .latest(nodes.cluster(), LOG_ENTRIES);
  }

  private Optional<ManageAlerts.Timeline> timeline(Observed observed) {
    List<NodeName> reporting = NotifyOperations.nodes(nodes.cluster());
    if (reporting.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        ManageAlerts.Timeline.of(
                reporting,
                node ->
                    observed
                        .facts(node)
                        .flatMap(facts -> facts.reply(NotifyOperations.LATEST.name()))
                        .filter(Reply::ok))
            .latest(NotifyOperations.LATEST_COUNT));
  }

  private void reload() {
    ClusterSource source = invocation.source();
    try {
      ClusterSource.Version current = source.version();
      if (!current.digest().equals(digest)) {
        if (!(current.result() instanceof ParseResult.Parsed(var file))) {
          fileProblem =
              Optional.of(
                  "%1$s has errors; 'cairn check %1$s' lists them.".formatted(source.path()));
          return;
        }
        Nodes previous = nodes;
        nodes = open(file);
        previous.close();
        digest = current.digest();
      }
      fileProblem = Optional.empty();
    } catch (UserException | LabFailure e) {
      fileProblem = Optional.of(String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
    }
  }

  private Nodes open(ClusterFile file) {
    Cluster cluster = invocation.cluster(file);
    AppContext.Connector connector =
        invocation.context().transport().in(invocation.place(), cluster);
    Map<NodeName, Host> hosts = new LinkedHashMap<>();
    cluster
        .nodes()
        .forEach((name, node) -> hosts.put(name, connector.to(node, new NodeLock.Reading())));
    // the events are part of the survey, whose deadlines keep a dead or blocked node from stalling
    // it
    List<NodeName> reporting = NotifyOperations.nodes(cluster);
    Surveyor surveyor =
        new Surveyor(invocation.context().engines(), Clock.systemUTC(), Deadlines.SHORT);
    return new Nodes(
        cluster,
        hosts.values(),
        new SurveyRounds(
            hosts.keySet(),
            (node, keepalive, preview) ->
                surveyor
                    .previewing((_, line) -> preview.accept(line))
                    .survey(
                        cluster,
                        Objects.requireNonNull(hosts.get(node)),
                        reporting.contains(node) ? List.of(NotifyOperations.LATEST) : List.of(),
                        keepalive),
            Clock.systemUTC()));
  }

  @Override
  public void close() {
    nodes.close();
  }
}
