package io.cairn.app.session;

import io.cairn.app.port.SecretSource;
import io.cairn.contract.Engines;
import io.cairn.graph.Cluster;
import io.cairn.graph.node.Node;
import io.cairn.host.Host;
import io.cairn.host.NodeLock;
import io.cairn.host.Password;
import io.cairn.host.SshHost;
import io.cairn.host.SshOptions;
import io.cairn.host.SudoPasswords;
import io.cairn.provider.lab.Lab;
import java.util.Optional;
import java.util.function.Function;

/**
 * The engines, and the transport to the nodes.
 *
 * @param keyring the sudo passwords that the transport asks for
 */
public record AppContext(Engines engines, Transport transport, SudoKeyring keyring) {
  /** A context whose transport needs no password. */
  public AppContext(Engines engines, Transport transport) {
    this(engines, transport, new SudoKeyring(_ -> Optional.empty()));
  }

  /** All engines, and nodes over SSH. */
  public static AppContext real(SecretSource sudo) {
    SudoKeyring keyring = new SudoKeyring(question -> sudo.ask(question).map(Password::new));
    return new AppContext(
        AllEngines.build(), (place, cluster) -> overSsh(place, cluster, keyring), keyring);
  }

  /** The real servers, or the lab VMs. */
  public enum Place {
    SERVERS,
    LAB
  }

  /** The source of connections to the nodes of one cluster. */
  @FunctionalInterface
  public interface Connector {
    /** A connection that is made when first used. */
    Host to(Node node, NodeLock claim);
  }

  /** The source of a {@link Connector} for each cluster. */
  @FunctionalInterface
  public interface Transport {
    /** The connector for the cluster's servers or lab VMs. */
    Connector in(Place place, Cluster cluster);
  }

  private static Connector overSsh(Place place, Cluster cluster, SudoPasswords passwords) {
    Lab lab = Lab.ofUser(cluster.name(), _ -> {});
    Function<Node, SshOptions> login =
        switch (place) {
          case SERVERS -> SshOptions::of;
          case LAB -> node -> lab.ssh(node.name());
        };
    return (node, claim) -> new SshHost(node.name(), login.apply(node), claim, passwords);
  }
}
