package io.cairn.engine.firewall;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Context;
import io.cairn.contract.FakePrograms;
import io.cairn.contract.Stack;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import io.cairn.engine.address.AddressEngine;
import io.cairn.engine.service.ServiceEngine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The planned rules in this kernel's nftables, between two network namespaces. */
@Timeout(60)
@Tag("slow")
class FirewallTest {
  /**
   * web1 with its floating IP, and web2, a client and a stranger at the other end of a link.
   * HAProxy would have port 28248.
   */
  private static final String NETWORK =
      """
      set -eu
      mount -t tmpfs none /run
      ip netns add outside
      ip link add name eth0 type veth peer name eth0 netns outside
      ip link set lo up; ip link set eth0 up; ip -n outside link set eth0 up
      for n in 11 31; do ip address add 10.1.0.$n/16 dev eth0; done
      for n in 0.12 9.1 7.1; do ip -n outside address add 10.1.$n/16 dev eth0; done
      for port in 80 81 28248; do
        socat TCP-LISTEN:$port,fork,reuseaddr SYSTEM:"echo $port" > /dev/null 2>&1 &
        until ss -Hltn "sport = $port" | grep -q .; do sleep 0.05; done
      done
      from() { ip netns exec outside socat -u "TCP:$2,bind=$1,connect-timeout=0.5" - 2> /dev/null || echo closed; }
      peer() { from 10.1.0.12 "$1"; }
      client() { from 10.1.9.1 "$1"; }
      stranger() { from 10.1.7.1 "$1"; }
      """;

  private final FakePrograms node;

  FirewallTest(@TempDir Path directory) throws IOException {
    node = new FakePrograms(directory).with("systemctl", "[ ! -e stopped ]");
  }

  private static Stack stack(String firewall) {
    Stack stack =
        Stack.file(
                """
                cluster: web
                nodes: { web1: { ssh: root@10.1.0.11 }, web2: { ssh: root@10.1.0.12 } }
                networks: { lan: { subnet: 10.1.0.0/24, interface: eth0 } }
                layers:
                  brick: { type: xfs, over: /dev/disk/by-id/virtio-brick, mount: /srv/brick }
                  www: { type: gluster, over: brick, replica: 2, mount: /srv/www }
                  web: { type: service, over: www, unit: nginx.service, ready: 80 }
                  ip: { type: address, over: web, network: lan, address: 10.1.0.31/24, balance: 80 }
                firewall: %s
                """
                    .formatted(firewall))
            .with(new ServiceEngine())
            .with(new AddressEngine());
    stack.node("web1");
    return stack;
  }

  /** Runs the script on a node that has the planned files, each under its last name. */
  private String run(String firewall, String script) throws IOException {
    var context = stack(firewall).context();
    List<Step> steps = new ArrayList<>(new FirewallEngine().plan(context));
    steps.addAll(new AddressEngine().plan(context));
    for (Command command : steps.stream().flatMap(step -> step.commands().stream()).toList()) {
      if (command instanceof Command.Put(var file)) {
        node.write(Path.of(file.path()).getFileName().toString(), file.text());
      }
    }
    Files.writeString(node.root().resolve("test"), NETWORK + script);
    return node.run(
        "cd %s; PATH=$PATH:/usr/sbin unshare --net --mount --pid --fork --kill-child sh test"
            .formatted(node.root()));
  }

  @Test
  void opensTheServiceToEverybodyAndNoOtherPort() throws IOException {
    assertThat(run("true", "nft -f tried; stranger 10.1.0.11:80; stranger 10.1.0.11:81"))
        .isEqualTo("80\nclosed\n");
  }

  @Test
  void fromRestrictsTheServiceAndHaproxy() throws IOException {
    assertThat(
            run(
                "[80 from 10.1.9.0/24]",
                """
                nft -f tried; nft -f balance-ip.nft
                for who in client peer stranger; do echo $who "$($who 10.1.0.11:80)" "$($who 10.1.0.31:80)"; done
                """))
        .isEqualTo("client 80 28248\npeer 80 28248\nstranger closed closed\n");
  }

  @Test
  void aRangeOnlyOpensMore() throws IOException {
    String range = "[1-65535 from 10.1.9.0/24]";
    assertThat(run(range, "nft -f tried; stranger 10.1.0.11:80; client 10.1.0.11:81"))
        .isEqualTo("80\n81\n");
    assertThat(new FirewallEngine().check(stack(range).context().cluster()))
        .extracting(Finding::code)
        .containsExactly("FW-03");
  }

  @Test
  void aServiceWithoutAPortGetsAWarning() {
    String layers =
        """
        cluster: test
        firewall: @
        nodes:
          n1: { ssh: root@10.1.0.5 }
        networks:
          lan: { subnet: 10.1.0.0/24, interface: eth0 }
        layers:
          data: { type: ext4, over: /dev/disk/by-id/virtio-a, mount: /var/lib/mysql }
          ip:   { type: vip, over: data, network: lan, address: 10.1.0.30/24 }
          db:   { type: service, over: [data, ip], unit: mariadb, ready: mariadb-admin ping }
        """;

    assertThat(
            new FirewallEngine()
                .check(Stack.file(layers.replace(": @", ": true")).context().cluster()))
        .extracting(Finding::code)
        .containsExactly("FW-04");
    assertThat(
            new FirewallEngine()
                .check(Stack.file(layers.replace(": @", ": [3306]")).context().cluster()))
        .isEmpty();
  }

  @Test
  void onlyRedirectedConnectionsReachHaproxy() throws IOException {
    assertThat(run("true", "nft -f balance-ip.nft; client 10.1.0.31:80; client 10.1.0.11:28248"))
        .isEqualTo("28248\nclosed\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"flush ruleset", "delete table inet cairn", "flush table inet cairn"})
  void aFlushedTableIsLoadedAgain(String flush) throws IOException {
    assertThat(
            run(
                "true",
                """
                sh nft-firewall.sh cairn-firewall.service tried inet cairn > log 2>&1 &
                loaded() { until [ "$(grep -c loaded log)" = "$1" ]; do sleep 0.05; done; }
                touch log; loaded 1
                nft %1$s; loaded 2
                nft %1$s; loaded 3
                stranger 10.1.0.11:80; stranger 10.1.0.11:81
                """
                    .formatted(flush)))
        .isEqualTo("80\nclosed\n");
  }

  @Test
  void aStoppedFirewallStaysOff() throws IOException {
    assertThat(
            run(
                "true",
                """
                touch stopped calls
                sh nft-firewall.sh cairn-firewall.service tried inet cairn > log 2>&1 &
                until [ "$(grep -c is-active calls)" -ge 2 ]; do nft add table inet other; nft flush ruleset; sleep 0.05; done
                stranger 10.1.0.11:81
                """))
        .isEqualTo("81\n");
  }

  @Test
  void publishedPortsAreNotCalledClosed() {
    Stack stack = stack("[8443]");
    stack
        .node("web1")
        .noFile(Ruleset.RULES)
        .reply(
            "firewall:seen",
            """
            tcp LISTEN 0 4096 0.0.0.0:8080 0.0.0.0:* users:(("docker-proxy",pid=9,fd=4))
            tcp LISTEN 0 4096 0.0.0.0:9100 0.0.0.0:* users:(("exporter",pid=8,fd=4))
            """)
        .reply(
            "firewall:dnat",
            """
            -A DOCKER ! -i docker0 -p tcp -m tcp --dport 8080 -j DNAT --to-destination 172.17.0.2:80
            -A DOCKER ! -i docker0 -p tcp -m tcp --dport 8443 -j DNAT --to-destination 172.17.0.2:443
            -A DOCKER -d 127.0.0.1/32 ! -i docker0 -p tcp -m tcp --dport 6379 -j DNAT --to-destination 172.17.0.3:6379
            iifname != "docker0" tcp dport 8080 counter packets 0 bytes 0 dnat to 172.17.0.2:80
            udp dport 5000-5010 dnat ip to 10.88.0.2
            """);
    assertThat(new FirewallEngine().plan(stack.context()).getFirst().why())
        .isEqualTo("all ports are open now; no longer reachable: 9100 (exporter)");
    assertThat(new FirewallEngine().check(stack.context()))
        .extracting(Finding::seen)
        .containsExactly("DNAT rules for 8080/tcp, 5000-5010/udp");
  }

  @Test
  void theListingDoesNotDependOnNetbaseAndAnOlderOneStillCounts() throws IOException {
    String script =
        """
  nft -f tried; mount -t tmpfs none /etc
  look() { if %s; then echo loaded; else echo changed; fi; }
  %s > listing
  printf 'icmp 1\\nipv6-icmp 58\\n' > /etc/protocols; look
  nft --stateless list table inet cairn > listing; grep -c ipv6-icmp listing; look
  nft add rule inet cairn input accept; look
  """
            .formatted(
                FirewallFacts.IS_LOADED.replace(FirewallFacts.LISTING, "listing"),
                FirewallFacts.LIST);
    assertThat(run("true", script)).isEqualTo("loaded\n1\nloaded\nchanged\n");
  }

  private static Context beforeTheFirstRules(String firewall, String seen) {
    Stack stack = stack(firewall);
    stack.node("web1").noFile(Ruleset.RULES).reply("firewall:seen", seen);
    return stack.context();
  }

  @Test
  void closingThePortOfARunningProgramIsDisruptive() {
    String seen = "tcp LISTEN 0 4096 0.0.0.0:9100 0.0.0.0:*\n";
    assertThat(List.of("true", "[9100]"))
        .map(
            rules ->
                new FirewallEngine().plan(beforeTheFirstRules(rules, seen)).getFirst().effect())
        .containsExactly(Effect.DISRUPTIVE, Effect.SAFE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"\nwireguard", "users:((\"openvpn\",pid=9,fd=4))"})
  void thePortOfAVpnMustBeListed(String vpn) {
    String socket = "udp UNCONN 0 0 0.0.0.0:1194 0.0.0.0:*   ";
    FirewallEngine engine = new FirewallEngine();
    assertThat(engine.check(beforeTheFirstRules("[1194]", socket + vpn)))
        .map(Finding::code)
        .containsExactly("FW-05");
    assertThat(engine.check(beforeTheFirstRules("[1194/udp]", socket + vpn))).isEmpty();
    assertThat(engine.check(beforeTheFirstRules("true", socket))).isEmpty();
  }
}
