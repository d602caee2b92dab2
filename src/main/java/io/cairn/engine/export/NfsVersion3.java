package io.cairn.engine.export;

import io.cairn.contract.step.ManagedFile;
import io.cairn.graph.Export;
import io.cairn.graph.FirewallPorts;
import io.cairn.graph.Share;
import io.cairn.graph.name.LayerName;
import java.util.List;
import java.util.stream.Stream;

/** What NFSv3 needs beside nfsd: fixed ports, and a statd whose records move with the data. */
final class NfsVersion3 {
  /** Those of rpcbind, mountd, lockd and statd, each for TCP and UDP. */
  static final List<Integer> PORTS = List.of(111, 20048, 32764, 32765);

  /**
   * Without lift-grace=n, the node's own sm-notify(8), which has no clients, would end the grace
   * period.
   */
  static final String SETTINGS =
      """
      [mountd]
      port=20048
      [lockd]
      port=32764
      udp-port=32764
      [statd]
      port=32765
      [sm-notify]
      lift-grace=n
      """;

  private NfsVersion3() {}

  static boolean isOf(Export export) {
    return export.share() instanceof Share.Nfs nfs && nfs.hasVersion3();
  }

  /**
   * Unlike Requires=, Requisite= lets no start of statd on a standby promote DRBD
   * (systemd.unit(5)).
   */
  static ManagedFile statd(ExportServer server) {
    return ExportFiles.dropIn(
        "rpc-statd.service",
        """
        [Unit]
        Requisite=nfsdcld.service
        After=nfsdcld.service
        PartOf=%s

        [Service]
        ExecStart=
        ExecStart=%s
        Restart=on-failure
        """
            .formatted(server.unit(), server.run("track_locks")));
  }

  static Stream<FirewallPorts> ports(LayerName name, Share.Nfs nfs) {
    return PORTS.stream()
        .filter(_ -> nfs.hasVersion3())
        .flatMap(
            port ->
                Stream.of(FirewallPorts.Transport.TCP, FirewallPorts.Transport.UDP)
                    .flatMap(
                        transport ->
                            nfs.clients().stream()
                                .map(
                                    client ->
                                        new FirewallPorts(
                                            name.text(), transport, port, port, List.of(client)))));
  }
}
