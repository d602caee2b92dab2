package io.cairn.engine.network.networkd;

import io.cairn.contract.step.ManagedFile;
import io.cairn.engine.network.change.Decider;
import io.cairn.engine.network.change.Link;
import io.cairn.engine.network.networkd.NetworkdFile.Section;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;

/**
 * The writer of Cairn's own files below /etc/systemd/network (systemd.network(5),
 * systemd.netdev(5)).
 */
final class NetworkdText {
  /** Marks a file whose settings were taken over from another; they are never regenerated. */
  static final String TAKEN_OVER = "# taken over from ";

  private static final String MTU = "MTUBytes=";

  // see NetworkdWait
  static final Section OPTIONAL = new Section("Link", List.of("RequiredForOnline=no"));

  private NetworkdText() {}

  /** The files of a network whose interface has no address configured yet. */
  static SequencedMap<String, String> fresh(Decider asked, Link device) {
    List<String> settings = new ArrayList<>();
    asked.wanted().address().ifPresent(own -> settings.add("Address=" + own));
    asked.gateway().ifPresent(gateway -> settings.add("Gateway=" + gateway));
    return files(asked, device, List.of(), List.of(new Section("Network", settings)), "");
  }

  /**
   * The files of a network whose NIC becomes a port or member: its addresses move to the carrier.
   */
  static SequencedMap<String, String> takenOver(
      Decider asked, Link device, NetworkdFile before, String path) {
    List<Section> port = new ArrayList<>();
    List<Section> moved = new ArrayList<>();
    for (Section section : before.sections()) {
      if (section.name().equals("Link")) {
        port.add(asked.wanted().mtu().isPresent() ? withoutMtu(section) : section);
      } else if (!section.name().equals("Match")) {
        moved.add(section);
      }
    }
    boolean isRouted =
        before.values("Network", "Gateway").findAny().isPresent()
            || before.values("Route", "Gateway").findAny().isPresent()
            || before.values("Network", "DHCP").anyMatch(Set.of("yes", "true", "ipv4")::contains);
    if (!isRouted) {
      asked
          .gateway()
          .ifPresent(gateway -> moved.add(new Section("Network", List.of("Gateway=" + gateway))));
    }
    return files(
        asked,
        device,
        port,
        moved,
        TAKEN_OVER + path + ", which counts no more for " + device.name() + "\n");
  }

  private static Section withoutMtu(Section link) {
    return new Section(
        link.name(), link.settings().stream().filter(setting -> !setting.startsWith(MTU)).toList());
  }

  private static SequencedMap<String, String> files(
      Decider asked, Link device, List<Section> hardware, List<Section> addressed, String comment) {
    String own = Networkd.OWN + asked.wanted().network() + "-";
    String carrier = asked.wanted().carrier().text();
    String port = asked.wanted().device().text();
    SequencedMap<String, String> files = new LinkedHashMap<>();
    List<Section> sections = new ArrayList<>();
    List<Section> mtu =
        asked.wanted().mtu().map(bytes -> new Section("Link", List.of(MTU + bytes))).stream()
            .toList();
    if (asked.wanted().bridge().isPresent()) {
      // the hardware address, the spanning tree protocol: as with netplan, see NetplanText
      files.put(
          own + carrier + ".netdev",
          text(
              "",
              List.of(
                  new Section(
                      "NetDev",
                      List.of(
                          "Name=" + carrier,
                          "Kind=bridge",
                          "MACAddress=" + device.hardwareAddress())),
                  new Section("Bridge", List.of("STP=no", "ForwardDelaySec=0")))));
      sections.add(new Section("Match", List.of("Name=" + port)));
      sections.addAll(hardware);
      sections.addAll(mtu);
      sections.add(OPTIONAL);
      sections.add(new Section("Network", List.of("Bridge=" + carrier)));
      files.put(own + port + ".network", text("", sections));
      sections.clear();
    }
    sections.add(new Section("Match", List.of("Name=" + carrier)));
    sections.addAll(mtu);
    sections.add(OPTIONAL);
    sections.add(new Section("Network", List.of("ConfigureWithoutCarrier=yes")));
    sections.addAll(addressed);
    files.put(own + carrier + ".network", text(comment, sections));
    return files;
  }

  static String text(String comment, List<Section> sections) {
    return ManagedFile.HEADER + comment + new NetworkdFile(sections).text();
  }
}
