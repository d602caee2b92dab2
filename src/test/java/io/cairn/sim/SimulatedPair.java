package io.cairn.sim;

import io.cairn.app.session.AppContext;
import io.cairn.contract.Context;
import io.cairn.contract.Engines;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.NodeName;
import io.cairn.host.Host;
import io.cairn.host.NodeLock;
import io.cairn.host.ScriptOutcome;
import java.util.Optional;

/** Two simulated nodes with two applied DRBD resources, for the tests of other packages. */
public final class SimulatedPair implements AutoCloseable {
  public static final String FILE =
      """
      cluster: pair
      nodes:
        n1: { ssh: root@10.30.0.5, address: 10.30.254.5 }
        n2: { ssh: root@10.30.0.6, address: 10.30.254.6 }
      networks:
        replication: { subnet: 10.30.254.0/24, interface: eth1 }
        lan:         { subnet: 10.30.0.0/24, interface: eth0 }
      failover: manual
      layers:
        r0:   { type: drbd, over: /dev/disk/by-id/virtio-store, nodes: [n1, n2], prefer: n1 }
        vg:   { type: vg, over: r0 }
        lv:   { type: lv, over: vg, size: 60M }
        data: { type: ext4, over: lv, mount: /srv/data }
        r1:   { type: drbd, over: /dev/disk/by-id/virtio-mail, nodes: [n1, n2], prefer: n1 }
        mail: { type: ext4, over: r1, mount: /srv/mail }
      """;

  private final Engines engines = new Engines(Example.engines());
  private final Scenario scenario = new Scenario(1, Scenario.cluster(FILE), engines);

  public SimulatedPair() {
    scenario.mustSettle();
  }

  /** The engines, and connections to the simulated nodes. */
  public AppContext context() {
    return scenario.withApplication(context -> context);
  }

  public Context survey() {
    return scenario.survey();
  }

  /** Runs the commands on that node, with its lock: this fails while a change holds the lock. */
  public void byHand(String node, String commands) {
    scenario.byHand(node, commands);
  }

  /** Runs the commands on that node, whoever holds its lock. */
  public void withoutLock(String node, String commands) {
    Cluster cluster = Scenario.cluster(FILE);
    AppContext.Connector connector = context().transport().in(AppContext.Place.SERVERS, cluster);
    try (Host host = connector.to(cluster.node(new NodeName(node)), new NodeLock.Reading())) {
      if (!(host.run(commands, "", _ -> {}) instanceof ScriptOutcome.Ended(var reply)
          && reply.ok())) {
        scenario.fail(commands + " has failed");
      }
    }
  }

  public Optional<String> primary(String resource) {
    return scenario.primary(resource);
  }

  /** Checks that no data was lost. */
  @Override
  public void close() {
    try (scenario) {
      scenario.mustBeWhole();
    }
  }
}
