package io.cairn.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.lab.scenario.Proves;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Nobody is there when a node dies: Pacemaker cuts its power, and the other node takes over, while
 * a client writes through the moving address.
 */
@Proves(
    value = "failover with BMCs and no witness: drills, maintenance and alerts",
    covers = "engine.pacemaker engine.drbd engine.notify drill")
@Tag("lab")
@Tag("ha")
class HaLabTest {
  private static final String FILE =
      """
      cluster: ha
      nodes:
        db1:    { ssh: root@10.1.0.5, address: 10.0.254.1, fence: { redfish: "https://10.1.9.5/redfish/v1/Systems/1", user: cairn } }
        db2:    { ssh: root@10.1.0.6, address: 10.0.254.2, fence: { redfish: "https://10.1.9.6/redfish/v1/Systems/1", user: cairn } }
        client: { ssh: root@10.1.0.9 }
      networks:
        replication: { subnet: 10.0.254.0/30, interface: eth1 }
        lan:         { subnet: 10.1.0.0/24, interface: eth0 }
      layers:
        r0:   { type: drbd, over: /dev/disk/by-id/virtio-data, nodes: [db1, db2], prefer: db1 }
        data: { type: ext4, over: r0, mount: /srv/data }
        ip:   { type: address, over: data, network: lan, address: 10.1.0.30/24 }
        log:  { type: service, over: [data, ip], unit: log.service, ready: 7000 }
        all:  { type: service, over: data, unit: all.service }
      failover: automatic
      lab: { system: debian/12, memory: 1G, disks: { data: 512M } }
      """;

  /** As PostgreSQL has it on Debian: one unit that only stands for another. */
  private static final String PARTS =
      """
      cd /etc/systemd/system
      printf '[Unit]\\nWants=part.service\\n[Service]\\nType=oneshot\\nRemainAfterExit=yes\\nExecStart=/bin/true\\n' > all.service
      printf '[Install]\\nWantedBy=multi-user.target\\n' >> all.service
      printf '[Unit]\\nPartOf=all.service\\nBefore=all.service\\n[Service]\\nExecStart=/bin/sleep infinity\\n' > part.service
      systemctl daemon-reload""";

  @Test
  void theOtherNodeTakesOverByItself() throws Exception {
    Program program = Program.of("ha.yaml", FILE);
    program.cairn("lab", "down").exits(0);
    program.cairn("lab", "up", "--no-apply").exits(0);
    String service = Files.readString(Path.of("bench/support/log-service.sh"));
    for (String node : List.of("db1", "db2")) {
      program.on(node, service).exits(0);
      program.on(node, PARTS).exits(0);
    }
    nobodyDecidesWithoutBoardsThatWork(program);
    program.cairn("apply", "--yes", "--lab").exits(0);
    program.awaitHealthy("ha");
    Acknowledged.begin(program);
    Acknowledged.await(program, 5);

    whatWasKilledRunsAgain(program);
    for (String failure : List.of("power", "second", "lan", "links")) {
      program.cairn("drill", failure, "--lab").exits(0);
      program.awaitHealthy("ha");
    }
    program.cairn("plan", "--lab").exits(0);

    // the drill 'second' may end on either node
    String active = activeNode(program);
    String standby = active.equals("db1") ? "db2" : "db1";
    program.on(active, "[ -e /srv/data/log ]").exits(0);
    program.cairn("maintain", active, "--lab").exits(0);
    Acknowledged.await(program, 5);
    assertThat(activeNode(program)).isEqualTo(standby);
    program.cairn("maintain", active, "--done", "--lab").exits(0);
    Acknowledged.await(program, 5);
    program.awaitHealthy("ha");
    // r0 prefers db1: it has stayed there, or has moved back
    assertThat(activeNode(program)).isEqualTo("db1");

    Acknowledged.areKeptOn(program, "db1");
    program.cairn("lab", "down").exits(0);
  }

  @Test
  void aPowerCutIsReportedOnce() throws Exception {
    String file =
        FILE.replaceAll("(?m)^.*type: (service|address).*\n", "")
            + "notify: { webhook: \"http://10.1.0.9:8080/alerts\" }\n";
    Program program = Program.of("ha.yaml", file);
    program.cairn("lab", "down").exits(0);
    program.cairn("lab", "up").exits(0);
    program.on("client", Files.readString(Path.of("scenarios/fixtures/receiver.sh"))).exits(0);
    program.awaitHealthy("ha");
    program.cairn("plan", "--lab").exits(0);
    program.cairn("notify", "--test", "--lab").exits(0);
    assertThat(alerts(program)).containsExactly("db1 test", "db2 test");

    program.cairn("lab", "power", "off", "db1").exits(0);
    awaitAlert(program, "failover");
    // the fence device powers db1 on again
    program.awaitHealthy("ha");
    awaitAlert(program, "replica-recovered");
    awaitAlert(program, "rejoined");
    program.cairn("move", "r0", "db1", "--yes", "--lab").exits(0);
    program.cairnUntil(said -> said.text().contains("from db2 to db1"), "events", "--lab");

    assertThat(program.cairn("events", "--lab").exits(0).text())
        .containsOnlyOnce("failed over")
        .contains("r0 failed over from db1 to db2", "r0 was moved from db2 to db1");
    assertThat(alerts(program))
        .containsExactlyInAnyOrder(
            "db1 test",
            "db2 test",
            "db2 fenced",
            "db2 failover",
            "db2 replica-recovered",
            "db2 rejoined");

    // Pacemaker's history has an earlier fencing now
    program.on("client", ": > /var/log/alerts").exits(0);
    program.cairn("lab", "power", "off", "db1").exits(0);
    awaitAlert(program, "fenced");
    program.cairn("lab", "down").exits(0);
  }

  private static String activeNode(Program program) {
    String locate = "crm_resource --locate --resource cairn-r0 | sed -n 's/.*running on: //p'";
    return program.on("db1", locate).exits(0).text().strip();
  }

  /** The node and the event of each message that the receiver has got. */
  private static List<String> alerts(Program program) {
    return Pattern.compile("\"node\":\"([^\"]*)\",\"event\":\"([^\"]*)\"")
        .matcher(program.on("client", "cat /var/log/alerts").exits(0).text())
        .results()
        .map(found -> found.group(1) + " " + found.group(2))
        .toList();
  }

  private static void awaitAlert(Program program, String event) {
    program
        .on(
            "client",
            """
        for _ in $(seq 60); do ! grep -q '"event":"%s"' /var/log/alerts || exit 0; sleep 5; done
        cat /var/log/alerts; exit 1"""
                .formatted(event))
        .exits(0);
  }

  private static void whatWasKilledRunsAgain(Program program) {
    String process = "systemctl show --property=MainPID --value part.service";
    String before = program.on("db1", process).exits(0).text().strip();
    program.cairn("drill", "service", "--lab").exits(0);
    assertThat(program.on("db1", process).exits(0).text().strip()).isNotIn(before, "0");
    program.awaitHealthy("ha");
  }

  private static void nobodyDecidesWithoutBoardsThatWork(Program program) {
    program.cairn("lab", "board", "lie", "db1").exits(0);
    assertThat(program.cairn("apply", "--yes", "--lab").exits(1).text()).contains("power is off");
    program.cairn("lab", "board", "refuse", "db1").exits(0);
    program.cairn("board", "db1", "--lab").exits(1);
    program.cairn("lab", "board", "heal", "db1").exits(0);
    program.on("db2", "echo mistyped > /var/lib/cairn/pacemaker/board-db1").exits(0);
    program.cairn("apply", "--yes", "--lab").exits(1);
    program.on("db2", "[ ! -e /var/lib/cairn/pacemaker/decides ]").exits(0);
    program.cairn("board", "db1", "--lab").exits(0);
  }
}
