package io.cairn.engine.step;

import io.cairn.graph.LayerName;
import io.cairn.graph.NodeName;

/**
 * A fact about a node that orders the steps of different engines: a step that needs a condition
 * runs after every step that provides it. A condition that no step provides holds already.
 *
 * @param what as in {@code r0 active on node1}
 */
public record Condition(String what) implements Comparable<Condition> {
  /**
   * The layer exists on the node (resource configured and up, partition or file system created).
   */
  public static Condition ready(LayerName layer, NodeName node) {
    return new Condition(layer + " ready on " + node);
  }

  /** The layer is as large on the node as the file declares. */
  public static Condition grown(LayerName layer, NodeName node) {
    return new Condition(layer + " grown on " + node);
  }

  /** The layer needs no more of its device on the node than the file declares. */
  public static Condition shrunk(LayerName layer, NodeName node) {
    return new Condition(layer + " shrunk on " + node);
  }

  /** The layer is prepared on the node for its backing to grow. */
  public static Condition preparedForGrowth(LayerName layer, NodeName node) {
    return new Condition(layer + " prepared for growth on " + node);
  }

  /** The layer can release its backing on the node for a moment. */
  public static Condition canLetGo(LayerName layer, NodeName node) {
    return new Condition(layer + " can let go on " + node);
  }

  /** The layer is active on the node: primary, mounted, running. */
  public static Condition active(LayerName layer, NodeName node) {
    return new Condition(layer + " active on " + node);
  }

  /** The layer is inactive on the node: stopped, unmounted, secondary. */
  public static Condition stopped(LayerName layer, NodeName node) {
    return new Condition(layer + " stopped on " + node);
  }

  /** The layer is not started automatically on the node. */
  public static Condition held(LayerName layer, NodeName node) {
    return new Condition(layer + " held on " + node);
  }

  /** Nothing on the node looks for the layer on its former backing. */
  public static Condition letGo(LayerName layer, NodeName node) {
    return new Condition(layer + " let go on " + node);
  }

  /** Everything is in place to insert the layer below the active layers of the node. */
  public static Condition readyToPutIn(LayerName layer, NodeName node) {
    return new Condition(layer + " ready to be put in on " + node);
  }

  /** The layer no longer exists on the node. */
  public static Condition gone(LayerName layer, NodeName node) {
    return new Condition(layer + " gone from " + node);
  }

  /**
   * A setting of the node itself: {@code accounts}, {@code packages}, {@code network}, {@code
   * hosts}, {@code time}.
   */
  public static Condition node(String aspect, NodeName node) {
    return new Condition(aspect + " set on " + node);
  }

  /** Corosync and Pacemaker run on the node. */
  public static Condition member(NodeName node) {
    return new Condition("pacemaker up on " + node);
  }

  /**
   * The node can be reached over a new connection, which proves that Cairn can still log in after a
   * network change. No step provides this condition: the runner closes its connection before it
   * runs a step that needs it.
   */
  public static Condition newConnection(NodeName node) {
    return new Condition("new connection to " + node);
  }

  /**
   * Pacemaker does not react if the layer fails. No step provides this condition: the layer's
   * resource is put into maintenance mode before a plan with a step that needs it.
   */
  public static Condition unmonitored(LayerName layer) {
    return new Condition(layer + " not monitored");
  }

  @Override
  public int compareTo(Condition other) {
    return what.compareTo(other.what);
  }

  @Override
  public String toString() {
    return what;
  }
}
