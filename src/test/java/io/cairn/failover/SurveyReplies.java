package io.cairn.failover;

import io.cairn.contract.step.ManagedFile;
import io.cairn.engine.drbd.command.DrbdConfig;
import io.cairn.engine.drbd.state.DrbdFacts;
import io.cairn.engine.drbd.state.MinorPortAllocation;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.LayerName;
import java.util.HashMap;
import java.util.Map;

/**
 * A model node's replies to the probes that depend on its state. The node {@code first} is called
 * db1.
 */
final class SurveyReplies {
  private static final String BLANK = "device /dev/vdc 536870912\nzero 536870912 100\n";

  static final Map<String, String> NEW_SERVER =
      Map.of("drbd:proc", "version: 8.4.11\n", "drbd:r0", BLANK, DrbdFacts.FILES_PROBE, "");

  private SurveyReplies() {}

  /** The node's broken disk has been replaced. */
  static Map<String, String> withBlankDisk(ModelWorld world, ModelNode node) {
    Map<String, String> replies = new HashMap<>(of(world, node, node));
    replies.computeIfPresent(
        "drbd:r0", (_, text) -> text.substring(0, text.indexOf("device ")) + BLANK);
    return replies;
  }

  /** The node's resource file names no peer. */
  static Map<String, String> withoutPeer(ModelWorld world, ModelNode node) {
    ManagedFile file =
        DrbdConfig.single(
            new LayerName("r0"),
            new MinorPortAllocation.Slot(0, 7788),
            node.name(),
            new DevicePath("/dev/disk/by-id/virtio-data"));
    Map<String, String> replies = new HashMap<>(of(world, node, node));
    replies.put(
        DrbdFacts.FILES_PROBE,
        "file 0 " + file.path() + "\n" + file.text().replaceAll("(?m)^", "| "));
    if (node.files.markedUuid != 0) {
      replies.merge("drbd:r0", "text /" + NodeFiles.MARK + " alone 1\n", String::concat);
    }
    return replies;
  }

  static boolean isBlank(Map<String, String> replies) {
    return replies.getOrDefault("drbd:r0", "").endsWith(BLANK);
  }

  static Map<String, String> ofWitness(ModelWorld world, ModelNode first) {
    return world.isWitnessOn
        ? Map.of(
            "pacemaker:witness",
            "active enabled\nDropInPaths=" + block("db1", first) + block("db2", world.peer(first)))
        : Map.of();
  }

  private static String block(String name, ModelNode node) {
    return node.isBlockedOnWitness
        ? " /etc/systemd/system/corosync-qnetd.service.d/cairn-block-" + name + "@ha.conf"
        : "";
  }

  /** By probe; none if the node is off. */
  static Map<String, String> of(ModelWorld world, ModelNode node, ModelNode first) {
    if (!node.isOn() || node.isPaused()) {
      return Map.of();
    }
    boolean runs = node.runsPacemaker();
    String daemons =
        "corosync.service active\npacemaker.service active\n"
            + (node.reachesWitness && world.isWitnessOn ? "witness Connected\n" : "");
    return Map.of(
        "drbd:proc",
        "version: 8.4.11\n" + node.replica.procDrbd(),
        "drbd:r0",
        resource(node),
        "pacemaker:node",
        "decides\n" + (runs ? daemons : ""),
        "pacemaker:status",
        runs ? crmMon(world, node, first) : "",
        "pacemaker:configuration",
        runs
            ? "<configuration>"
                + ban("db1", node.cib.bans(first))
                + ban("db2", node.cib.bans(world.peer(first)))
                + "</configuration>"
            : "");
  }

  private static String resource(ModelNode node) {
    ModelReplica replica = node.replica;
    return (node.files.has(NodeFiles.MARK)
            ? "text /" + NodeFiles.MARK + " since 2026-01-01T00:00:00Z\n"
            : "")
        + "secret 0\nunit cairn-drbd-r0.service enabled "
        + (replica.isUp ? "active" : "inactive")
        + "\ndevice /dev/vdc 536870912\n"
        + (replica.isBroken ? "unreadable I/O error" : "ids " + replica.generationIds())
        + "\n";
  }

  private static String ban(String name, boolean isBanned) {
    return isBanned
        ? "<node uname='" + name + "'><nvpair name='cairn-behind-r0' value='yes'/></node>"
        : "";
  }

  static String crmMon(ModelWorld world, ModelNode node, ModelNode first) {
    return "<pacemaker-result><current_dc present=\"true\" with_quorum=\""
        + world.stack(node).isQuorate()
        + "\"/>"
        + (world.model.panicsWithoutQuorum ? "<cluster_options no-quorum-policy=\"suicide\"/>" : "")
        + member("db1", first, node)
        + member("db2", world.peer(first), node)
        + "</pacemaker-result>";
  }

  private static String member(String name, ModelNode seen, ModelNode by) {
    boolean isSelf = seen.index == by.index;
    return "<node name=\""
        + name
        + "\" id=\"0\" online=\""
        + (isSelf || by.view == ModelNode.PeerView.MEMBER)
        + "\" standby=\""
        + by.cib.hasInStandby(seen)
        + "\" unclean=\""
        + (!isSelf && by.seesPeerUnclean())
        + "\"/>";
  }
}
