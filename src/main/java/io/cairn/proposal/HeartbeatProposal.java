package io.cairn.proposal;

import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import io.cairn.proposal.foreign.DrbdConf;
import io.cairn.proposal.foreign.HeartbeatFiles;
import io.cairn.proposal.foreign.ManagedResource;
import io.cairn.proposal.foreign.ResourceGroup;
import io.cairn.shell.Printable;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The cluster file for a Heartbeat configuration. */
public record HeartbeatProposal(HeartbeatFiles files, DrbdConf drbd) {
  /**
   * The directives that only concern Heartbeat's own messages and logs, or that the file expresses.
   */
  private static final Set<String> OBSOLETE =
      Set.of(
          "node bcast ucast mcast keepalive warntime initdead deadping hbgenmethod realtime rtprio"
              .concat(
                  " msgfmt udpport baud logfacility logfile debugfile debug use_logd logd coredumps")
              .concat(" compression compression_threshold traditional_compression conn_logd_time")
              .concat(" uuidfrom autojoin max_rexmit_delay")
              .split(" "));

  private static final String FAILOVER =
      """
      # Heartbeat failed over automatically. To keep that, declare each node's BMC (fence:), and write: automatic
      failover: manual
      """;

  /** The reasons why no file can be written: the configuration is incomplete or contradictory. */
  public List<String> contradictions() {
    Set<String> wrong = new LinkedHashSet<>();
    if (files.usesPacemaker()) {
      wrong.add(
          "ha.cf enables Pacemaker, so haresources is ignored. Use 'cairn adopt', which reads the CIB.");
    }
    if (files.nodes().size() != 2) {
      wrong.add(
          "ha.cf names %d nodes, but haresources supports only two."
              .formatted(files.nodes().size()));
    }
    files.nodes().stream()
        .filter(node -> !NodeName.isValid(node))
        .forEach(node -> wrong.add("ha.cf: '" + node + "' is not a valid host name."));
    if (files.groups().isEmpty()) {
      wrong.add("haresources names no resource.");
    }
    Set<String> seen = new HashSet<>();
    for (ResourceGroup group : files.groups()) {
      group
          .node()
          .filter(node -> !files.nodes().contains(node))
          .ifPresent(node -> wrong.add("haresources names " + node + ", which is not in ha.cf."));
      for (ManagedResource resource : group.resources()) {
        String identity =
            resource instanceof ManagedResource.DrbdPrimary it ? name(it) : resource.source();
        // several groups may notify the same address
        if (!(resource instanceof ManagedResource.Other) && !seen.add(identity)) {
          wrong.add(resource.source() + " is listed twice: it would run on two nodes.");
        }
      }
      group
          .all(ManagedResource.DrbdPrimary.class)
          .forEach(it -> undefined(name(it)).ifPresent(wrong::add));
    }
    return wrong.stream().map(Printable::text).toList();
  }

  private String name(ManagedResource.DrbdPrimary resource) {
    return resource.name().isEmpty() && drbd.resources().size() == 1
        ? drbd.resources().keySet().iterator().next()
        : resource.name();
  }

  private Optional<String> undefined(String name) {
    DrbdConf.Resource resource = drbd.resources().get(name);
    if (resource == null) {
      return Optional.of(
          "haresources uses the DRBD resource '%s', but no drbd.conf defines it.".formatted(name));
    }
    List<String> nodes = drbd.nodes(resource);
    if (!nodes.containsAll(files.nodes()) || !nodes.stream().allMatch(NodeName::isValid)) {
      return Optional.of(
          "drbd.conf does not define a replica of %s on each node of ha.cf.".formatted(name));
    }
    return LayerName.isValid(name)
        ? Optional.empty()
        : Optional.of(
            "the DRBD resource '%s' needs another name: %s.".formatted(name, LayerName.RULE));
  }

  /** The file; only without {@link #contradictions}. */
  public ProposedFile file() {
    FileDraft draft = new FileDraft();
    GuessedSurroundings surroundings = new GuessedSurroundings(draft, drbd, files);
    files.groups().forEach(group -> resources(group).forEach(it -> draft.claim(it.name())));
    StackLayers stacks = new StackLayers(draft, drbd, files.nodes(), surroundings);
    files.groups().forEach(group -> stacks.add(group, resources(group)));
    for (String node : files.nodes()) {
      Optional<IpAddress> address = StackLayers.address(drbd, node);
      address.ifPresent(surroundings::addReplication);
      draft.node(
          node,
          "ssh: root@" + node,
          address.map(it -> "address: " + YamlScalars.text(it.toString())).orElse(""));
    }
    drbd.resources().values().stream()
        .filter(
            resource ->
                files.groups().stream().noneMatch(group -> resources(group).contains(resource)))
        .forEach(
            resource -> draft.leave("DRBD resource " + resource.name() + " (not in haresources)"));
    leaveDirectives(files, draft);
    return draft.file("cairn import heartbeat", FileDraft.clusterName(files.nodes()), FAILOVER);
  }

  private List<DrbdConf.Resource> resources(ResourceGroup group) {
    return group.all(ManagedResource.DrbdPrimary.class).stream()
        .flatMap(it -> Stream.ofNullable(drbd.resources().get(name(it))))
        .toList();
  }

  /** Lists the directives of ha.cf that the file does not express. */
  static void leaveDirectives(HeartbeatFiles files, FileDraft draft) {
    files.directives().stream()
        .filter(
            line ->
                !OBSOLETE.contains(line.getFirst())
                    && !line.equals(List.of("auto_failback", "off")))
        .forEach(
            line -> draft.leave("ha.cf: " + String.join(" ", line) + instead(line.getFirst())));
  }

  private static String instead(String directive) {
    return switch (directive) {
      case "auto_failback" -> " (with automatic failover: failback)";
      case "deadtime" -> " (with automatic failover: node-timeout)";
      case "stonith", "stonith_host" -> " (declare each node's BMC with fence:)";
      case "watchdog" -> " (with a witness: fence: watchdog)";
      case "serial" -> " (Corosync uses the declared networks)";
      default -> "";
    };
  }
}
