package io.cairn.app;

import io.cairn.app.file.ClusterSource;
import io.cairn.app.port.UserException;
import io.cairn.app.session.AllEngines;
import io.cairn.app.session.Invocation;
import io.cairn.app.session.Session;
import io.cairn.contract.Engine;
import io.cairn.contract.Engines;
import io.cairn.engine.network.Leases;
import io.cairn.plan.Planner;
import io.cairn.proposal.DirectCable;
import io.cairn.proposal.Inventory;
import io.cairn.proposal.Proposal;
import io.cairn.proposal.ReplicationNetwork;
import io.cairn.proposal.Server;
import io.cairn.proposal.ServerGroup;
import io.cairn.proposal.foreign.ForeignServer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * {@code cairn init}: surveys plain servers, and writes a first cluster file for them.
 *
 * @param hosts the servers, as ssh(1) takes them
 * @param name the cluster's name; in the lab, that of the lab
 * @param rehearse whether to leave room for the snapshot of a rehearsal
 */
public record InitCluster(
    Invocation invocation, List<String> hosts, Optional<String> name, boolean rehearse) {
  public InitCluster {
    hosts = List.copyOf(hosts);
  }

  /**
   * The default answers, and the networks to choose from.
   *
   * @param networks empty for a single server
   */
  public record Choices(Proposal.Answers defaults, List<ReplicationNetwork> networks) {
    public Choices {
      networks = List.copyOf(networks);
    }
  }

  /** Writes the file from the operator's answers, and returns its plan. */
  public Planner.Result run(Function<Choices, Proposal.Answers> operator) {
    ClusterSource source = invocation.source();
    source.requireNew();
    List<ForeignServer> surveyed = survey();
    List<Server> servers = surveyed.stream().map(it -> Server.of(it.ssh(), it.facts())).toList();
    invocation.reporter().say(Inventory.text(servers).replaceFirst("\n\\z", ""));
    Optional<String> obstacle =
        Proposal.obstacle(servers)
            .or(
                () ->
                    Proposal.rehearsalObstacle(servers)
                        .filter(_ -> rehearse)
                        .map(why -> why + ". Omit --rehearse."));
    if (obstacle.isPresent()) {
      throw new UserException(obstacle.get());
    }
    source.createChecked(Proposal.text(servers, operator.apply(choices(servers))));
    try (Session session = invocation.reading()) {
      surveyed.forEach(
          server -> session.reporter().findings(Leases.check(session.cluster(), server.facts())));
      return Planner.plan(session.survey());
    }
  }

  private Choices choices(List<Server> servers) {
    List<ReplicationNetwork> networks = servers.size() == 1 ? List.of() : networks(servers);
    if (servers.size() > 1 && networks.isEmpty()) {
      throw new UserException(
          """
          the servers have no network in common for replication.
          Give each an address in one private subnet, and run init again. Or start from 'cairn init --example database', and declare
          your provider's private network with 'vlan' and 'mtu'. Without 'networks', DRBD uses the nodes' public 'address', unencrypted.""");
    }
    return new Choices(
        new Proposal.Answers(
            name.orElseGet(() -> Proposal.clusterName(servers)),
            networks.stream().findFirst(),
            "/srv/data",
            rehearse),
        networks);
  }

  private List<ReplicationNetwork> networks(List<Server> servers) {
    List<ReplicationNetwork> networks = new ArrayList<>(ReplicationNetwork.among(servers));
    if (servers.size() == 2 && networks.stream().allMatch(ReplicationNetwork::login)) {
      try (Session session = new NamedServers(invocation, hosts, name).open()) {
        new CableSearch(session, new DirectCable(servers.getFirst(), servers.getLast()))
            .run()
            .ifPresent(networks::addFirst);
      }
    }
    return networks;
  }

  private List<ForeignServer> survey() {
    if (hosts.isEmpty() || hosts.size() > Proposal.MOST_SERVERS) {
      throw new UserException(
          "init takes one to three servers, as in: cairn init root@10.1.0.5 root@10.1.0.6");
    }
    List<Engine> engines = new ArrayList<>(AllEngines.build().all());
    engines.add(new ServerGroup.Probes());
    return new NamedServers(invocation.with(new Engines(engines)), hosts, name)
        .survey(Session::survey);
  }
}
