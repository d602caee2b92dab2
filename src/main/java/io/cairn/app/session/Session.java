package io.cairn.app.session;

import io.cairn.app.file.NameLookup;
import io.cairn.app.port.Pausable;
import io.cairn.app.port.ProgressListener;
import io.cairn.app.port.Reporter;
import io.cairn.app.port.Result;
import io.cairn.app.port.UserException;
import io.cairn.app.revision.RecordStore;
import io.cairn.cluster.ClusterFile;
import io.cairn.contract.Context;
import io.cairn.contract.UnansweredProbes;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import io.cairn.host.Host;
import io.cairn.host.NodeLock;
import io.cairn.operate.ClusterConnection;
import io.cairn.plan.Plan;
import io.cairn.plan.Planner;
import io.cairn.run.Runner;
import io.cairn.view.status.Status;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;

/** Open connections to the nodes of a cluster, for the duration of one use case. */
public final class Session implements AutoCloseable {
  private final Invocation invocation;
  private final ClusterFile file;
  private final AppContext.Connector connector;
  private final List<Host> hosts;
  private final ClusterConnection connection;
  private final ProgressListener progress;
  private final CommandRecord command;
  private boolean warnsIfStale;

  Session(Invocation invocation, ClusterFile file, NodeLock lock, ProgressListener progress) {
    Cluster cluster = invocation.cluster(file);
    this.invocation = invocation;
    this.file = file;
    this.connector = invocation.context().transport().in(invocation.place(), cluster);
    this.hosts = cluster.nodes().values().stream().map(node -> connector.to(node, lock)).toList();
    this.connection =
        new ClusterConnection(cluster, invocation.context().engines(), hosts, progress);
    this.progress = progress;
    this.command = new CommandRecord(new RecordStore(connection, invocation.reporter()));
  }

  Invocation invocation() {
    return invocation;
  }

  ClusterFile file() {
    return file;
  }

  public Cluster cluster() {
    return connection.cluster();
  }

  public ClusterConnection connection() {
    return connection;
  }

  /** The nodes' records of revisions and commands. */
  public RecordStore records() {
    return new RecordStore(connection, reporter());
  }

  /** This command's entry in the history. */
  public CommandRecord history() {
    return command;
  }

  /** For an emergency command, whose work must not wait for git or a node's system disk. */
  public void warnIfStaleAtEnd() {
    warnsIfStale = true;
  }

  public Layer layer(String name) {
    return NameLookup.layer(cluster(), name);
  }

  public NodeName node(String name) {
    return NameLookup.node(cluster(), name);
  }

  /** A further connection to the node; the caller closes it. */
  public Host another(NodeName node) {
    return connector.to(cluster().node(node), new NodeLock.Reading());
  }

  /** Makes an interruption run that action and exit normally. */
  public void onInterruption(Runnable action) {
    progress.onInterruption(action);
  }

  /** Sets the display that is paused while a sudo password is asked for. */
  public void pauseForPrompts(Pausable display) {
    invocation.context().keyring().pauseForPrompts(display);
  }

  /** A fresh survey in which every probe answered; any other ends the command. */
  public Context survey() {
    return complete(connection.survey());
  }

  /** Returns the survey if every probe answered; otherwise ends the command. */
  public Context complete(Context context) {
    refuse(new UnansweredProbes(context).findings());
    return context;
  }

  /** A fresh survey for an emergency command: only these layers' DRBD resources must be known. */
  public Context emergencySurvey(Collection<? extends Layer> layers) {
    return withKnownResources(connection.quickSurvey(), layers);
  }

  /** Like {@link #emergencySurvey}, without the probes that a failover does not need. */
  public Context failoverSurvey(Layer layer) {
    return withKnownResources(connection.shortSurvey(), List.of(layer));
  }

  private Context withKnownResources(Context context, Collection<? extends Layer> layers) {
    refuse(
        layers.stream()
            .flatMap(layer -> cluster().mobility(layer).resource().stream())
            .flatMap(resource -> cluster().groupOf(resource).members().stream())
            .flatMap(resource -> new UnansweredProbes(context).findings(resource).stream())
            .distinct()
            .toList());
    return context;
  }

  private void refuse(List<Finding> unanswered) {
    if (!unanswered.isEmpty()) {
      reporter().findings(unanswered);
      throw new UserException(
          "stopped, because the survey is incomplete. 'cairn status' shows what is known.");
    }
  }

  public Reporter reporter() {
    return invocation.reporter();
  }

  public void say(String line) {
    reporter().say(line);
  }

  public void show(Plan plan) {
    reporter().plan(plan, cluster());
  }

  /** Shows the findings, then the plan. */
  public void show(Planner.Result planned) {
    reporter().findings(planned.findings());
    reporter().plan(planned, cluster());
  }

  /** Shows the status from a fresh survey. */
  public void showStatus() {
    reporter().status(Status.of(connection.quickSurvey()));
  }

  /** Announces plans that will run without a question; see {@code Approver.expect}. */
  public void expect(Supplier<List<Plan>> plans) {
    invocation.frontend().approver().expect(plans);
  }

  /** Ends the command unless the plan has that approval. */
  public void require(Approval approval, Plan plan) {
    approval.obtain(plan, () -> show(plan), invocation.frontend().approver());
  }

  /** Runs the plan; false, after a report, unless every step succeeded. */
  public boolean run(Plan plan) {
    return isComplete(connection.run(plan));
  }

  /** Runs the plan, and prints that line if every step succeeded. */
  public Result run(Plan plan, String success) {
    if (!run(plan)) {
      return Result.FAILED;
    }
    say(success);
    return Result.DONE;
  }

  /** Whether every step of a run succeeded; otherwise the failure is reported. */
  public boolean isComplete(Runner.Report report) {
    if (!report.isComplete()) {
      reportIncomplete(report);
    }
    return report.isComplete();
  }

  /** Reports the failed steps of a run, or the point at which it was stopped. */
  public void reportIncomplete(Runner.Report report) {
    if (report.failures().isEmpty()) {
      reporter()
          .warn(
              "stopped after %d of %d steps; run the same command again to go on."
                  .formatted(
                      report.ended().size(), report.ended().size() + report.notStarted().size()));
    } else {
      reporter().failure(report);
    }
  }

  @Override
  public void close() {
    try {
      command.close(connection.runs());
      if (warnsIfStale) {
        StaleCheck.warnOnly(this);
      }
    } finally {
      hosts.forEach(Host::close);
      progress.close();
    }
  }
}
