package io.cairn.failover;

import java.util.HashMap;
import java.util.Map;

/** The service over the resource, on one node; only {@link Design#FAILBACK} has one. */
record ModelLayer(ModelWorld world, ModelNode node) {
  private static final String RUN = "run/cairn/pacemaker/";
  private static final String RECORD = "var/lib/cairn/pacemaker/start-failed-r0";

  /** The health check, during a start or a monitor. */
  boolean works(boolean isStart) {
    node.hasFailedLayer = node.isLayerBroken && (isStart || node.hasFailedLayer);
    return !node.isLayerBroken;
  }

  void checkRecord() {
    if (node.hasFailedLayer && !node.files.has(RECORD)) {
      world.violate("a failed start is forgotten");
    }
  }

  /** One failure stands for the three of migration-threshold. */
  void monitor() {
    node.hasFailedStart |= world.tools(node).run(NodeTools.Script.STACK_MONITOR) != 0;
  }

  /** {@code cairn stop} and {@code cairn start} change the nodes that answer. */
  void setStopped(boolean isStopped) {
    world.nodes.stream().filter(ModelNode::isOn).forEach(each -> each.isLayerStopped = isStopped);
  }

  /** The result of failback.sh. */
  void survey() {
    Map<String, String> files = new HashMap<>(node.files.texts);
    files.put(
        RUN + "survey-r0",
        (node.isLayerStopped ? "1 stopped\n" : "2 enabled\n")
            + (node.files.has(RECORD) ? (3 + node.index) + " failed\n" : ""));
    node.files = node.files.of(files);
  }

  /** Called when the scheduler takes the resource from this node to its peer. */
  void checkMove() {
    ModelNode peer = world.peer(node);
    boolean isFailback =
        !node.hasFailedStart && !node.cib.bans(node) && node.verdict == ModelNode.Verdict.UPTODATE;
    if (isFailback && (peer.isLayerStopped != node.isLayerStopped || peer.hasFailedLayer)) {
      world.violate("failback starts or stops the layer");
    }
  }

  /** All waits of the agents on this node end. */
  void passTime() {
    Map<String, String> files = new HashMap<>(node.files.texts);
    files.keySet().removeIf(path -> path.matches(RUN + "(restarted|retried|survey)-.*"));
    files.computeIfPresent(RUN + "retry-r0", (_, text) -> text.replaceFirst("^[1-9]\\d*", "1"));
    node.files = node.files.of(files);
  }
}
