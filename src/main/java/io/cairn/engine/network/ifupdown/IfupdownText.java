package io.cairn.engine.network.ifupdown;

import io.cairn.contract.step.ManagedFile;
import io.cairn.engine.network.change.DesiredNetwork;
import io.cairn.engine.network.ifupdown.InterfacesFile.Stanza;
import io.cairn.graph.name.NetworkName;
import io.cairn.graph.net.InterfaceName;
import io.cairn.graph.net.IpAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The writer of interfaces(5) stanzas. That format has no end-of-line comments. */
public final class IfupdownText {
  /** Marks a file whose stanzas were taken over from another; they are never regenerated. */
  static final String TAKEN_OVER = "# taken over from ";

  private static final String INDENT = "    ";

  private IfupdownText() {}

  /**
   * The path of a network's file. {@code source-directory} reads only names of letters, digits,
   * hyphens and underscores (interfaces(5)), so dots are escaped. Escaped names begin with an
   * underscore, which no network name does, so they cannot collide.
   */
  public static String path(NetworkName network) {
    String name = network.text();
    return Ifupdown.OWN
        + (name.contains(".") ? "_" + name.replace("_", "__").replace(".", "_-") : name);
  }

  /** The file of a network whose interface was not configured before. */
  static String fresh(DesiredNetwork wanted, Optional<IpAddress> gateway) {
    StringBuilder text = new StringBuilder(ManagedFile.HEADER);
    wanted.bridge().ifPresent(_ -> port(text, wanted.device(), mtu(wanted)));
    String carrier = wanted.carrier().text();
    text.append("auto ").append(carrier).append('\n');
    text.append("iface ").append(carrier).append(' ').append(family(wanted)).append(' ');
    text.append(wanted.address().isPresent() ? "static" : "manual").append('\n');
    wanted.address().ifPresent(own -> option(text, "address " + own));
    gateway.ifPresent(address -> option(text, "gateway " + address));
    link(text, wanted);
    return text.toString();
  }

  /** The file of an interface without an address. */
  static String manual(String name, List<String> options) {
    StringBuilder text = new StringBuilder(ManagedFile.HEADER);
    port(text, new InterfaceName(name), options);
    return text.toString().stripTrailing() + "\n";
  }

  /** The file of a network whose NIC becomes a port or member: its stanzas move to the carrier. */
  static String takenOver(
      DesiredNetwork wanted, List<Stanza> stanzas, Optional<IpAddress> gateway, String from) {
    StringBuilder text = new StringBuilder(ManagedFile.HEADER);
    text.append(TAKEN_OVER).append(from).append(", where the old lines stand as comments\n");
    List<String> mtu = new ArrayList<>();
    stanzas.forEach(s -> s.options().stream().filter(IfupdownText::isMtu).forEach(mtu::add));
    // a bridge has the smallest MTU of its ports
    List<String> staying = new ArrayList<>(wanted.mtu().isPresent() ? mtu(wanted) : mtu);
    stanzas.forEach(
        s -> s.options().stream().filter(ForeignLinks::isLinkOption).forEach(staying::add));
    wanted
        .bridge()
        .ifPresent(_ -> port(text, wanted.device(), staying.stream().distinct().toList()));
    text.append("auto ").append(wanted.carrier()).append('\n');
    boolean first = true;
    for (Stanza stanza : stanzas) {
      text.append("iface ")
          .append(wanted.carrier())
          .append(' ')
          .append(stanza.family())
          .append(' ');
      text.append(stanza.method()).append('\n');
      stanza.options().stream()
          .filter(o -> !isMtu(o) && !ForeignLinks.isLinkOption(o))
          .forEach(o -> option(text, o));
      if (first) {
        gateway.ifPresent(address -> option(text, "gateway " + address));
        link(text, wanted);
        first = false;
      }
    }
    return text.toString();
  }

  private static void link(StringBuilder text, DesiredNetwork wanted) {
    wanted
        .bridge()
        .ifPresentOrElse(
            bridge -> bridge(text, bridge, wanted),
            () -> mtu(wanted).forEach(o -> option(text, o)));
  }

  private static List<String> mtu(DesiredNetwork wanted) {
    return wanted.mtu().map(bytes -> "mtu " + bytes).stream().toList();
  }

  private static boolean isMtu(String option) {
    return option.startsWith("mtu ");
  }

  private static String family(DesiredNetwork wanted) {
    return wanted.address().filter(own -> !own.address().isIpv4()).isPresent() ? "inet6" : "inet";
  }

  private static void port(StringBuilder text, InterfaceName device, List<String> options) {
    text.append("auto ").append(device).append('\n');
    text.append("iface ").append(device).append(" inet manual\n");
    options.forEach(o -> option(text, o));
    text.append('\n');
  }

  private static void bridge(StringBuilder text, InterfaceName bridge, DesiredNetwork wanted) {
    InterfaceName device = wanted.device();
    // without the spanning tree protocol and its delay, a port forwards as soon as it is up
    option(
        text,
        "pre-up test -d /sys/class/net/%1$s || ip link add name %1$s type bridge stp_state 0 forward_delay 0"
            .formatted(bridge));
    // systemd would otherwise derive a MAC address from the machine ID, which cloned hosts share
    // (systemd.link(5), MACAddressPolicy=)
    option(
        text,
        "pre-up ip link set dev %s address \"$(cat /sys/class/net/%s/address)\""
            .formatted(bridge, device));
    option(text, "pre-up ip link set dev %s up master %s".formatted(device, bridge));
    // the dhcp method has no mtu option (interfaces(5)), and a running guest may hold the MTU down
    mtu(wanted).forEach(mtu -> option(text, "pre-up ip link set dev %s %s".formatted(bridge, mtu)));
    option(text, "up ip link set dev %s up".formatted(bridge));
    // running containers keep their bridge while it is reconfigured
    option(text, "post-down ip link set dev %s nomaster || true".formatted(device));
    option(
        text,
        "post-down test -n \"$(ls /sys/class/net/%1$s/brif)\" || ip link delete dev %1$s type bridge || true"
            .formatted(bridge));
  }

  private static void option(StringBuilder text, String option) {
    text.append(INDENT).append(option).append('\n');
  }
}
