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
import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The engine for the key {@code protect} with directories; owns no layer. The other engines build
 * the storage as usual, but leave the source's mount points and services alone.
 */
public final class CopyEngine implements HandOver {
  @Override
  public String name() {
    return "protect-copy";
  }

  @Override
  public List<Probe> probes(Cluster cluster, NodeName node) {
    return CopiedStack.of(cluster)
        .filter(stack -> cluster.nodesOf(stack.resource()).contains(node))
        .map(stack -> CopyStage.probes(stack, node))
        .orElse(List.of());
  }

  static CopyStage stage(Context context) {
    return context
        .derived()
        .of(
            CopyStage.class,
            "",
            () ->
                CopiedStack.of(context.cluster())
                    .map(stack -> CopyStage.of(stack, context))
                    .orElse(CopyStage.NONE));
  }

  private static CopiedStack stack(Context context) {
    return CopiedStack.of(context.cluster()).orElseThrow();
  }

  @Override
  public boolean isPending(Context context) {
    return stage(context).isPending();
  }

  @Override
  public Context planning(Context seen) {
    return seen;
  }

  @Override
  public boolean converts(Layer layer, NodeName node, Context context) {
    CopiedStack stack = stack(context);
    return node.equals(stack.source())
        && Stream.concat(stack.fileSystems().stream(), stack.services().stream())
            .anyMatch(layer::equals);
  }

  @Override
  public List<Step> plan(Context context) {
    return stage(context) == CopyStage.SWITCHED
        ? new CopyPlanner(stack(context), context).finish()
        : List.of();
  }

  @Override
  public List<Step> around(List<Step> steps, Context context) {
    return new CopyPlanner(stack(context), context).around(steps);
  }

  @Override
  public List<Finding> check(Context context) {
    if (stage(context) == CopyStage.NONE) {
      return List.of();
    }
    CopiedStack stack = stack(context);
    return Stream.concat(
            new CopyRules(stack, context).findings().stream(),
            context.facts(stack.source()).stream()
                .filter(_ -> stage(context) != CopyStage.UNDONE)
                .flatMap(source -> LeftBehind.findings(context.cluster(), source).stream()))
        .toList();
  }

  @Override
  public List<Finding> objections(List<Step> steps, Context context) {
    return new CopyRules(stack(context), context).objections(steps);
  }

  @Override
  public Optional<Finding> obstacle(List<Step> steps, Context context) {
    return steps.stream().allMatch(ProtectionPlanner::isOwn)
        ? Optional.empty()
        : Optional.of(new CopyRules(stack(context), context).unfinished());
  }

  @Override
  public List<NodeState> nodeStates(Context context) {
    if (!isPending(context) && stage(context) != CopyStage.SWITCHED) {
      return List.of();
    }
    CopiedStack stack = stack(context);
    Finding finding =
        Finding.warning(Code.PROTECT_NOT_YET)
            .at(Location.on(stack.source(), stack.names()))
            .saw(
                isPending(context)
                    ? "the data is not known to be on DRBD"
                    : "'cairn apply' or 'cairn protect --undo' has not ended",
                "")
            .because("Nothing can fail over.", new CopyRules(stack, context).wayOn());
    return List.of(
        new NodeState(
            stack.source(), "data", Health.DEGRADED, "not yet protected", List.of(finding)));
  }
}
