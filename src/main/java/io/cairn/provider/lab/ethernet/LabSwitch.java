package io.cairn.provider.lab.ethernet;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * An Ethernet switch with one port for each NIC of each node. QEMU connects to a port's unix socket
 * ({@code -netdev stream}); frames go to where their address was last seen, or to all ports of the
 * same network.
 */
public final class LabSwitch {
  private final LinkTable links;
  private final LabRouter router = new LabRouter();
  private final List<SwitchPort> ports = new CopyOnWriteArrayList<>();
  private final Map<NetworkAddress, SwitchPort> seen = new ConcurrentHashMap<>();

  /** A NIC's MAC address within a network. */
  private record NetworkAddress(String network, long address) {}

  public LabSwitch(LinkTable links) {
    this.links = links;
  }

  /** Opens a port and serves it. */
  public SwitchPort open(Path socket, String node, String network) throws IOException {
    ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    server.bind(UnixDomainSocketAddress.of(socket));
    SwitchPort port = new SwitchPort(node, network, this::forward);
    ports.add(port);
    Thread.ofPlatform()
        .daemon()
        .name("port " + node + " " + network)
        .start(() -> port.serve(server));
    return port;
  }

  /** Makes the IPv4 host on that port reachable from the networks of other gateways. */
  public void route(SwitchPort port, String mac, String address, String gateway) {
    router.attach(port, mac, address, gateway);
  }

  private void forward(SwitchPort from, EthernetFrame frame) {
    if (!frame.isGroup(frame.source())) {
      seen.put(new NetworkAddress(from.network(), frame.source()), from);
    }
    Optional<LabRouter.Sent> routed = router.route(from, frame);
    if (routed.isPresent()) {
      deliver(from, routed.get().to(), routed.get().frame());
      return;
    }
    SwitchPort known = seen.get(new NetworkAddress(from.network(), frame.destination()));
    if (known != null && !frame.isGroup(frame.destination())) {
      pass(from, known, frame);
      return;
    }
    for (SwitchPort port : ports) {
      if (port.network().equals(from.network())) {
        pass(from, port, frame);
      }
    }
  }

  private void pass(SwitchPort from, SwitchPort to, EthernetFrame frame) {
    if (from != to) {
      deliver(from, to, frame);
    }
  }

  private void deliver(SwitchPort from, SwitchPort to, EthernetFrame frame) {
    links
        .pass(from.node(), to.node(), frame.bytes().length)
        .ifPresent(after -> to.deliver(frame, after));
  }

  /** Takes one request on each connection: {@code NODE NODE STATE}, or {@code show}. */
  public void serveControl(Path socket) throws IOException {
    try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      server.bind(UnixDomainSocketAddress.of(socket));
      while (true) {
        try (SocketChannel client = server.accept()) {
          answer(client);
        } catch (IOException e) {
          System.err.println("a control connection broke: " + e.getMessage());
        }
      }
    }
  }

  private void answer(SocketChannel client) throws IOException {
    BufferedReader in = new BufferedReader(Channels.newReader(client, StandardCharsets.UTF_8));
    Writer out = Channels.newWriter(client, StandardCharsets.UTF_8);
    String request = in.readLine();
    if (request == null) {
      return;
    }
    String[] words = request.split(" ", 3);
    if (words.length == 3) {
      links.set(words[0], words[1], LinkState.parse(words[2]));
    }
    out.write(links.describe());
    out.flush();
  }
}
