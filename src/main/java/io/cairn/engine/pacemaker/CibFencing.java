package io.cairn.engine.pacemaker;

import io.cairn.contract.FencePeer;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.node.Fence;
import java.util.ArrayList;
import java.util.List;

/** The fencing part of the CIB: options, devices, topology (Pacemaker Explained 2.1, "Fencing"). */
record CibFencing(Members members, OmittedResources omitted) {
  /**
   * Seconds; the same for monitoring as for fencing, since a device that can fence in time works.
   */
  private static final int DEVICE_TIMEOUT = 120;

  /** The timeout in seconds of a device that is followed by the watchdog, which never fails. */
  private static final int BEFORE_WATCHDOG = 30;

  /** The fencer's implicit device, which exists once stonith-watchdog-timeout is set. */
  private static final String WATCHDOG = "watchdog";

  /** The cluster options, as alternating names and values. */
  List<String> options() {
    List<String> options =
        new ArrayList<>(
            List.of(
                "stonith-enabled",
                "true",
                "stonith-timeout",
                timeout() + "s",
                // after the default of 10 attempts, a recovered BMC would not be tried for 15
                // minutes
                "stonith-max-attempts",
                "1000000"));
    if (members.haveWatchdogs()) {
      options.addAll(
          List.of("stonith-watchdog-timeout", Timing.of(members).stonithWatchdog() + "s"));
      // a node that is notified of its own fencing reboots; by default it would stay out of the
      // cluster
      options.addAll(List.of("fence-reaction", "panic"));
    }
    return options;
  }

  /**
   * Pacemaker 2.1.5 leaves the watchdog out of a topology's timeout (ClusterLabs/pacemaker, pull
   * 3026). So the device before it is given the time of both, and uses only its own part.
   */
  private int timeout() {
    return members.haveWatchdogs()
        ? Math.max(DEVICE_TIMEOUT, 2 * BEFORE_WATCHDOG + Timing.of(members).stonithWatchdog())
        : DEVICE_TIMEOUT;
  }

  List<CibElement> resources() {
    return members.fenceDevices().stream().map(this::resource).toList();
  }

  private CibElement resource(FenceDevice device) {
    String id = device.id();
    return CibElement.of("primitive", "id", id, "class", "stonith", "type", FenceAgent.NAME)
        .with(
            CibElement.set(
                "meta_attributes",
                id,
                // otherwise devices are rebalanced when a node joins, and are unmonitored meanwhile
                "resource-stickiness",
                "1",
                // each start of an unresponsive device delays the scheduler; a stopped device can
                // still fence
                "migration-threshold",
                "1",
                "failure-timeout",
                "2min"),
            CibElement.set("instance_attributes", id, parameters(device).toArray(String[]::new)),
            // the default is 20 s, in which a busy node may not have started the agent
            CibElement.of("operations")
                .with(
                    CibElement.operation(id, "monitor", "10min", DEVICE_TIMEOUT + "s"),
                    CibElement.operation(id, "start", "0s", DEVICE_TIMEOUT + "s")));
  }

  private List<String> parameters(FenceDevice device) {
    String node = device.node().text();
    List<String> all = new ArrayList<>(List.of("command", device.command(), "of", node));
    all.addAll(tieBreak());
    // fencing does not wait for the node to power on again: see Scripts.POWER_ON
    all.addAll(List.of("pcmk_host_list", node, "pcmk_reboot_action", "off"));
    if (members.haveWatchdogs()) {
      all.addAll(List.of("limit", Integer.toString(BEFORE_WATCHDOG)));
      all.addAll(List.of("pcmk_off_retries", "1", "pcmk_reboot_retries", "1"));
    } else if (device.fence().protocol() instanceof Fence.Protocol.OpenStack) {
      String limit = FencePeer.CLOUD_SECONDS + "s";
      // the loser of a split may live for another 60 s (nova.conf, shutdown_timeout)
      all.addAll(
          List.of("head_start", "90", "pcmk_off_timeout", limit, "pcmk_reboot_timeout", limit));
    }
    return all;
  }

  /** With a third vote only one side has quorum and fences, so neither has to wait. */
  private List<String> tieBreak() {
    if (members.nodes().size() > 2 || members.witness().isPresent()) {
      return List.of();
    }
    List<String> pairs = new ArrayList<>(List.of("first", members.nodes().getFirst().text()));
    List<String> important =
        omitted
            .ranking(members.resources().stream().filter(each -> !each.isShared()).toList())
            .stream()
            .filter(id -> !omitted.shared().contains(id))
            .toList();
    if (!important.isEmpty()) {
      pairs.addAll(List.of("important", String.join(" ", important)));
    }
    return pairs;
  }

  /** No node is asked to fence itself. */
  List<CibElement> constraints() {
    return members.fenceDevices().stream()
        .map(device -> CibElement.location(device.id(), "elsewhere", device.node(), "-INFINITY"))
        .toList();
  }

  /** The sections of the CIB that only some clusters have. */
  List<CibElement> sections() {
    List<CibElement> sections = new ArrayList<>();
    List<CibElement> levels =
        members.nodes().stream().flatMap(node -> levels(node).stream()).toList();
    if (!levels.isEmpty()) {
      sections.add(CibElement.of("fencing-topology").with(levels));
    }
    if (!members.fenceDevices().isEmpty()) {
      sections.add(CibElement.of("alerts").with(powerOn()));
    }
    return sections;
  }

  private List<CibElement> levels(NodeName node) {
    List<String> devices =
        new ArrayList<>(
            FenceDevice.of(node, members.cluster()).stream().map(FenceDevice::id).toList());
    if (members.haveWatchdogs()) {
      devices.add(WATCHDOG);
    }
    List<CibElement> levels = new ArrayList<>();
    for (String device : devices.size() > 1 ? devices : List.<String>of()) {
      String index = Integer.toString(levels.size() + 1);
      String id = CibElement.OURS_FIXED + "level-" + node + "-" + index;
      levels.add(
          CibElement.of(
              "fencing-level", "id", id, "target", node.text(), "index", index, "devices", device));
    }
    return levels;
  }

  private static CibElement powerOn() {
    return CibElement.of("alert", "id", "cairn-power-on", "path", Scripts.POWER_ON)
        .with(
            CibElement.set("meta_attributes", "cairn-power-on", "timeout", "180s"),
            CibElement.of("select").with(CibElement.of("select_fencing")));
  }
}
