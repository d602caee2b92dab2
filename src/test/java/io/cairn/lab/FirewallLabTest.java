package io.cairn.lab;

import io.cairn.lab.scenario.Proves;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The firewall beside Debian's nftables.service, on nodes whose disks have kernel names. */
@Proves("the firewall works beside Debian's nftables.service")
@Tag("lab")
@Tag("network")
class FirewallLabTest {
  private static final String FILE =
      """
      cluster: wall
      nodes:
        n1: { ssh: root@10.1.0.5 }
        n2: { ssh: root@10.1.0.6 }
      networks:
        lan: { subnet: 10.1.0.0/24, interface: eth0 }
      layers:
        xen:  { type: ext4, over: /dev/xvdg, nodes: [n1], mount: /srv/xen }
        vg:   { type: vg, over: /dev/sdb, nodes: [n1] }
        part: { type: partition, over: /dev/nvme0n1, nodes: [n1] }
      firewall: [8080]
      lab: { system: debian/12, memory: 512M }
      """;

  private static String connect(int port) {
    return "timeout 3 bash -c 'exec 3<> /dev/tcp/10.1.0.5/%d'".formatted(port);
  }

  @Test
  void aClosedPortStaysClosed() throws Exception {
    Program program = Program.of("wall.yaml", FILE);
    program.cairn("lab", "down").exits(0);
    program.cairn("lab", "up").exits(0);
    program
        .on(
            "n1",
            "for port in 8080 8081; do systemd-run --socket-property=ListenStream=$port sleep infinity; done")
        .exits(0);
    for (String verb : new String[] {"start", "reload", "restart", "stop"}) {
      program
          .on(
              "n1",
              """
              systemctl %s nftables.service
              timeout 20 sh -c 'until nft list table inet cairn; do sleep 0.1; done' > /dev/null 2>&1"""
                  .formatted(verb))
          .exits(0);
      program.on("n2", connect(8080)).exits(0);
      program.on("n2", connect(8081)).exits(124);
    }
    program.cairn("plan", "--lab").exits(0);

    program.on("n1", "systemctl stop cairn-firewall.service").exits(0);
    program.on("n2", connect(8081)).exits(0);
    program.cairn("apply", "--yes", "--lab").exits(0);
    program.on("n2", connect(8081)).exits(124);
    program.cairn("lab", "down").exits(0);
  }
}
