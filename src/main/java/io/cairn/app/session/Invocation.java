package io.cairn.app.session;

import io.cairn.app.cloud.CloudInstances;
import io.cairn.app.file.ClusterSource;
import io.cairn.app.port.Frontend;
import io.cairn.app.port.ProgressListener;
import io.cairn.app.port.Reporter;
import io.cairn.app.port.UserException;
import io.cairn.cluster.ClusterFile;
import io.cairn.contract.Engines;
import io.cairn.graph.Cluster;
import io.cairn.host.NodeLock;
import io.cairn.provider.lab.Lab;
import io.cairn.run.Journal;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;

/**
 * One call of a use case: the cluster that it is about, and the operator who asked for it.
 *
 * @param yes whether plans are approved in advance; never a consent to lose data
 */
public record Invocation(
    AppContext context,
    Frontend frontend,
    ClusterSource source,
    AppContext.Place place,
    boolean yes) {

  /** The same call with other engines, and so with other probes. */
  public Invocation with(Engines engines) {
    return new Invocation(
        new AppContext(engines, context.transport(), context.keyring()),
        frontend,
        source,
        place,
        yes);
  }

  public boolean isLab() {
    return place == AppContext.Place.LAB;
  }

  public Reporter reporter() {
    return frontend.reporter();
  }

  /** The parsed file, with the addresses and disks of its cloud instances. */
  public ClusterFile parse() {
    if (!isLab() && source.provisioned().isEmpty()) {
      source.setProvisioned(CloudInstances.known(source, frontend));
    }
    return source.parse();
  }

  /** The cluster's cloud; empty without a provider, and in the lab. */
  public Optional<CloudInstances> cloud() {
    return isLab() ? Optional.empty() : CloudInstances.of(source, frontend);
  }

  /** The cluster's lab. */
  public Lab lab(Cluster cluster) {
    return Lab.ofUser(cluster.name(), line -> reporter().progress("lab: " + line));
  }

  /** Whether the operator has confirmed, in advance or by typing that word. */
  boolean agrees(String question, String word) {
    return yes || frontend.approver().confirm(question, word);
  }

  /** Whether the operator confirms the plan that has just been shown. */
  public boolean agrees() {
    return agrees(Approval.QUESTION, "yes");
  }

  /** Ends the command unless the operator {@link #agrees(String, String) agrees}. */
  public void requireAgreement(String question, String word) {
    if (!agrees(question, word)) {
      throw UserException.notApproved();
    }
  }

  /** A session that only reads. */
  public Session reading() {
    return reading(parse());
  }

  public Session reading(ClusterFile file) {
    return open(file, new NodeLock.Reading(), frontend.progress().open(Journal.NONE, false));
  }

  /** A session that only reads, and shows no progress. */
  public Session watching(ClusterFile file) {
    return open(file, new NodeLock.Reading(), frontend.progress().open(Journal.NONE, true));
  }

  /** A session that holds the lock of each node, and records its commands in the journal. */
  public Session changing(String command) {
    return changing(parse(), command);
  }

  public Session changing(ClusterFile file, String command) {
    String author = user();
    Session session =
        open(
            file,
            new NodeLock.Changing(command + " by " + author),
            frontend.progress().open(source.journal(), false));
    session.history().open(command, author);
    return session;
  }

  /** A session that changes the nodes, or only reads for a dry run. */
  public Session open(String command, boolean isDryRun) {
    return isDryRun ? reading() : changing(command);
  }

  /** The file's cluster; in the lab, with the lab's fence devices, alerts and UPS. */
  public Cluster cluster(ClusterFile file) {
    return isLab()
        ? file.cluster()
            .inLab()
            .withNodes(node -> node.withFenceDevices(_ -> Lab.fence(node.name())))
        : file.cluster();
  }

  private Session open(ClusterFile file, NodeLock lock, ProgressListener progress) {
    context.keyring().pauseForPrompts(progress);
    try {
      return new Session(this, file, lock, progress);
    } catch (RuntimeException e) {
      progress.close();
      throw e;
    }
  }

  /** The operator, as in {@code root on desk}. */
  public static String user() {
    try {
      return System.getProperty("user.name") + " on " + InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException _) {
      return System.getProperty("user.name");
    }
  }
}
