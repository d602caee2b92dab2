package io.cairn.engine.export;

import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.graph.Cluster;
import io.cairn.graph.Export;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The NFS server of a cluster file, as a hand-over sees it. */
public final class DeclaredNfs {
  private final ExportServer server;

  private DeclaredNfs(ExportServer server) {
    this.server = server;
  }

  public static Optional<DeclaredNfs> of(Cluster cluster) {
    return ExportServer.all(cluster).stream()
        .filter(server -> server.protocol() instanceof NfsServer)
        .findFirst()
        .map(DeclaredNfs::new);
  }

  public List<Export> exports() {
    return server.exports();
  }

  public String directory(Export export) {
    return new NfsServer(server).path(export);
  }

  /** The mount point of the file system that gets the server's records of its clients. */
  public String mount() {
    return server.mount(server.first());
  }

  /** The condition that the node has the server's files. */
  public Condition configured(NodeName node) {
    return Condition.serverConfigured(server.name(), node);
  }

  /** The nftables table that export.sh removes once the server has started. */
  public String gate() {
    return "cairn-gate-2049-" + server.addresses().getFirst().name();
  }

  /** Drops the clients' packets to all NFS daemons, until the {@link #gate} is removed. */
  public Command closePorts() {
    IpAddress address = server.addresses().getFirst().address().address();
    String ports =
        NfsVersion3.PORTS.stream().map(String::valueOf).collect(Collectors.joining(", "));
    return Command.exec(
        "nft",
        "add table inet %1$s; add chain inet %1$s input { type filter hook input priority filter - 1; }; add rule inet %1$s input %2$s daddr %3$s meta l4proto { tcp, udp } th dport { 2049, %4$s } drop"
            .formatted(gate(), address.isIpv4() ? "ip" : "ip6", address, ports));
  }

  /** Stops the server and removes its files, if the node has them. */
  public Command removal() {
    return ExportFiles.removal(server.script());
  }
}
