package io.cairn.engine.firewall;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.systemd.TableWatch;
import io.cairn.contract.systemd.Units;
import io.cairn.graph.FirewallPorts;
import io.cairn.shell.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The facts that a node reported about its firewall and open ports.
 *
 * @param isLoaded whether the table is unchanged since it was last loaded
 * @param isEnabled whether it is loaded at boot
 * @param loginPorts the ports of its SSH server
 * @param listening the ports that are reachable from outside without a firewall
 * @param forwarded the ports that other programs' rules forward, past the input chain
 */
record FirewallFacts(
    boolean isLoaded,
    boolean isEnabled,
    boolean hasWireguard,
    SequencedSet<Integer> loginPorts,
    List<Listener> listening,
    List<FirewallPorts> forwarded) {
  /**
   * The output of nft(8) for the table right after loading; a manual change shows as a difference.
   */
  static final String LISTING = Ruleset.HOME + "/listing";

  /** Without the option, the output changes when netbase brings /etc/protocols (nft(8)). */
  static final String LIST = "nft --stateless --numeric-protocol list table inet cairn";

  /** Older versions saved the listing without that option. */
  static final String IS_LOADED =
      "{ %1$s | cmp -s - %2$s || nft --stateless list table inet cairn | cmp -s - %2$s; } 2> /dev/null"
          .formatted(LIST, LISTING);

  private static final String PROBE = "firewall:seen";

  // ss(8): Netid State Recv-Q Send-Q Local:Port Peer:Port users:(("sshd",pid=1,fd=3))
  private static final Pattern LISTENER =
      Pattern.compile(
          "(tcp|udp) +\\S+ +\\d+ +\\d+ +(\\S+):(\\d+) +\\S+(?: +users:\\(\\(\"([^\"]*)\".*)?");

  /** A program that listens on a port. */
  record Listener(FirewallPorts.Transport transport, int port, String program) {
    @Override
    public String toString() {
      return port
          + (transport == FirewallPorts.Transport.UDP ? "/udp" : "")
          + (program.isEmpty() ? "" : " (" + program + ")");
    }
  }

  static List<Probe> probes() {
    return Stream.concat(own(), TableWatch.probes(FirewallPlanner.WATCH.name()).stream()).toList();
  }

  private static Stream<Probe> own() {
    return Stream.of(
        Probe.file(Ruleset.RULES),
        Probe.file(Units.path(FirewallPlanner.UNIT)),
        ForwardedPorts.PROBE,
        new Probe(
            PROBE,
            """
            ! %s || echo loaded
            unit %s; echo "${enabled:-disabled}"
            echo "ssh ${SSH_CONNECTION##* }"
            ! grep -q -s -x DEVTYPE=wireguard /sys/class/net/*/uevent || echo wireguard
            ss --no-header --listening --numeric --tcp --udp --processes"""
                .formatted(IS_LOADED, FirewallPlanner.UNIT),
            List.of(FirewallPlanner.UNIT)));
  }

  static FirewallFacts of(NodeFacts facts) {
    List<String> lines = facts.reply(PROBE).map(Reply::out).orElse("").lines().toList();
    List<Listener> listening = new ArrayList<>();
    SequencedSet<Integer> logins = new TreeSet<>();
    for (String line : lines) {
      if (line.matches("ssh \\d+")) {
        logins.add(Integer.valueOf(line.substring(4)));
      }
      listener(line)
          .ifPresent(
              found -> {
                if (found.program().equals("sshd")) {
                  logins.add(found.port());
                } else if (!listening.contains(found)) {
                  listening.add(found);
                }
              });
    }
    if (logins.isEmpty()) {
      logins.add(22);
    }
    return new FirewallFacts(
        lines.contains("loaded"),
        lines.contains("enabled"),
        lines.contains("wireguard"),
        logins,
        List.copyOf(listening),
        ForwardedPorts.of(facts));
  }

  /** The listeners of VPNs. WireGuard's socket belongs to the kernel, and so has no program. */
  Stream<Listener> tunnels() {
    return listening.stream()
        .filter(
            it ->
                it.program().matches("openvpn|tincd|wireguard-go|charon.*")
                    || (hasWireguard
                        && it.program().isEmpty()
                        && it.transport() == FirewallPorts.Transport.UDP));
  }

  boolean isForwarded(Listener listener) {
    return forwarded.stream()
        .anyMatch(ports -> ports.includes(listener.transport(), listener.port()));
  }

  /** Parses a line of ss(8); empty for a listener on the loopback address. */
  private static Optional<Listener> listener(String line) {
    Matcher matcher = LISTENER.matcher(line.strip());
    if (!matcher.matches()
        || matcher.group(2).startsWith("127.")
        || matcher.group(2).startsWith("[::1]")) {
      return Optional.empty();
    }
    return Optional.of(
        new Listener(
            matcher.group(1).equals("udp")
                ? FirewallPorts.Transport.UDP
                : FirewallPorts.Transport.TCP,
            Integer.parseInt(matcher.group(3)),
            Optional.ofNullable(matcher.group(4)).orElse("")));
  }
}
