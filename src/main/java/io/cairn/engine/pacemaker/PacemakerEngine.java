package io.cairn.engine.pacemaker;

import io.cairn.contract.Context;
import io.cairn.contract.Measured;
import io.cairn.contract.Measured.Measurement;
import io.cairn.contract.NodeLifecycle;
import io.cairn.contract.NodeState;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.FirewallPorts;
import io.cairn.graph.PortPurpose;
import io.cairn.graph.name.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The engine for automatic failover; owns no layer. Findings: {@code HA-xx}. */
public final class PacemakerEngine implements NodeLifecycle, Measured {
  private static final int FIRST_PORT = 5405;
  private static final int LOCKS_PORT = 21_064;

  @Override
  public String name() {
    return "pacemaker";
  }

  @Override
  public List<Probe> probes(Cluster cluster, NodeName node) {
    return Members.of(cluster).map(members -> probes(members, node)).orElse(List.of());
  }

  private static List<Probe> probes(Members members, NodeName node) {
    if (!members.nodes().contains(node)) {
      return members.witness().filter(node::equals).map(_ -> Qdevice.PROBE).stream().toList();
    }
    List<Probe> probes = new ArrayList<>(PacemakerFacts.probes());
    probes.add(SimulatedFailure.PROBE);
    probes.add(Probe.file(CorosyncConfig.PATH));
    probes.add(Probe.file(Scripts.SETTINGS));
    if (!new Failback(members).resources().isEmpty()) {
      probes.add(Probe.file(Failback.PATH));
    }
    Scripts.fixed(members).forEach(file -> probes.add(file.probe()));
    Daemons.sbdFiles(members).forEach(file -> probes.add(file.probe()));
    return List.copyOf(probes);
  }

  @Override
  public List<Step> plan(Context context) {
    return Members.of(context.cluster())
        .map(members -> new PacemakerPlanner(context, members).steps())
        .orElse(List.of());
  }

  @Override
  public boolean isInStandby(NodeName node, Context context) {
    return Members.of(context.cluster()).stream()
        .flatMap(members -> members.nodes().stream())
        .flatMap(member -> context.facts(member).stream())
        .anyMatch(facts -> PacemakerFacts.of(facts).isAside(node));
  }

  /**
   * Corosync uses one port per link (seen with 3.1.7); the DLM of a shared file system uses another
   * (dlm.conf(5)).
   */
  @Override
  public List<FirewallPorts> ports(NodeName node, Context context) {
    Cluster cluster = context.cluster();
    Optional<Members> served =
        Members.of(cluster).filter(all -> all.witness().equals(Optional.of(node)));
    if (served.isPresent()) {
      return List.of(
          FirewallPorts.toNodes(
              PortPurpose.QNETD.label(),
              FirewallPorts.Transport.TCP,
              Qdevice.PORT,
              Qdevice.PORT,
              served.get().nodes(),
              cluster));
    }
    return Members.of(cluster)
        .filter(members -> members.nodes().contains(node))
        .map(
            members -> {
              List<FirewallPorts> openings = new ArrayList<>();
              openings.add(
                  FirewallPorts.toNodes(
                      PortPurpose.COROSYNC.label(),
                      FirewallPorts.Transport.UDP,
                      FIRST_PORT,
                      FIRST_PORT + members.links() - 1,
                      members.nodes(),
                      cluster));
              if (members.resources().stream().anyMatch(Drbd::isShared)) {
                openings.add(
                    FirewallPorts.toNodes(
                        PortPurpose.DLM.label(),
                        FirewallPorts.Transport.TCP,
                        LOCKS_PORT,
                        LOCKS_PORT,
                        members.nodes(),
                        cluster));
              }
              return List.copyOf(openings);
            })
        .orElse(List.of());
  }

  @Override
  public List<Measurement> measurements(Context context) {
    return PacemakerOperations.members(context.cluster()).stream()
        .flatMap(
            node ->
                PacemakerOperations.seen(node, context)
                    .map(
                        seen ->
                            new Measurement(
                                Kind.QUORUM,
                                node,
                                Optional.empty(),
                                seen.isUp() && seen.hasQuorum() ? 1 : 0))
                    .stream())
        .toList();
  }

  @Override
  public List<NodeState> nodeStates(Context context) {
    return Members.of(context.cluster())
        .map(members -> new PacemakerRules(context, members).states())
        .orElse(List.of());
  }

  @Override
  public List<Finding> check(Context context) {
    return Members.of(context.cluster())
        .map(
            members ->
                Stream.concat(
                        new PacemakerRules(context, members).all().stream(),
                        new OmittedResourceRules(context, members).all().stream())
                    .toList())
        .orElse(List.of());
  }

  @Override
  public List<Finding> check(Cluster cluster) {
    return Members.of(cluster).map(members -> new DesignRules(members).all()).orElse(List.of());
  }
}
