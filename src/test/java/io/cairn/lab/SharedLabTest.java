package io.cairn.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.lab.scenario.Proves;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The example of GlusterFS. */
@Proves("GlusterFS serves its clients while a node is down, and heals")
@Tag("lab")
@Tag("shared")
class SharedLabTest {
  private static final String WRITE =
      "echo $(uname -n) > /srv/www/$(uname -n) && sync /srv/www/$(uname -n)";
  private static final String READ = "cd /srv/www && sha256sum * && cat *";

  @Test
  void threeNodesServeOneVolume() throws Exception {
    List<String> clients = List.of("web1", "web2");
    Program program =
        Program.ofCopy("examples/gluster.yaml", "10.1.0.31/24 }", "10.1.0.31/24, balance: 80 }");
    program.cairn("lab", "down").exits(0);
    program.cairn("lab", "up").exits(0);
    program.awaitHealthy("gluster");
    isOneForAll(program, clients);

    answers(program);
    // each of the two has work, whoever has the address
    program
        .on("g3", "for n in 1 2 3 4 5 6; do wget -q -O /dev/null http://10.1.0.31/shared; done")
        .exits(8);
    for (String client : clients) {
      program.on(client, "grep /shared /var/log/nginx/access.log").exits(0);
    }
    program.cairn("lab", "power", "off", "web1").exits(0);
    answers(program);
    program.cairn("lab", "power", "on", "web1").exits(0);
    program.awaitHealthy("gluster");

    // the one from which the clients have mounted it
    program.cairn("lab", "power", "off", "g1").exits(0);
    isOneForAll(program, clients);
    program.cairn("lab", "power", "on", "g1").exits(0);
    program.awaitHealthy("gluster");
    program.on("g1", "cat /srv/brick/www/web1").exits(0);

    // a new disk, and a new system
    program
        .on(
            "g3",
            """
            systemctl disable --now glusterd; pkill glusterfsd; systemctl stop srv-brick.mount
            rm -rf /var/lib/glusterd && mkdir /var/lib/glusterd
            wipefs -a /dev/disk/by-id/virtio-brick && dd if=/dev/zero of=/dev/disk/by-id/virtio-brick bs=1M count=16""")
        .exits(0);
    program.cairn("apply", "--yes", "--lab").exits(0);
    program.awaitHealthy("gluster");
    program.on("g3", "cat /srv/brick/www/web1").exits(0);

    program.cairn("destroy", "www", "--destroy", "www", "--yes", "--lab").exits(0);
    program.on("g1", "! ls /srv/brick/www").exits(0);
    program.cairn("lab", "down").exits(0);
  }

  /** Somebody has each address, and the service behind it. */
  private static void answers(Program program) {
    for (String address : List.of("10.1.0.31", "10.1.0.32")) {
      program
          .on(
              "g3",
              "for n in 1 2 3 4 5 6 7 8 9 10 11 12; do wget -q -T 10 -t 1 -O /dev/null http://%s/ && exit 0; sleep 5; done; exit 1"
                  .formatted(address))
          .exits(0);
    }
  }

  /** What each writes, all read. */
  private static void isOneForAll(Program program, List<String> nodes) throws Exception {
    for (String node : nodes) {
      program.on(node, WRITE).exits(0);
    }
    String first = program.on(nodes.getFirst(), READ).exits(0).text();
    assertThat(first).contains(nodes);
    for (String node : nodes) {
      assertThat(program.on(node, READ).exits(0).text()).isEqualTo(first);
    }
  }
}
