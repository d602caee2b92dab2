package io.cairn.failover;

import io.cairn.drill.EventList;
import io.cairn.drill.SequenceEvent;
import io.cairn.drill.SequenceEvent.Kind;
import io.cairn.failover.ModelEvent.Cause;
import io.cairn.failover.ModelNode.PeerView;
import io.cairn.failover.ModelNode.Power;
import io.cairn.graph.name.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** The table of all events. In each row, w is the world and n the node. */
final class ModelEvents {
  private static final BiPredicate<ModelWorld, ModelNode> AWAKE = (_, n) -> !n.isPaused();

  private final List<ModelEvent> all = new ArrayList<>();
  private final Design design;
  private final int index;
  private final NodeName name;

  private ModelEvents(Design design, int index) {
    this.design = design;
    this.index = index;
    this.name = Design.NODES.get(index);
  }

  static List<ModelEvent> of(Design design) {
    return Stream.of(0, 1)
        .flatMap(index -> new ModelEvents(design, index).list().stream())
        .toList();
  }

  private List<ModelEvent> list() {
    drbd();
    power();
    storage();
    commands();
    if (index == 0) {
      links();
    }
    if (design.isAutomatic()) {
      pacemaker();
      pacemakerWork();
      pauses();
    }
    if (design.hasWitness()) {
      witness();
    }
    if (design == Design.FIRST_PEER) {
      advice(
          "the next step of the apply that adds the peer",
          (w, n) -> n.isSingle && isIdle(w),
          (w, n) -> new Administrator(w, n).addPeer());
    }
    if (design.hasLayer()) {
      layer();
    }
    return all;
  }

  /** A repair counts as a fault here, so that an unattended search has it too. */
  private void layer() {
    reaction(
        "stack monitor",
        (_, n) -> n.runsStack && n.runsPacemaker() && !n.hasFailedStart,
        (w, n) -> w.layer(n).monitor());
    add(Cause.TIMER, name + ": minutes pass", (_, n) -> n.isOn(), (w, n) -> w.layer(n).passTime());
    add(
        Cause.FAULT,
        "layer breaks or is repaired on " + name,
        (_, _) -> true,
        (_, n) -> n.isLayerBroken = !n.isLayerBroken);
    add(
        Cause.FAULT,
        "cairn stop or start on " + name,
        (_, n) -> n.runsStack,
        (w, n) -> w.layer(n).setStopped(!n.isLayerStopped));
  }

  private void drbd() {
    reaction(
        "boots",
        (w, n) -> n.power == Power.BOOTING && w.stack(n).isPastRejoinDelay(),
        ModelWorld::boot);
    reaction(
        "DRBD notices the loss",
        (w, n) -> w.drbd(n).hasDeadSession(),
        (w, n) -> w.drbd(n).noticeLoss());
    reaction("DRBD connects", (w, n) -> w.drbd(n).canConnect(), (w, n) -> w.drbd(n).connect());
    reaction(
        "DRBD connects, and is then refused",
        (w, n) -> w.drbd(n).willBeRefused(),
        (w, n) -> w.drbd(n).connectInVain());
    reaction(
        "the resync ends",
        (w, n) -> w.hasSession && n.replica.state.conn() == DrbdState.Conn.SYNC_TARGET,
        (w, n) -> w.drbd(n).finishResync());
    reaction(
        "fence-peer handler",
        (_, n) -> n.replica.fencing != ModelReplica.Fencing.IDLE,
        (w, n) -> w.drbd(n).runFencePeer());
    reaction(
        "boot unit",
        (_, n) -> n.runsBootUnit,
        (w, n) -> n.runsBootUnit = w.tools(n).run(NodeTools.Script.BOOT) == ScriptRuns.UNFINISHED);
  }

  private void pacemaker() {
    reaction(
        "Corosync notices the loss",
        (w, n) -> w.stack(n).hasDeadRing(),
        (w, n) -> w.stack(n).noticeLoss());
    reaction(
        "joins, and its CIB wins", (w, n) -> w.stack(n).canJoin(), (w, n) -> w.stack(n).join());
    reaction("fences by BMC", (w, n) -> w.stack(n).canUseBmc(), (w, n) -> w.stack(n).fenceByBmc());
    reaction(
        "waits for the peer's watchdog",
        (w, n) -> design.hasWatchdogs() && w.stack(n).wantsFencing(),
        (_, n) -> n.view = PeerView.FENCING);
    reaction(
        "counts the peer as fenced",
        (w, n) -> w.stack(n).canEndWatchdogWait(),
        (_, n) -> n.view = PeerView.OFFLINE);
    reaction(
        "is reset by its watchdog",
        (w, n) -> w.stack(n).isWatchdogDue(),
        (w, n) -> w.powerDown(n, Power.BOOTING));
    reaction("node agent", (_, n) -> n.runsPacemaker(), (w, n) -> w.stack(n).runAgent());
    reaction("scheduler", (w, n) -> w.stack(n).canSchedule(), (w, n) -> w.stack(n).schedule());
    reaction(
        "stack agent",
        (_, n) -> n.pending != ModelNode.Pending.NONE,
        (w, n) -> w.stack(n).execute());
  }

  private void pacemakerWork() {
    add(
        Cause.FAULT,
        Kind.STOP_PACEMAKER,
        (w, n) -> w.stack(n).canStop(),
        (w, n) -> w.stack(n).stop());
    add(
        Cause.REPAIR,
        Kind.START_PACEMAKER,
        (_, n) -> n.isOn() && n.daemons == ModelNode.Daemons.STOPPED,
        (w, n) -> w.stack(n).start());
    add(
        Cause.FAULT,
        Kind.MAINTAIN,
        (w, n) -> isIdle(w) && n.runsPacemaker(),
        (w, n) -> new Administrator(w, n).maintain());
    add(
        Cause.REPAIR,
        Kind.MAINTAIN_DONE,
        (w, n) -> w.hasRing && n.cib.hasInStandby(n),
        (w, n) -> w.stack(n).update(n.cib.withStandby(n, false)));
    add(
        Cause.TIMER,
        name + ": failure-timeout, or crm_resource --cleanup",
        (_, n) -> n.hasFailedStart,
        (_, n) -> n.hasFailedStart = false);
    advice(
        "the command of HA-23",
        (_, n) -> !n.savesCib && !n.isRootFull,
        (_, n) -> {
          n.savesCib = true;
          n.store(n.cib);
        });
  }

  /** A paused node does nothing, but can lose power; a reset also stands for its watchdog. */
  private void pauses() {
    add(Cause.FAULT, Kind.PAUSE, (w, _) -> w.hasRing, (w, n) -> w.stack(n).pause());
    add(
        Cause.REPAIR,
        Kind.RESUME,
        (_, n) -> n.isPaused(),
        (_, n) -> n.pause = ModelNode.Pause.RESUMED);
  }

  private void power() {
    add(
        Cause.FAULT,
        Kind.POWER_OFF,
        (_, n) -> n.power != Power.OFF,
        (w, n) -> w.powerDown(n, Power.OFF));
    add(
        Cause.REPAIR,
        Kind.POWER_ON,
        (_, n) -> n.power == Power.OFF,
        (_, n) -> n.power = Power.BOOTING);
    add(Cause.FAULT, Kind.RESET, (_, n) -> n.isOn(), (w, n) -> w.powerDown(n, Power.BOOTING));
    add(
        Cause.FAULT,
        Kind.REBOOT,
        (w, n) ->
            n.isOn()
                && !w.stack(n).isIoBlocked()
                && (n.daemons == ModelNode.Daemons.STOPPED || w.stack(n).canStop()),
        (w, n) -> {
          if (n.runsPacemaker()) {
            w.stack(n).stop();
          }
          w.drbd(n).demote();
          w.drbd(n).down();
          w.powerDown(n, Power.BOOTING);
        });
  }

  private void storage() {
    add(
        Cause.FAULT,
        Kind.FAIL_DISK,
        (_, n) -> !n.replica.isBroken,
        (w, n) -> {
          n.replica.isBroken = true;
          w.drbd(n).detach();
        });
    add(
        Cause.REPAIR,
        Kind.REPAIR_DISK,
        (w, n) ->
            (n.replica.isBroken || (n.replica.isUp && !n.replica.state.hasDisk()))
                && isMonitored(w, n),
        (w, n) -> {
          n.replica.isBroken = false;
          // as DRBD-25 says
          if (!w.hasSession) {
            w.drbd(n).demote();
          }
          if (n.replica.isUp) {
            w.drbd(n).attach();
          }
        });
    add(
        Cause.FAULT,
        Kind.STOP_DRBD,
        (_, n) -> n.replica.isUp && !n.replica.state.primary(),
        (w, n) -> w.drbd(n).down());
    add(
        Cause.REPAIR,
        Kind.START_DRBD,
        (w, n) -> n.isOn() && !n.replica.isUp && isMonitored(w, n),
        ModelWorld::startDrbd);
    add(
        Cause.FAULT,
        Kind.FILL_ROOT,
        (_, n) -> n.isOn() && !n.isRootFull,
        (_, n) -> n.isRootFull = true);
    add(
        Cause.REPAIR,
        Kind.FREE_ROOT,
        (_, n) -> n.isOn() && n.isRootFull,
        (_, n) -> n.isRootFull = false);
  }

  /** The assumption that the node agent runs once before a person repairs the replica. */
  private static boolean isMonitored(ModelWorld world, ModelNode node) {
    if (!node.files.has(NodeFiles.MEMBER)) {
      return true;
    }
    ModelWorld later = world.copy();
    ModelNode monitored = later.nodes.get(node.index);
    later.tools(monitored).run(NodeTools.Script.AGENT_MONITOR);
    return monitored.files.equals(node.files);
  }

  private void commands() {
    add(
        Cause.TAKEOVER,
        Kind.FAILOVER,
        (w, n) ->
            n.isOn()
                && w.peer(n).power == Power.OFF
                && n.pending == ModelNode.Pending.NONE
                && !w.stack(n).isWatchdogDue(),
        (w, n) -> new Administrator(w, n).failover());
    add(
        Cause.FAULT,
        Kind.MOVE,
        (w, n) -> isIdle(w) && w.peer(n).runsStack,
        (w, n) -> new Administrator(w, n).move());
    add(
        Cause.REPAIR,
        Kind.REJOIN,
        (w, n) ->
            n.replica.isUp
                && w.peer(n).replica.isUp
                && n.replica.state.conn() == DrbdState.Conn.STAND_ALONE,
        (w, n) -> new Administrator(w, n).rejoin());
    advice(
        "cairn resolve, keeping the peer",
        (w, n) ->
            w.drbd(n).hasDiverged()
                && w.peer(n).replica.hasAllWrites
                && !n.runsStack
                && !w.isSplit
                && !w.isReplicationCut,
        (w, n) -> w.drbd(n).discard());
    add(
        Cause.TAKEOVER,
        name + ": is replaced, or its disk is",
        (w, n) ->
            (n.replica.isBroken || n.power == Power.OFF)
                && w.peer(n).isOn()
                && !w.peer(n).replica.hasAllWrites
                // a replica that never had data is no source
                && w.peer(n).replica.currentUuid != 0,
        (w, n) -> new Administrator(w, n).rebuild());
    if (!design.isAutomatic()) {
      add(
          Cause.REPAIR,
          Kind.APPLY,
          (w, n) -> isIdle(w) && !n.runsStack && !w.peer(n).runsStack,
          (w, n) -> new Administrator(w, n).apply());
    }
  }

  /** Both nodes answer a survey, and a command's wait for running actions is over. */
  private static boolean isIdle(ModelWorld world) {
    return world.nodes.stream()
        .allMatch(
            node ->
                node.isOn()
                    && node.pending == ModelNode.Pending.NONE
                    && !world.stack(node).isIoBlocked()
                    && !world.stack(node).hasDeadRing());
  }

  private void links() {
    NodeName peer = Design.NODES.getLast();
    add(
        Cause.FAULT,
        SequenceEvent.between(Kind.CUT, name, peer),
        (w, _) -> !w.isSplit,
        (w, _) -> {
          w.isSplit = true;
          w.hasSession = false;
          w.hasRing = false;
        });
    add(
        Cause.REPAIR,
        SequenceEvent.between(Kind.RECONNECT, name, peer),
        (w, _) -> w.isSplit,
        (w, _) -> w.isSplit = false);
    add(
        Cause.FAULT,
        SequenceEvent.between(Kind.CUT_REPLICATION, name, peer),
        (w, _) -> !w.isReplicationCut,
        (w, _) -> {
          w.isReplicationCut = true;
          w.hasSession = false;
        });
    add(
        Cause.REPAIR,
        SequenceEvent.between(Kind.RECONNECT_REPLICATION, name, peer),
        (w, _) -> w.isReplicationCut,
        (w, _) -> w.isReplicationCut = false);
  }

  private void witness() {
    advice(
        "cairn rejoin, on the witness",
        (w, n) -> n.isBlockedOnWitness && w.isWitnessOn && n.isOn(),
        (w, n) -> new Administrator(w, n).updateWitness());
    add(
        Cause.FAULT,
        SequenceEvent.between(Kind.CUT, name, Design.WITNESS),
        (_, n) -> n.reachesWitness,
        (_, n) -> n.reachesWitness = false);
    add(
        Cause.REPAIR,
        SequenceEvent.between(Kind.RECONNECT, name, Design.WITNESS),
        (_, n) -> !n.reachesWitness,
        (w, n) -> {
          w.witness().closeConnection(n);
          n.reachesWitness = true;
        });
    reaction(
        "notices the loss of the witness",
        (w, n) -> design.hasWatchdogs() && !w.witness().isConnected(n),
        (w, n) -> w.witness().closeConnection(n));
    if (index == 0) {
      all.add(
          new ModelEvent(
              "the witness votes",
              Cause.CLUSTER,
              Optional.empty(),
              index,
              (w, _) -> !w.hasRing,
              (w, _) -> w.witness().elect()));
      add(
          Cause.FAULT,
          SequenceEvent.of(Kind.POWER_OFF, Design.WITNESS),
          (w, _) -> w.isWitnessOn,
          (w, _) -> w.isWitnessOn = false);
      add(
          Cause.REPAIR,
          SequenceEvent.of(Kind.POWER_ON, Design.WITNESS),
          (w, _) -> !w.isWitnessOn,
          (w, _) -> {
            w.nodes.forEach(w.witness()::closeConnection);
            w.isWitnessOn = true;
          });
    }
  }

  private void reaction(
      String text,
      BiPredicate<ModelWorld, ModelNode> condition,
      BiConsumer<ModelWorld, ModelNode> effect) {
    add(Cause.CLUSTER, name + ": " + text, condition, effect);
  }

  private void advice(
      String text,
      BiPredicate<ModelWorld, ModelNode> condition,
      BiConsumer<ModelWorld, ModelNode> effect) {
    add(Cause.REPAIR, name + ": " + text, condition, effect);
  }

  private void add(
      Cause cause,
      String text,
      BiPredicate<ModelWorld, ModelNode> condition,
      BiConsumer<ModelWorld, ModelNode> effect) {
    all.add(new ModelEvent(text, cause, Optional.empty(), index, AWAKE.and(condition), effect));
  }

  private void add(
      Cause cause,
      Kind kind,
      BiPredicate<ModelWorld, ModelNode> condition,
      BiConsumer<ModelWorld, ModelNode> effect) {
    boolean endsPause = kind == Kind.RESUME || kind == Kind.POWER_OFF || kind == Kind.RESET;
    add(cause, SequenceEvent.of(kind, name), endsPause ? condition : AWAKE.and(condition), effect);
  }

  private void add(
      Cause cause,
      SequenceEvent event,
      BiPredicate<ModelWorld, ModelNode> condition,
      BiConsumer<ModelWorld, ModelNode> effect) {
    all.add(
        new ModelEvent(
            EventList.text(List.of(event)), cause, Optional.of(event), index, condition, effect));
  }
}
