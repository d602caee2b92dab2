package io.cairn.contract.step;

import io.cairn.graph.Cluster;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import java.util.List;

/**
 * A fact about a node that orders the steps of different engines: a step that needs a condition
 * runs after every step that provides it. A condition that no step provides must hold already,
 * unless it only orders steps; {@code UnmetNeeds} checks that in the tests.
 *
 * <p>A condition is a kind with its subjects. It comes from a method here, or from {@link
 * LayerCondition}, {@link ClusterCondition}, {@link NodeCondition} or {@link HandOverCondition}. It
 * is no record, because a public constructor would accept a misspelled one.
 */
public final class Condition implements Comparable<Condition> {
  /** The kinds with other subjects than a layer and a node. */
  private enum Other {
    NIC_NAMED,
    MEMBER_ADDED,
    SNAPSHOT_TAKEN,
    SERVER_CONFIGURED,
    SERVER_HAS_SECRETS,
    STEP_DONE,
    TURN_DONE
  }

  private final Enum<?> kind;
  private final String text;
  private final List<Object> subjects;

  Condition(Enum<?> kind, String text, Object... subjects) {
    this.kind = kind;
    this.text = text;
    this.subjects = List.of(subjects);
  }

  /**
   * The layer exists on the node (resource configured and up, partition or file system created).
   */
  public static Condition ready(LayerName layer, NodeName node) {
    return LayerCondition.READY.of(layer, node);
  }

  /** The layer is as large on the node as the file declares. */
  public static Condition grown(LayerName layer, NodeName node) {
    return LayerCondition.GROWN.of(layer, node);
  }

  /** The layer needs no more of its device on the node than the file declares. */
  public static Condition shrunk(LayerName layer, NodeName node) {
    return LayerCondition.SHRUNK.of(layer, node);
  }

  /** The layer is prepared on the node for its backing to grow. */
  public static Condition preparedForGrowth(LayerName layer, NodeName node) {
    return LayerCondition.PREPARED_FOR_GROWTH.of(layer, node);
  }

  /** The layer can release its backing on the node for a moment. */
  public static Condition canReleaseBacking(LayerName layer, NodeName node) {
    return LayerCondition.CAN_RELEASE_BACKING.of(layer, node);
  }

  /** The layer is active on the node: primary, mounted, running. */
  public static Condition active(LayerName layer, NodeName node) {
    return LayerCondition.ACTIVE.of(layer, node);
  }

  /** The layer is inactive on the node: stopped, unmounted, secondary. */
  public static Condition stopped(LayerName layer, NodeName node) {
    return LayerCondition.STOPPED.of(layer, node);
  }

  /** The layer is not started automatically on the node. */
  public static Condition held(LayerName layer, NodeName node) {
    return LayerCondition.HELD.of(layer, node);
  }

  /** Nothing on the node looks for the layer on its former backing. */
  public static Condition backingReleased(LayerName layer, NodeName node) {
    return LayerCondition.BACKING_RELEASED.of(layer, node);
  }

  /** Everything is in place to insert the layer below the active layers of the node. */
  public static Condition readyForInsertion(LayerName layer, NodeName node) {
    return LayerCondition.READY_FOR_INSERTION.of(layer, node);
  }

  /** The layer no longer exists on the node. */
  public static Condition gone(LayerName layer, NodeName node) {
    return LayerCondition.GONE.of(layer, node);
  }

  /** Corosync and Pacemaker run on the node. */
  public static Condition member(NodeName node) {
    return NodeCondition.PACEMAKER_UP.on(node);
  }

  /**
   * The node can be reached over a new connection, which proves that Cairn can still log in after a
   * network change. No step provides this condition: the runner closes its connection before it
   * runs a step that needs it.
   */
  public static Condition newConnection(NodeName node) {
    return NodeCondition.NEW_CONNECTION.on(node);
  }

  /**
   * Pacemaker does not react if the layer fails. No step provides this condition: the layer's
   * resource is put into maintenance mode before a plan with a step that needs it.
   */
  public static Condition unmonitored(LayerName layer) {
    return ClusterCondition.NOT_MONITORED.of(layer);
  }

  /** The node's WireGuard networks are up; nothing for a node without one. */
  public static List<Condition> tunnels(NodeName node, Cluster cluster) {
    return cluster.tunnelsOn(node).isEmpty() ? List.of() : List.of(NodeCondition.TUNNELS.on(node));
  }

  /** The NIC has its declared name. */
  public static Condition nicNamed(String nic, NodeName node) {
    return new Condition(Other.NIC_NAMED, "NIC " + nic + " set on " + node, nic, node);
  }

  /** The device is a member of the array. */
  public static Condition memberAdded(DevicePath member, LayerName array, NodeName node) {
    return new Condition(
        Other.MEMBER_ADDED, member + " added to " + array + " on " + node, member, array, node);
  }

  /** The volume has a snapshot of that name. */
  public static Condition snapshotTaken(String name, LayerName volume, NodeName node) {
    String text = "snapshot " + name + " of " + volume + " taken on " + node;
    return new Condition(Other.SNAPSHOT_TAKEN, text, name, volume, node);
  }

  /** The export server has its configuration. */
  public static Condition serverConfigured(String server, NodeName node) {
    return new Condition(Other.SERVER_CONFIGURED, server + " configured on " + node, server, node);
  }

  /** The export server has the passwords of its clients. */
  public static Condition serverHasSecrets(String server, NodeName node) {
    return new Condition(
        Other.SERVER_HAS_SECRETS, server + " has its secrets on " + node, server, node);
  }

  /** That step has run. */
  public static Condition done(Step step) {
    return new Condition(Other.STEP_DONE, step.id() + " done", step.id());
  }

  /** Of the steps with that verb, which run on one node after the other, that many have run. */
  public static Condition turnDone(String verb, int turn) {
    return new Condition(Other.TURN_DONE, verb + turn, verb, turn);
  }

  Enum<?> kind() {
    return kind;
  }

  List<Object> subjects() {
    return subjects;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Condition that
        && kind.equals(that.kind)
        && subjects.equals(that.subjects);
  }

  /** An enum's hash differs from run to run, and with it the order in a set. */
  @Override
  public int hashCode() {
    return text.hashCode();
  }

  @Override
  public int compareTo(Condition other) {
    int byText = text.compareTo(other.text);
    return byText != 0 ? byText : kind.name().compareTo(other.kind.name());
  }

  /** The text in a plan's JSON, as in {@code r0 active on node1}. */
  @Override
  public String toString() {
    return text;
  }
}
