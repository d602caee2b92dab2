package io.cairn.engine.drbd;

import io.cairn.contract.Activity;
import io.cairn.contract.ConnectionState;
import io.cairn.contract.Context;
import io.cairn.contract.DiskState;
import io.cairn.contract.DrbdRole;
import io.cairn.contract.Health;
import io.cairn.contract.LayerState;
import io.cairn.contract.Measured;
import io.cairn.contract.Measured.Measurement;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.MessageCode;
import io.cairn.engine.drbd.check.DrbdRules;
import io.cairn.engine.drbd.plan.ResourceView;
import io.cairn.engine.drbd.state.DrbdFacts;
import io.cairn.engine.drbd.state.ProcDrbd;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The status of a resource on each of its nodes. */
final class DrbdStates {
  /** The connection text for each finding that keeps the replicas disconnected. */
  private static final Map<MessageCode, String> APART =
      Map.of(Code.DRBD_SPLIT_BRAIN, "split brain", Code.DRBD_UNRELATED_DATA, "unrelated replicas");

  private DrbdStates() {}

  static Stream<LayerState> of(ResourceView view, Context context) {
    List<Finding> findings = DrbdRules.resource(view, context);
    return context.cluster().nodesOf(view.declared()).stream()
        .map(
            node ->
                view.on(node)
                    .map(on -> state(view, on, about(findings, node, view), context))
                    .or(() -> idle(view, node))
                    .orElseGet(() -> unknown(view, node)));
  }

  static Stream<Measurement> outOfSync(ResourceView view, Context context) {
    return context.cluster().nodesOf(view.declared()).stream()
        .filter(_ -> !view.isSingle())
        .flatMap(
            node ->
                view
                    .on(node)
                    .flatMap(ResourceView.OnNode::minor)
                    .flatMap(ProcDrbd.Minor::outOfSync)
                    .map(
                        size ->
                            new Measurement(
                                Measured.Kind.OUT_OF_SYNC,
                                node,
                                Optional.of(view.name()),
                                size.bytes()))
                    .stream());
  }

  /** The state on the idle node of a pair, where the stacked resource comes up only on takeover. */
  private static Optional<LayerState> idle(ResourceView view, NodeName node) {
    return view.near()
        .flatMap(ResourceView.NearEnd::idle)
        .filter(on -> on.node().equals(node))
        .map(
            on -> {
              boolean isMade = view.file(node).isPresent();
              return new LayerState(
                  view.name(),
                  node,
                  isMade ? Health.OK : Health.ABSENT,
                  isMade ? Activity.STANDBY : Activity.ABSENT,
                  isMade
                      ? "its replica is that of " + view.near().orElseThrow().lower()
                      : "not configured",
                  Optional.empty(),
                  List.of());
            });
  }

  /** The findings about the whole resource or this node; the peer shows its own. */
  private static List<Finding> about(List<Finding> findings, NodeName node, ResourceView view) {
    NodeName peer = view.peerOf(node);
    return findings.stream()
        .filter(finding -> view.isSingle() || !finding.location().isOn(peer))
        .toList();
  }

  private static LayerState unknown(ResourceView view, NodeName node) {
    return new LayerState(
        view.name(),
        node,
        Health.UNKNOWN,
        Activity.UNKNOWN,
        "the node did not answer",
        Optional.empty(),
        List.of());
  }

  private static LayerState state(
      ResourceView view, ResourceView.OnNode on, List<Finding> findings, Context context) {
    if (on.minor().isEmpty()) {
      boolean isMade = view.file(on.node()).isPresent();
      return new LayerState(
          view.name(),
          on.node(),
          isMade ? Health.FAILED : Health.ABSENT,
          isMade ? Activity.idle("down") : Activity.ABSENT,
          isMade ? "configured, but not up" + on.facts().whatFailed() : "not configured",
          Optional.empty(),
          findings);
    }
    ProcDrbd.Minor minor = on.minor().get();
    if (view.isSingle()) {
      return single(view, on.node(), minor, findings);
    }
    Optional<String> apart =
        findings.stream()
            .flatMap(finding -> Optional.ofNullable(APART.get(finding.kind())).stream())
            .findFirst();
    Optional<LayerState.Lag> lag =
        context
            .facts(on.node())
            .flatMap(facts -> facts.reply(DrbdFacts.resourceProbe(view.name())))
            .flatMap(reply -> ReplicaLag.parse(reply.out(), view.peerOf(on.node())));
    Optional<Finding> late =
        lag.flatMap(each -> new ReplicaLag(view.declared()).finding(each, on.node()));
    Health health = health(minor, apart.isPresent());
    String lateness =
        late.map(finding -> finding.is(Code.DRBD_LAG) ? ", past max-lag" : ", lag unknown")
            .orElse("");
    LayerState state =
        new LayerState(
            view.name(),
            on.node(),
            late.isPresent() && health != Health.FAILED ? Health.DEGRADED : health,
            activity(minor.role().local()),
            detail(minor, apart) + lateness,
            Optional.empty(),
            Stream.concat(findings.stream(), late.stream()).toList(),
            Optional.empty(),
            Optional.of(new LayerState.Replica(minor.disk().local(), minor.isConnected(), lag)));
    return minor.progress().map(p -> state.with(p.as(what(view, on.node(), minor)))).orElse(state);
  }

  private static LayerState single(
      ResourceView view, NodeName node, ProcDrbd.Minor minor, List<Finding> findings) {
    return new LayerState(
        view.name(),
        node,
        minor.isUpToDate() && !minor.isSuspended() ? Health.OK : Health.FAILED,
        activity(minor.role().local()),
        minor.disk().local() + ", no peer yet",
        Optional.empty(),
        findings,
        Optional.empty(),
        Optional.of(new LayerState.Replica(minor.disk().local(), false, Optional.empty())));
  }

  private static Health health(ProcDrbd.Minor minor, boolean isSplit) {
    if (isSplit || minor.isSuspended() || minor.connection() == ConnectionState.STANDALONE) {
      return Health.FAILED;
    }
    if (minor.isPaused()) {
      return Health.DEGRADED;
    }
    if (minor.isSyncing() || minor.isVerifying()) {
      return Health.BUSY;
    }
    boolean isSound =
        minor.isConnected() && minor.isUpToDate() && minor.disk().peer() == DiskState.UP_TO_DATE;
    boolean isUsable = minor.isUpToDate() || minor.disk().peer() == DiskState.UP_TO_DATE;
    if (isSound) {
      boolean differs = minor.outOfSync().filter(size -> size.bytes() > 0).isPresent();
      return differs ? Health.DEGRADED : Health.OK;
    }
    return isUsable ? Health.DEGRADED : Health.FAILED;
  }

  private static String detail(ProcDrbd.Minor minor, Optional<String> apart) {
    String connection = apart.orElseGet(() -> ConnectionStateText.words(minor));
    return minor.disk() + ", " + connection + (minor.isSuspended() ? ", I/O suspended" : "");
  }

  private static String what(ResourceView view, NodeName node, ProcDrbd.Minor minor) {
    NodeName peer = view.peerOf(node);
    if (minor.isVerifying()) {
      return "being verified against " + peer;
    }
    return minor.isSyncTarget() ? "resyncing from " + peer : "resyncing to " + peer;
  }

  private static Activity activity(DrbdRole role) {
    return new Activity(role.toString().toLowerCase(Locale.ROOT), role == DrbdRole.PRIMARY);
  }
}
