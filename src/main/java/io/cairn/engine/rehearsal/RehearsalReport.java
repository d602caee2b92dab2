package io.cairn.engine.rehearsal;

import io.cairn.contract.Context;
import io.cairn.contract.Health;
import io.cairn.contract.Measured;
import io.cairn.contract.Measured.Measurement;
import io.cairn.contract.NodeState;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Printable;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What the rehearsals of one workload have shown on one node. */
public final class RehearsalReport {
  /** After so many scheduled rehearsals without a verdict, the cause is not a passing one. */
  static final int OVERDUE = 3;

  private final RehearsedWorkload workload;
  private final NodeName node;
  private final RehearsalFacts seen;
  private final boolean isStandby;

  private RehearsalReport(
      RehearsedWorkload workload, NodeName node, RehearsalFacts seen, boolean isStandby) {
    this.workload = workload;
    this.node = node;
    this.seen = seen;
    this.isStandby = isStandby;
  }

  /** Empty if the node has not answered. */
  public static Optional<RehearsalReport> of(
      RehearsedWorkload workload, NodeName node, Context context) {
    return context
        .facts(node)
        .map(facts -> RehearsalFacts.of(workload.name(), facts))
        .map(
            seen ->
                new RehearsalReport(
                    workload, node, seen, workload.standbys(context).contains(node)));
  }

  /** Whether the last rehearsal has ended with a verdict. */
  public boolean isConclusive() {
    return !seen.isRunning()
        && seen.inconclusive().isEmpty()
        && (seen.passed().isPresent() || hasFailed());
  }

  public boolean hasFailed() {
    return seen.failed().isPresent();
  }

  /** Whether the last rehearsal has passed, with the packages that the node has now. */
  public boolean isCurrent() {
    return seen.passed().isPresent() && !hasFailed() && !seen.hasNewerPackages();
  }

  private boolean isOverdue() {
    return isStandby && seen.missed() >= OVERDUE;
  }

  /** On the active node only a leftover snapshot counts. */
  public List<Finding> findings() {
    return Stream.of(
            seen.failed().filter(_ -> isStandby).map(this::failure),
            isOverdue()
                ? Optional.of(overdue())
                : seen.inconclusive().filter(_ -> isStandby).map(this::inconclusive),
            seen.leftSnapshot().map(this::leftOver))
        .flatMap(Optional::stream)
        .toList();
  }

  /** As in {@code a copy started in 14 s at 2027-01-04T02:00:19Z}. */
  public String summary() {
    String last =
        seen.failed()
            .map(failed -> "a copy failed at " + failed.at())
            .or(() -> seen.passed().map(this::pass))
            .orElse("no copy has started yet");
    return last
        + (isOverdue() ? "; the last %d were inconclusive".formatted(seen.missed()) : "")
        + (seen.isRunning() ? "; a rehearsal is running" : "")
        + seen.leftSnapshot().map(_ -> "; its snapshot is left over").orElse("");
  }

  private String pass(RehearsalFacts.Entry passed) {
    return "a copy started%s at %s%s"
        .formatted(
            seen.startSeconds().map(" in %d s"::formatted).orElse(""),
            passed.at(),
            seen.hasNewerPackages() ? ", before the packages changed" : "");
  }

  Optional<NodeState> state() {
    List<Finding> findings = findings();
    boolean isFine = findings.stream().allMatch(it -> it.severity() == Finding.Severity.NOTE);
    return isStandby || !findings.isEmpty()
        ? Optional.of(
            new NodeState(
                node,
                NodeState.REHEARSAL + name(),
                isFine ? Health.OK : Health.DEGRADED,
                summary(),
                findings))
        : Optional.empty();
  }

  Stream<Measurement> measurements() {
    long at = seen.passed().map(it -> it.at().getEpochSecond()).orElse(0L);
    return Stream.concat(
            Stream.of(measurement(Measured.Kind.LAST_REHEARSAL, at)),
            seen.startSeconds().map(it -> measurement(Measured.Kind.REHEARSAL_START, it)).stream())
        .filter(_ -> isStandby);
  }

  private Measurement measurement(Measured.Kind kind, long value) {
    return new Measurement(kind, node, Optional.of(name()), value);
  }

  private Finding failure(RehearsalFacts.Entry failed) {
    return Finding.warning(Code.REHEARSAL_FAILED)
        .at(Location.on(node, name()))
        .saw(
            Printable.text(String.join("\n", failed.text())),
            "a copy that starts, and passes its checks")
        .because(
            "After a failover, the layer would probably fail on this node in the same way.",
            "Give the node what the layer lacks. Then: cairn rehearse " + name());
  }

  private Finding inconclusive(RehearsalFacts.Entry last) {
    return Finding.note(Code.REHEARSAL_INCONCLUSIVE)
        .at(Location.on(node, name()))
        .saw(Printable.text(String.join("\n", last.text())), "")
        .because("It says nothing about a takeover.", "cairn rehearse " + name());
  }

  private Finding overdue() {
    return Finding.warning(Code.REHEARSAL_OVERDUE)
        .at(Location.on(node, name()))
        .saw(
            "%d scheduled rehearsals in a row were inconclusive%s"
                .formatted(
                    seen.missed(),
                    seen.inconclusive()
                        .map(last -> ": " + Printable.text(String.join("\n", last.text())))
                        .orElse("")),
            "a verdict")
        .because(
            "Nothing shows that this node could take over.",
            "Remove the cause, or choose another time in 'every'. Then: cairn rehearse " + name());
  }

  private Finding leftOver(String snapshot) {
    return Finding.warning(Code.REHEARSAL_SNAPSHOT_LEFT)
        .at(Location.on(node, name()))
        .saw(Printable.line(snapshot), "no snapshot between rehearsals")
        .because(
            "It takes space, slows the replica's writes, and keeps the volume from growing.",
            "On " + node + ":\n  sh " + new RehearsalFiles(workload).script() + " clean");
  }

  private LayerName name() {
    return workload.name();
  }
}
