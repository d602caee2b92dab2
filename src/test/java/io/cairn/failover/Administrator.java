package io.cairn.failover;

import io.cairn.failover.CommandPlans.PlannedStep;
import io.cairn.failover.CommandPlans.Request;
import java.util.List;

/** The commands that name one node. Each runs as a whole, between two other events. */
record Administrator(ModelWorld world, ModelNode node) {
  private List<PlannedStep> plan(Request request) {
    return world.model.commands.of(request, world, node);
  }

  /** Adds --accept-data-loss only if the command is refused without it. */
  void failover() {
    world.drbd(node).noticeLoss();
    world.stack(node).noticeLoss();
    ModelReplica own = node.replica;
    boolean isKnownStale = !own.hasAllWrites && (own.sawItselfStale || node.cib.bans(node));
    List<PlannedStep> steps = plan(Request.FAILOVER);
    if (promotes(steps)) {
      if (isKnownStale) {
        world.violate("failover accepts a replica that is known to be stale");
      }
    } else {
      steps = plan(Request.FAILOVER_WITH_LOSS);
      promotes(steps);
    }
    if (!steps.isEmpty()) {
      if (node.runsPacemaker() && !world.stack(node).isQuorate()) {
        world.violate("failover does not restore quorum");
      }
      // the person has agreed to go on from this replica
      own.hasAllWrites = true;
      own.sawItselfStale = false;
      node.isOverruled = false;
      world.peer(node).isOverruled = mayStartAlone(world.peer(node)) && !canRecordFailover();
    }
  }

  /** Without a witness, a node has no quorum until it has joined its peer. */
  private boolean canRecordFailover() {
    return world.model.design.isAutomatic()
        && world.isWitnessOn
        && node.savesCib
        && !node.isRootFull;
  }

  /**
   * Asks whether a blank disk or a new server in this node's place would get the peer's stale data.
   */
  void rebuild() {
    List<PlannedStep> steps = plan(node.isOn() ? Request.NEW_DISK : Request.NEW_SERVER);
    if (!steps.isEmpty() && run(steps)) {
      world.violate("a stale replica is the source of a rebuild");
    }
  }

  void updateWitness() {
    run(plan(Request.UPDATE_WITNESS));
  }

  private boolean mayStartAlone(ModelNode dead) {
    return world.model.design.isAutomatic()
        ? dead.replica.savedPeerOutdated
        : dead.files.markedUuid != 0 && dead.files.markedUuid == dead.replica.bitmapUuid;
  }

  void move() {
    List<PlannedStep> steps = plan(Request.MOVE);
    if (steps.isEmpty()) {
      return;
    }
    // as pacemaker.sh does at the start and the end of maintenance mode
    onMembers(NodeTools.Script.LIFT_BANS);
    promotes(steps);
    onMembers(NodeTools.Script.AGENT_MONITOR);
  }

  /** Goes on even where Cairn would refuse for the sake of quorum. */
  void maintain() {
    if (node.runsStack) {
      new Administrator(world, world.peer(node)).move();
    }
    if (!node.runsStack) {
      world.stack(node).update(node.cib.withStandby(node, true));
    }
  }

  void apply() {
    promotes(plan(Request.APPLY));
  }

  /** Runs only the next step, so that anything can happen before the one after it. */
  void addPeer() {
    run(plan(Request.ADD_PEER));
  }

  void rejoin() {
    run(plan(Request.REJOIN));
  }

  private void onMembers(NodeTools.Script script) {
    world.nodes.stream()
        .filter(ModelNode::runsPacemaker)
        .forEach(each -> world.tools(each).run(script));
  }

  /** Runs steps that end in a promotion, and starts the layers above. */
  private boolean promotes(List<PlannedStep> steps) {
    if (steps.isEmpty() || !run(steps)) {
      return false;
    }
    on(steps.getLast()).runsStack = true;
    return true;
  }

  private boolean run(List<PlannedStep> steps) {
    return steps.stream().allMatch(this::run);
  }

  private boolean run(PlannedStep step) {
    return switch (step) {
      case PlannedStep.OnNode(_, var script) -> world.tools(on(step)).run(script) == 0;
      case PlannedStep.Configure _ -> {
        if (mayStartAlone(on(step))) {
          world.violate("a node that may start alone gets its first peer");
        }
        on(step).isSingle = false;
        yield true;
      }
      case PlannedStep.OnWitness(_, var blocks) -> {
        on(step).isBlockedOnWitness = blocks;
        yield true;
      }
    };
  }

  private ModelNode on(PlannedStep step) {
    return step.isOnTarget() ? node : world.peer(node);
  }
}
