package io.cairn.provider.lab.ethernet;

import java.net.Inet4Address;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The IPv4 gateways of the lab's sites, with static routes to the attached hosts. With fewer than
 * two gateways there is nothing to route, and it stays silent. It sends no ICMP, and leaves the TTL
 * alone.
 */
final class LabRouter {
  private static final byte[] MAC = {0x52, 0x54, 0x02, 0, 0, 1};

  // offsets in an untagged frame (RFC 826, RFC 791)
  private static final int SOURCE = 6;
  private static final int TYPE = 12;
  private static final int ARP_OPERATION = 20;
  private static final int ARP_SENDER = 22;
  private static final int ARP_TARGET = 32;
  private static final int IP_DESTINATION = 30;

  /** A MAC address and an IP address. */
  private static final int ARP_PARTY_BYTES = 10;

  private static final short IPV4 = 0x0800;
  private static final short ARP = 0x0806;
  private static final short REQUEST = 1;
  private static final short REPLY = 2;

  private final List<Attached> hosts = new CopyOnWriteArrayList<>();
  private volatile boolean hasSites;

  private record Attached(SwitchPort port, String mac, int address, int gateway) {}

  /** A frame that the router sends. */
  record Sent(SwitchPort to, EthernetFrame frame) {}

  void attach(SwitchPort port, String mac, String address, String gateway) {
    hosts.add(new Attached(port, mac, number(address), number(gateway)));
    hasSites = hosts.stream().map(Attached::gateway).distinct().count() > 1;
  }

  private static int number(String address) {
    return ByteBuffer.wrap(Inet4Address.ofLiteral(address).getAddress()).getInt();
  }

  /** The ARP reply or the forwarded packet; empty if the router has no use for the frame. */
  Optional<Sent> route(SwitchPort from, EthernetFrame frame) {
    byte[] bytes = frame.bytes();
    if (!hasSites || bytes.length < IP_DESTINATION + Integer.BYTES) {
      return Optional.empty();
    }
    ByteBuffer read = ByteBuffer.wrap(bytes);
    if (read.getShort(TYPE) == ARP
        && bytes.length >= ARP_TARGET + ARP_PARTY_BYTES
        && read.getShort(ARP_OPERATION) == REQUEST) {
      return hosts.stream()
          .filter(
              host ->
                  host.port().network().equals(from.network())
                      && host.gateway() == read.getInt(ARP_TARGET + MAC.length))
          .findFirst()
          .map(host -> new Sent(from, reply(bytes, host.gateway())));
    }
    if (read.getShort(TYPE) != IPV4 || !Arrays.equals(bytes, 0, SOURCE, MAC, 0, MAC.length)) {
      return Optional.empty();
    }
    return hosts.stream()
        .filter(host -> host.address() == read.getInt(IP_DESTINATION))
        .findFirst()
        .map(host -> new Sent(host.port(), forwarded(bytes, host.mac())));
  }

  private static EthernetFrame reply(byte[] request, int gateway) {
    byte[] bytes = request.clone();
    ByteBuffer.wrap(bytes)
        .put(request, SOURCE, MAC.length)
        .put(MAC)
        .putShort(ARP_OPERATION, REPLY)
        .put(ARP_SENDER, MAC)
        .putInt(ARP_SENDER + MAC.length, gateway)
        .put(ARP_TARGET, request, ARP_SENDER, ARP_PARTY_BYTES);
    return new EthernetFrame(bytes);
  }

  private static EthernetFrame forwarded(byte[] packet, String mac) {
    byte[] bytes = packet.clone();
    ByteBuffer.wrap(bytes).put(HexFormat.ofDelimiter(":").parseHex(mac)).put(MAC);
    return new EthernetFrame(bytes);
  }
}
