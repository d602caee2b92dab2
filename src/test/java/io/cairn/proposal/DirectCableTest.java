package io.cairn.proposal;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.engine.network.NicAddress;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.SshTarget;
import io.cairn.graph.net.Subnet;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DirectCableTest {
  private static final String FIRST = "eno2 1000 fe80::1 fe80::2\n";

  private static Optional<String> network(String lan, String first, String second) {
    return new DirectCable(server("db1", lan), server("db2", lan))
        .network(first, second)
        .map(ReplicationNetwork::toString);
  }

  private static Server server(String name, String address) {
    return new Server(
        new NodeName(name),
        SshTarget.parse(name).orElseThrow(),
        List.of(),
        List.of(
            new NicAddress(
                "eno1", Subnet.parse(address).orElseThrow(), Optional.empty(), Optional.empty())),
        Optional.empty());
  }

  @Test
  void takesTheFastestCable() {
    assertThat(
            network(
                "10.1.0.5/24",
                FIRST + "ens1 10000 fe80::3 fe80::4\n",
                "eno2 1000 fe80::2 fe80::1\nens7 10000 fe80::4 fe80::3\n"))
        .contains("10.0.254.0/30 on { db1: ens1, db2: ens7 }, 10 Gbit/s");
  }

  @Test
  void avoidsTheSubnetsOfTheServers() {
    assertThat(network("10.1.0.5/8", FIRST, "eno2 -1 fe80::2 fe80::1\n"))
        .contains("172.31.254.0/30 on eno2");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "eno2 1000 fe80::2 \n",
        "eno2 1000 fe80::2 fe80::9\n",
        "eno2 1000 fe80::2 fe80::1 fe80::9\n"
      })
  void eachEndMustSeeTheOtherAndNothingElse(String second) {
    assertThat(network("10.1.0.5/24", FIRST, second)).isEmpty();
  }
}
