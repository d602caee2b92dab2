package io.cairn.protect;

import io.cairn.contract.Context;
import io.cairn.contract.HandOver;
import io.cairn.contract.Health;
import io.cairn.contract.NodeState;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.engine.drbd.plan.ResourceView;
import io.cairn.engine.drbd.state.DeclaredResources;
import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The engine for the key {@code protect} with a file system in place; owns no layer. */
public final class ProtectionEngine implements HandOver {
  @Override
  public String name() {
    return "protect";
  }

  @Override
  public List<Probe> probes(Cluster cluster, NodeName node) {
    return ProtectedStack.of(cluster)
        .filter(stack -> stack.source().equals(node))
        .map(ProtectionStage::probes)
        .orElse(List.of());
  }

  private static ProtectionStage stage(Context context) {
    return ProtectedStack.of(context.cluster())
        .map(stack -> ProtectionStage.of(stack, context))
        .orElse(ProtectionStage.NONE);
  }

  private static ProtectedStack stack(Context context) {
    return ProtectedStack.of(context.cluster()).orElseThrow();
  }

  @Override
  public boolean isPending(Context context) {
    return stage(context).isPending();
  }

  /** Nothing is adopted beyond {@link #converts}: the second server must be blank as usual. */
  @Override
  public Context planning(Context seen) {
    return seen;
  }

  @Override
  public boolean converts(Layer layer, NodeName node, Context context) {
    ProtectedStack stack = stack(context);
    return node.equals(stack.source())
        && (List.<Layer>of(stack.resource(), stack.fileSystem()).contains(layer)
            || stack.services().stream().anyMatch(layer::equals)
            || stack.appended().filter(it -> it.volume().equals(layer)).isPresent());
  }

  @Override
  public List<Step> plan(Context context) {
    return stage(context) == ProtectionStage.SWITCHED
        ? List.of(new ProtectionPlanner(stack(context), context).finish())
        : List.of();
  }

  @Override
  public List<Step> around(List<Step> steps, Context context) {
    return new ProtectionPlanner(stack(context), context).around(steps);
  }

  @Override
  public List<Finding> check(Cluster cluster) {
    return cluster
        .protects()
        .filter(_ -> Protection.of(cluster).isEmpty())
        .map(
            name ->
                Finding.error(Code.PROTECT_OTHER_LAYERS)
                    .at(Location.of("protect"))
                    .saw(
                        name.text(),
                        "a DRBD resource on two nodes below a file system, and no 'adopt'; either with 'source', over an lv of a fixed size (with 'metadata': device paths), or without it and with 'prefer'")
                    .because(
                        "Only such a resource can take over a mounted file system, or directories.",
                        "Let 'cairn protect' write the file. If the data is protected already, remove the key."))
        .stream()
        .toList();
  }

  @Override
  public List<Finding> check(Context context) {
    List<Finding> errors =
        isPending(context)
            ? new ProtectionRules(stack(context), context).findings()
            : withoutKey(context);
    Stream<Finding> leftBehind =
        ProtectedStack.of(context.cluster())
            .filter(_ -> stage(context) != ProtectionStage.NONE)
            .flatMap(stack -> context.facts(stack.source()))
            .stream()
            .flatMap(source -> LeftBehind.findings(context.cluster(), source).stream());
    return Stream.concat(errors.stream(), leftBehind).toList();
  }

  /** An ordinary plan would connect and mount a resource whose switch has to begin again. */
  private static List<Finding> withoutKey(Context context) {
    Cluster cluster = context.cluster();
    return DeclaredResources.all(cluster).stream()
        .filter(
            resource ->
                !cluster.protects().equals(Optional.of(resource.name()))
                    || CopiedStack.of(cluster)
                        .filter(_ -> !CopyEngine.stage(context).isPending())
                        .isPresent())
        .filter(
            resource ->
                cluster.nodesOf(resource).stream()
                    .anyMatch(node -> ProtectionStage.isPending(resource.name(), node, context)))
        .map(
            resource ->
                Finding.error(Code.PROTECT_UNFINISHED)
                    .at(Location.of(resource.name()))
                    .saw(
                        "an interrupted protection",
                        "'protect: %s' in the cluster file, with the resource's 'source' and 'prefer' unchanged"
                            .formatted(resource.name()))
                    .because(
                        "Without that key, a plan could harm the only copy of the data.",
                        "Put the key back. Then finish with 'cairn apply', or go back with 'cairn protect --undo'."))
        .toList();
  }

  @Override
  public List<Finding> objections(List<Step> steps, Context context) {
    return new ProtectionRules(stack(context), context).objections(steps);
  }

  @Override
  public Optional<Finding> obstacle(List<Step> steps, Context context) {
    return steps.stream().allMatch(ProtectionPlanner::isOwn)
        ? Optional.empty()
        : Optional.of(
            Finding.error(Code.PROTECT_UNFINISHED)
                .at(Location.of(stack(context).name()))
                .saw("the file system is not on DRBD", "")
                .because(
                    "This command could harm the only copy of the data.",
                    "Finish with 'cairn apply', or go back with 'cairn protect --undo'."));
  }

  @Override
  public List<NodeState> nodeStates(Context context) {
    return Stream.concat(unprotected(context).stream(), restoredFstab(context).stream()).toList();
  }

  private List<NodeState> restoredFstab(Context context) {
    if (stage(context) == ProtectionStage.NONE
        || isPending(context)
        || !ProtectionStage.isInFstab(stack(context), context)) {
      return List.of();
    }
    ProtectedStack stack = stack(context);
    Finding finding =
        Finding.warning(Code.PROTECT_FSTAB)
            .at(Location.on(stack.source(), "/etc/fstab"))
            .saw("a line for " + stack.mount() + " or " + stack.disk(), "")
            .because(
                "The next boot may fail, and 'mount -a' could write to the backing device beside DRBD.",
                "Remove the line, also from your configuration management.");
    return List.of(
        new NodeState(stack.source(), "fstab", Health.DEGRADED, "bypasses DRBD", List.of(finding)));
  }

  private List<NodeState> unprotected(Context context) {
    if (!isPending(context)
        && (stage(context) != ProtectionStage.SWITCHED || hasSecondReplica(context))) {
      return List.of();
    }
    ProtectedStack stack = stack(context);
    Finding finding =
        Finding.warning(Code.PROTECT_NOT_YET)
            .at(Location.on(stack.source(), stack.mount()))
            .saw(
                isPending(context)
                    ? "the file system is not on DRBD"
                    : "the initial sync is not known to have ended",
                "")
            .because(
                "Only one server has the data, so nothing can fail over.",
                "'cairn apply' goes on, and waits for the sync. 'cairn protect --undo' goes back."
                    + (!isPending(context) && stack.isDetached(context)
                        ? "\nKeep the detached disk after an I/O error: go back, which starts the services without DRBD, and make a backup."
                        : ""));
    return List.of(
        new NodeState(
            stack.source(), "data", Health.DEGRADED, "not yet protected", List.of(finding)));
  }

  private static boolean hasSecondReplica(Context context) {
    ProtectedStack stack = stack(context);
    return stack.view(context).on(stack.peer()).filter(ResourceView.OnNode::isUpToDate).isPresent();
  }
}
