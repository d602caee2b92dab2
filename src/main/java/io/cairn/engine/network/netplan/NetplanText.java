package io.cairn.engine.network.netplan;

import io.cairn.contract.step.ManagedFile;
import io.cairn.engine.network.change.Decider;
import io.cairn.engine.network.change.DesiredNetwork;
import io.cairn.engine.network.change.Link;
import io.cairn.engine.network.netplan.Netplan.Definition;
import io.cairn.engine.network.netplan.YamlValue.Entries;
import io.cairn.engine.network.netplan.YamlValue.Items;
import io.cairn.engine.network.netplan.YamlValue.Text;
import io.cairn.graph.net.IpAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The writer of Cairn's own files below /etc/netplan. */
final class NetplanText {
  /** Marks a file whose definitions were taken over from another; they are never regenerated. */
  static final String TAKEN_OVER = "# taken over from ";

  static final Text YES = Text.of("true");
  private static final Text NO = Text.of("false");

  private NetplanText() {}

  /** The file of a network whose interface has no address configured yet. */
  static String fresh(Decider asked, Link device, Optional<Definition> defined) {
    DesiredNetwork wanted = asked.wanted();
    Entries addressed = Entries.NONE;
    if (wanted.address().isPresent()) {
      addressed =
          addressed.with(
              "addresses", new Items(List.of(Text.of(wanted.address().get().toString()))));
    }
    if (asked.gateway().isPresent()) {
      addressed = addressed.with("routes", new Items(List.of(route(asked.gateway().get()))));
    }
    return text("", sections(asked, device, defined, port(wanted, addressed), addressed));
  }

  // as with ifupdown, the address is kept without a carrier, so that DRBD can listen on it
  private static Entries port(DesiredNetwork wanted, Entries addressed) {
    Entries port = Entries.NONE.with("optional", YES);
    return wanted.bridge().isEmpty() ? port.with("ignore-carrier", YES).joined(addressed) : port;
  }

  /**
   * The file of a network whose NIC becomes a port or member: its addresses move to the carrier.
   */
  static String takenOver(Decider asked, Link device, Definition defined, Set<String> moving) {
    Entries port = Entries.NONE;
    Entries moved = Entries.NONE;
    for (var entry : defined.entries().values().entrySet()) {
      if (moving.contains(entry.getKey())) {
        moved = moved.with(entry.getKey(), entry.getValue());
      } else {
        port = port.with(entry.getKey(), entry.getValue());
      }
    }
    if (asked.gateway().isPresent() && !isRouted(moved)) {
      moved =
          moved.joined(
              Entries.NONE.with("routes", new Items(List.of(route(asked.gateway().get())))));
    }
    String comment =
        TAKEN_OVER
            + String.join(", ", defined.paths())
            + ", where the old lines stand as comments\n";
    Entries staying = port.with("optional", YES);
    String name = asked.wanted().device().text();
    if (device.name().equals(name)) {
      return text(comment, sections(asked, device, Optional.of(defined), staying, moved));
    }
    // a member has the MTU of its bond, and the bond has this member's MAC address
    Entries member =
        Entries.NONE.with(
            defined.section(), Entries.NONE.with(defined.id(), staying.without("mtu")));
    Definition bond = new Definition("bonds", name, Entries.NONE, List.of());
    return text(
        comment,
        member.joined(
            sections(asked, device, Optional.of(bond), port(asked.wanted(), moved), moved)));
  }

  private static boolean isRouted(Entries entries) {
    return entries.values().containsKey("gateway4")
        || entries.values().containsKey("gateway6")
        || entries.text("dhcp4").filter(Set.of("true", "yes", "on")::contains).isPresent()
        || (entries.values().get("routes") instanceof Items(var routes)
            && routes.stream()
                .anyMatch(
                    route ->
                        route instanceof Entries one
                            && one.text("to")
                                .filter(Set.of("default", "0.0.0.0/0", "::/0")::contains)
                                .isPresent()));
  }

  /** The addresses of a definition, with their prefix lengths. */
  static List<String> addresses(Entries entries) {
    return entries.values().get("addresses") instanceof Items(var addresses)
        ? addresses.stream()
            .map(
                address ->
                    switch (address) {
                      case Text(var text, _) -> text;
                      // with options such as a label, the address is the key
                      case Entries one -> one.values().sequencedKeySet().getFirst();
                      case Items _ -> "";
                    })
            .toList()
        : List.of();
  }

  private static Entries route(IpAddress gateway) {
    return Entries.NONE.with("to", Text.of("default")).with("via", Text.of(gateway.toString()));
  }

  /** A file with these definitions, by section. */
  static String text(String comment, Entries sections) {
    Entries network = Entries.NONE.with("version", Text.of("2")).joined(sections);
    return ManagedFile.HEADER
        + comment
        + NetplanYamlWriter.of(Entries.NONE.with("network", network));
  }

  private static Entries sections(
      Decider asked, Link device, Optional<Definition> defined, Entries port, Entries addressed) {
    String section = defined.map(Definition::section).orElse("ethernets");
    String id = defined.map(Definition::id).orElse(device.name());
    Entries network = Entries.NONE.with(section, Entries.NONE.with(id, withMtu(port, asked)));
    if (asked.wanted().bridge().isPresent()) {
      String bridge = asked.wanted().bridge().get().text();
      network =
          network.with(
              "bridges", Entries.NONE.with(bridge, withMtu(bridge(device, id, addressed), asked)));
    }
    return network;
  }

  private static Entries withMtu(Entries entries, Decider asked) {
    return asked
        .wanted()
        .mtu()
        .map(bytes -> entries.with("mtu", Text.of(bytes.toString())))
        .orElse(entries);
  }

  private static Entries bridge(Link device, String port, Entries addressed) {
    // systemd would otherwise derive a MAC address from the machine ID, which cloned hosts share
    // (systemd.link(5), MACAddressPolicy=); without the spanning tree protocol and its delay, a
    // port forwards as soon as it is up
    return Entries.NONE
        .with("optional", YES)
        .with("macaddress", new Text(device.hardwareAddress(), false))
        .with("interfaces", new Items(List.of(Text.of(port))))
        .with("parameters", Entries.NONE.with("stp", NO).with("forward-delay", Text.of("0")))
        .joined(addressed);
  }
}
