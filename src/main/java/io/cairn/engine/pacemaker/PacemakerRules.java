package io.cairn.engine.pacemaker;

import io.cairn.contract.AdminStates;
import io.cairn.contract.Context;
import io.cairn.contract.Health;
import io.cairn.contract.NodeState;
import io.cairn.contract.fact.AdminState;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.diagnostic.Takeover;
import io.cairn.graph.Drbd;
import io.cairn.graph.name.NodeName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rules for problems that prevent automatic failover. */
record PacemakerRules(Context context, Members members) {

  /** The findings for all members. */
  List<Finding> all() {
    return Stream.concat(
            new PendingReboot(context, members).refusals().stream(),
            members.nodes().stream().flatMap(node -> on(node).stream()))
        .toList();
  }

  private Optional<PacemakerFacts> seen(NodeName node) {
    return context.facts(node).map(PacemakerFacts::of).filter(PacemakerFacts::decides);
  }

  private List<Finding> on(NodeName node) {
    Optional<PacemakerFacts> found = seen(node);
    if (found.isEmpty()) {
      return context
          .facts(node)
          .filter(_ -> context.pendingHandOver().isEmpty())
          .flatMap(facts -> OtherCluster.on(node, facts))
          .stream()
          .toList();
    }
    PacemakerFacts seen = found.get();
    if (!seen.isUp()) {
      return List.of(
          Finding.warning(Code.HA_PACEMAKER_DOWN)
              .at(Location.of(node))
              .saw("corosync or pacemaker is not active", "both")
              .because("There is no failover if another node fails.", howToStart(node, seen)));
    }
    List<Finding> findings = new QuorumRules(members, node, seen, new WitnessBlock(context)).all();
    findings.addAll(new BanRules(members, node, context.facts(node).orElseThrow()).all());
    for (Drbd resource : members.resources()) {
      seen.startFailure(resource).ifPresent(why -> findings.add(startFailed(node, resource, why)));
    }
    if (seen.isAside(node)) {
      findings.add(standby(node));
    }
    // one node's view covers all
    boolean isFirst =
        members.nodes().stream()
            .filter(each -> seen(each).filter(PacemakerFacts::isUp).isPresent())
            .findFirst()
            .filter(node::equals)
            .isPresent();
    if (!isFirst) {
      return findings;
    }
    renumbered(node).ifPresent(findings::add);
    new RollingRestart(context, members).refusal().ifPresent(findings::add);
    members.nodes().forEach(other -> findings.addAll(about(other, node, seen)));
    if (seen.isHeld() && seen.hasLease()) {
      findings.add(held(node));
    } else if (seen.isHeld() && !(seen.hasPause() && hasPausedLayer())) {
      findings.add(leftUnmanaged(node));
    }
    if (members.haveWatchdogs() && seen.ignoresWatchdogs()) {
      findings.add(
          Finding.warning(Code.HA_WATCHDOG_DISABLED)
              .at(Location.of(node))
              .saw("stonith-watchdog-timeout is unset or 0", "watchdog fencing")
              .because(
                  "A node that fails together with its BMC cannot be fenced.",
                  "cairn apply sets it, as its last step. Delete any entry of your own for that option."));
    }
    findings.addAll(new OutageRules(context, members, node, seen).all());
    new WitnessBlock(context).findings().forEach(findings::add);
    new Failback(members).findings(seen).forEach(findings::add);
    seen.failures().forEach(failure -> findings.add(failed(failure, seen.isGivenUp(failure))));
    for (Drbd resource : members.resources()) {
      PlacementRules placement = new PlacementRules(context, resource, seen);
      placement.pinned().ifPresent(findings::add);
      // the other findings name their causes better; during a lease, the node attributes come and
      // go
      if (findings.stream().noneMatch(finding -> hindersTakeover(finding, resource))) {
        (seen.isHeld() ? placement.moveObstacle() : placement.noFailover())
            .ifPresent(findings::add);
      }
    }
    new OmittedResourceRules(context, members).noFailover(seen).forEach(findings::add);
    return findings;
  }

  private static boolean hindersTakeover(Finding finding, Drbd resource) {
    return finding.severity() != Finding.Severity.NOTE
        && (finding.takeover() != Takeover.POSSIBLE || finding.is(Code.HA_RUNS_NOWHERE))
        && finding.location().layer().map(resource.name()::equals).orElse(true);
  }

  private String howToStart(NodeName node, PacemakerFacts seen) {
    if (PacemakerOperations.isTooOldToJoin(node, context)) {
      return "The newer Pacemaker on the other nodes rejects this one. From Debian 12:\n  cairn upgrade --release 13";
    }
    if (seen.isMasked()) {
      return "The units are masked, as during a release upgrade. To continue that:\n  cairn upgrade --release 13";
    }
    return "'cairn apply' starts Pacemaker. To see why it stopped: journalctl -u corosync -u pacemaker";
  }

  private boolean hasPausedLayer() {
    AdminStates states = new AdminStates(context);
    return states.layers().stream()
        .flatMap(layer -> states.of(layer).stream())
        .anyMatch(state -> state.kind() == AdminState.Kind.PAUSED);
  }

  private static Finding held(NodeName node) {
    return Finding.note(Code.HA_MAINTENANCE_MODE)
        .at(Location.of(node))
        .saw("Pacemaker neither monitors nor moves them", "managed resources")
        .because(
            "Cairn is changing something, or has just done so. Nodes are still fenced.",
            "Maintenance mode ends with that command, or within three minutes of a crash. If it stays, on %s:\n  sh %s go-on"
                .formatted(node, Scripts.HOLD));
  }

  private static Finding leftUnmanaged(NodeName node) {
    return Finding.warning(Code.HA_UNMANAGED)
        .at(Location.of(node))
        .saw("maintenance mode that does not end by a lease", "managed resources")
        .because(
            "Nothing is monitored, and nothing fails over.",
            "If you enabled maintenance mode, disable it. If an interrupted 'cairn apply' left it enabled, run that again.");
  }

  private static Finding standby(NodeName node) {
    return Finding.warning(Code.HA_STANDBY)
        .at(Location.of(node))
        .saw("Pacemaker runs no resources there", "a node that can take over")
        .because(
            "If its peer fails now, there is no failover.",
            "When the maintenance is done:\n  cairn maintain " + node + " --done");
  }

  /** The findings from one node's view of another node, or of itself. */
  private List<Finding> about(NodeName other, NodeName node, PacemakerFacts seen) {
    List<Finding> findings = new ArrayList<>();
    if (seen(other).filter(PacemakerFacts::isUp).isPresent() && !seen.sees(other)) {
      findings.add(
          Finding.warning(Code.HA_NO_MEMBERSHIP)
              .at(Location.of(other))
              .saw(
                  node + " does not see this node, though Pacemaker runs on both",
                  "all nodes in one partition")
              .because(
                  "If one of them fails, the other may not take over.",
                  "Joining takes a few seconds after a boot. If this persists, something blocks UDP ports 5405 and 5406; on "
                      + node
                      + ":\n  corosync-cfgtool -s"));
    }
    // a lease ends within minutes, and its probes make the node attributes come and go
    if (seen.sees(other) && !(seen.isHeld() && seen.hasLease())) {
      members.resources().stream()
          .filter(resource -> members.cluster().nodesOf(resource).contains(other))
          // OutageRules covers a replica whose peer is offline
          .filter(resource -> members.cluster().nodesOf(resource).stream().allMatch(seen::sees))
          .forEach(resource -> findings.addAll(replica(other, resource, seen)));
    }
    // a node's BMC is monitored by another node, which can also take over
    boolean canBe =
        members.nodes().stream()
            .anyMatch(each -> !each.equals(other) && seen.sees(each) && !seen.isAside(each));
    if (canBe) {
      for (FenceDevice device : FenceDevice.of(other, members.cluster())) {
        fenceDevice(device, seen.resource(device.id()), node).ifPresent(findings::add);
      }
    }
    return findings;
  }

  private Optional<Finding> renumbered(NodeName node) {
    List<String> there = CorosyncConfig.numbered(context.facts(node).orElseThrow());
    List<String> wanted = members.nodes().stream().map(NodeName::text).toList();
    return wanted.stream().limit(there.size()).toList().equals(there)
        ? Optional.empty()
        : Optional.of(
            Finding.error(Code.HA_NODE_IDS_CHANGE)
                .at(Location.of(node))
                .saw(
                    String.join(", ", wanted) + " in the file",
                    String.join(", ", there) + ", and new ones after them")
                .because(
                    "Node IDs follow the order of 'nodes'. Pacemaker treats a removed node as failed.",
                    "Keep the order of the nodes. To remove one, apply the former file with 'failover: manual'; then, before you"
                        + " apply the new file, on each node:\n  rm /var/lib/pacemaker/cib/*"));
  }

  /** Why that node could not take over, as its node agent reports. */
  private List<Finding> replica(NodeName node, Drbd resource, PacemakerFacts seen) {
    List<Finding> findings = new ArrayList<>();
    boolean reports = seen.has(Cib.NODE_AGENT) && !seen.isAside(node);
    Optional<String> replica = seen.attribute(node, Cib.replica(resource));
    if (seen.isBehind(node, resource)) {
      findings.add(mayNotTakeOver(node, resource, "the node is banned: its peer wrote without it"));
    } else if (reports && replica.isEmpty()) {
      findings.add(mayNotTakeOver(node, resource, "the node has not reported on its replica yet"));
    } else if (reports && replica.get().equals("unusable")) {
      findings.add(mayNotTakeOver(node, resource, "its replica is not known to be current"));
    }
    // the bits of node.sh
    int trouble =
        seen.attribute(node, Cib.trouble(resource))
            .filter(value -> reports && value.matches("[0-7]"))
            .map(Integer::parseInt)
            .orElse(0);
    boolean isAvoided = seen.attribute(node, Cib.avoid(resource)).equals(Optional.of("yes"));
    if (trouble >= 4 || (trouble >= 2 && isAvoided)) {
      findings.add(
          Finding.warning(Code.HA_CLIENT_NETWORK_LOST)
              .at(Location.on(node, resource.name()))
              .saw(
                  trouble >= 4 ? "its NIC has no carrier" : "its ping has no answer",
                  "a connection")
              .because(
                  "Clients cannot reach services on that node; Pacemaker prefers its peer.",
                  "Check the cable, the switch port and the address; on "
                      + node
                      + ":\n  ip -brief address"));
    }
    return findings;
  }

  private Finding mayNotTakeOver(NodeName node, Drbd resource, String why) {
    return Finding.warning(Code.HA_FENCED_REPLICA)
        .at(Location.on(node, resource.name()))
        .saw(why, "two replicas that may take over")
        .because(
            "If the other node fails now, there is no failover.",
            PacemakerOperations.isInSync(resource, context)
                ? "This ends a few seconds after the replicas are in sync. If it persists although they are, on any node:\n  crm_attribute --node %s --name %s --delete; crm_resource --cleanup"
                    .formatted(node, Cib.behind(resource))
                : "Repair the disk or the connection, and let the resync finish. Do not delete a ban: it keeps stale data from being served.");
  }

  private static Finding startFailed(NodeName node, Drbd resource, String why) {
    return Finding.warning(Code.HA_START_FAILED)
        .at(Location.on(node, resource.name()))
        .saw(why, "a node that can take over")
        .because(
            "A failover to that node would probably fail too. The warning ends when the resource has run there.",
            "Repair the cause, then prove it with 'cairn move %s %s'. To dismiss it unproved, on %2$s:\n  rm /var/lib/cairn/pacemaker/start-failed-%1$s"
                .formatted(resource.name(), node));
  }

  private Finding failed(CibElement failure, boolean isGivenUp) {
    String what =
        (failure.attributes().getOrDefault("op_key", "")
                + " "
                + failure.attributes().getOrDefault("exitreason", ""))
            .strip();
    return isGivenUp
        ? Finding.warning(Code.HA_MIGRATION_THRESHOLD)
            .at(Location.of(node(failure)))
            .saw(what, "a resource that can run there")
            .because(
                "Pacemaker does not start it again on " + node(failure) + ".",
                "When the cause is repaired, on any node:\n  crm_resource --cleanup"
                    + moveBack(failure))
        : Finding.note(Code.HA_RECOVERED)
            .at(Location.of(node(failure)))
            .saw(what, "no failures")
            .because(
                "After three failures, Pacemaker does not start it again on that node.",
                "For the cause, on " + node(failure) + ":\n  journalctl --identifier=cairn-stack");
  }

  private String moveBack(CibElement failure) {
    return members.resources().stream()
        .filter(
            resource ->
                !resource.isShared()
                    && failure
                        .attribute("op_key")
                        .matches(Pattern.quote(Cib.id(resource)) + "_[a-z]+_\\d+"))
        .map(
            resource ->
                "\nIf a layer has failed on the other node too, bring it back at once:\n  cairn move %s %s"
                    .formatted(resource.name(), node(failure)))
        .collect(Collectors.joining());
  }

  private static String node(CibElement failure) {
    return failure.attributes().getOrDefault("node", "");
  }

  private Optional<Finding> fenceDevice(
      FenceDevice device, Optional<CibElement> resource, NodeName node) {
    NodeName of = device.node();
    // a device that is still starting counts as active (crm_mon 2.1.5)
    String role = resource.map(seen -> seen.attributes().getOrDefault("role", "")).orElse("");
    boolean isAsked = role.equals("Starting");
    if (role.equals("Started")
        && resource.filter(seen -> "true".equals(seen.attributes().get("failed"))).isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.warning(Code.HA_CANNOT_FENCE)
            .at(Location.of(of))
            .saw(
                device.words() + (isAsked ? " has not answered yet" : " does not answer"),
                "a fence device that answers")
            .because(
                members.haveWatchdogs()
                    ? "When " + of + " fails, the takeover waits for its watchdog."
                    : "When "
                        + of
                        + " fails, I/O on its peer is suspended, and there is no failover.",
                isAsked
                    ? "The first check takes a few seconds after a boot."
                    : "If its password has changed: cairn bmc "
                        + of
                        + "\nOr repair the network path to the device, then on "
                        + node
                        + ":\n  crm_resource --cleanup --resource "
                        + device.id()));
  }

  static boolean isOnlyStandby(List<Finding> findings) {
    return trouble(findings).filter(finding -> finding.is(Code.HA_STANDBY)).isPresent();
  }

  /**
   * The first finding that degrades the node's health. softdog does not, since it is as declared.
   */
  private static Optional<Finding> trouble(List<Finding> findings) {
    return findings.stream()
        .filter(finding -> finding.severity() != Finding.Severity.NOTE)
        .filter(finding -> !finding.is(Code.HA_SOFTDOG))
        .min(Comparator.comparing(finding -> finding.is(Code.HA_STANDBY)));
  }

  List<NodeState> states() {
    return members.nodes().stream()
        .flatMap(
            node -> seen(node).map(seen -> state(node, seen)).or(() -> notSetUp(node)).stream())
        .toList();
  }

  /**
   * A hand-built cluster has its own Pacemaker until the hand-over, which reports its own state.
   */
  private Optional<NodeState> notSetUp(NodeName node) {
    String detail = "not set up (no automatic failover until 'cairn apply')";
    return context
        .facts(node)
        .filter(_ -> context.pendingHandOver().isEmpty())
        .map(_ -> new NodeState(node, "pacemaker", Health.DEGRADED, detail, List.of()));
  }

  private NodeState state(NodeName node, PacemakerFacts seen) {
    List<Finding> findings = on(node);
    Optional<Finding> trouble = trouble(findings);
    Optional<Drbd> returning = new Failback(members).pending(node, seen);
    if (trouble.isEmpty() && returning.isPresent()) {
      return new NodeState(
          node,
          "pacemaker",
          Health.BUSY,
          "checking whether " + returning.get().name() + " can fail back",
          findings);
    }
    String sees =
        members.nodes().stream()
            .filter(seen::sees)
            .map(NodeName::text)
            .collect(Collectors.joining(", ", "sees ", ""));
    boolean seesAll = members.nodes().stream().allMatch(seen::sees);
    String detail =
        trouble
            .map(
                finding ->
                    finding.is(Code.HA_STANDBY)
                        ? "in standby (%s)".formatted(finding.code())
                        : "%s (%s)".formatted(seesAll ? finding.title() : sees, finding.code()))
            .orElse(sees);
    return new NodeState(
        node,
        "pacemaker",
        trouble.isEmpty() ? Health.OK : Health.DEGRADED,
        seen.isUp() ? detail : "does not run",
        findings);
  }
}
