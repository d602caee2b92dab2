package io.cairn.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.lab.Program.Said;
import io.cairn.lab.scenario.Proves;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Clusters that an earlier Cairn has built are taken on: today's one finds nothing to do or names
 * what it improves, does that without stopping anything, and works with them.
 */
@Proves("clusters of older versions are taken over")
@Tag("lab")
@Tag("former")
class FormerVersionLabTest {
  /** The versions whose clusters are promised to go on: formats 1 and 2. */
  private static final String FIRST = "5fc109f";

  private static final String SECOND = "7d5b71ba";

  private static final String WITH_PACEMAKER =
      """
      cluster: second
      nodes:
        db1:    { ssh: root@10.1.0.5, address: 10.0.254.1, fence: { ipmi: 10.1.9.5, user: cairn } }
        db2:    { ssh: root@10.1.0.6, address: 10.0.254.2, fence: { ipmi: 10.1.9.6, user: cairn } }
        client: { ssh: root@10.1.0.9 }
      networks:
        replication: { subnet: 10.0.254.0/30, interface: eth1 }
        lan:         { subnet: 10.1.0.0/24, interface: eth0 }
      layers:
        r0:   { type: drbd, over: /dev/disk/by-id/virtio-data, nodes: [db1, db2], prefer: db1 }
        data: { type: ext4, over: r0, mount: /srv/data }
        ip:   { type: address, over: data, network: lan, address: 10.1.0.30/24 }
        log:  { type: service, over: [data, ip], unit: log.service, ready: 7000 }
      failover: automatic
      backup: { to: "sftp:root@10.1.0.9:/srv/backup" }
      lab: { system: debian/12, memory: 768M, disks: { data: 256M } }
      """;

  private static Path former;

  @BeforeAll
  static void formerVersionIsBuilt() throws IOException {
    former = sourceOf(FIRST);
  }

  private static Path sourceOf(String commit) throws IOException {
    Path source = Files.createTempDirectory("cairn-former");
    here().run(List.of("sh", "-c", "git archive " + commit + " | tar -x -C " + source)).exits(0);
    return source;
  }

  private static Program here() {
    return new Program(Path.of("").toAbsolutePath(), "");
  }

  /** Built by the former version on nodes of today's lab. */
  private static Program built(String example) {
    Program program = new Program(Path.of("").toAbsolutePath(), "examples/" + example);
    program.cairn("lab", "down").exits(0);
    program.cairn("lab", "up", "--no-apply").exits(0);
    new Program(former, former.resolve("examples").resolve(example).toString())
        .cairn("apply", "--lab", "--yes")
        .exits(0);
    return program;
  }

  /** What today's version wants to do of itself interrupts nothing, and is done once. */
  private static void isTakenOn(Program program, String cluster) {
    Said plan = program.cairn("plan", "--lab");
    assertThat(plan.exit()).as(plan.text()).isIn(0, 2);
    assertThat(plan.text().lines().filter(line -> line.matches("\\s*[-!] .*"))).isEmpty();
    program.cairn("apply", "--lab", "--yes").exits(0);
    program.cairn("plan", "--lab").exits(0);
    program.awaitHealthy(cluster);
  }

  @Test
  void replicatedContainersGoOnMeanwhile() {
    Program program = built("erp.yaml");
    String started = "lxc-info --name mysql --pid --no-humanize";
    String running = program.on("node1", started).exits(0).text();
    program.cairn("move", "web", "node1", "--lab").exits(0);
    isTakenOn(program, "erp");
    assertThat(program.on("node1", started).exits(0).text()).isEqualTo(running);
    program.cairn("move", "web", "node2", "--lab").exits(0);
    program.awaitHealthy("erp");
    program.cairn("lab", "down").exits(0);
  }

  @Test
  void arraysAndVolumesComeBackAfterAPowerCut() {
    Program program = built("storage.yaml");
    String sum = program.write("node1", "/srv/projects/data");
    isTakenOn(program, "storage");
    program.cairn("lab", "power", "cycle", "node1").exits(0);
    program.awaitHealthy("storage");
    assertThat(program.on("node1", "sha256sum /srv/projects/data").exits(0).text()).isEqualTo(sum);
    program.cairn("plan", "--lab").exits(0);
    program.cairn("lab", "down").exits(0);
  }

  @Test
  void aServiceUnderPacemakerGoesOnAndItsBackupIsRestored() throws IOException {
    Program program = Program.of("second.yaml", WITH_PACEMAKER);
    Program second = new Program(sourceOf(SECOND), program.file());
    program.cairn("lab", "down").exits(0);
    program.cairn("lab", "up", "--no-apply").exits(0);
    for (String node : List.of("db1", "db2")) {
      program.on(node, Files.readString(Path.of("bench/support/log-service.sh"))).exits(0);
    }
    second.cairn("apply", "--lab", "--yes").exits(0);
    BackupPlace.letIn(second, "client");
    program.on("db1", "echo saved > /srv/data/note").exits(0);
    second.cairn("backup", "run", "--lab").exits(0);
    program.on("db1", "echo changed > /srv/data/note").exits(0);

    assertThat(program.cairn("plan", "--lab").exit()).isIn(0, 2);
    program.cairn("move", "log", "db2", "--lab").exits(0);
    String process = "systemctl show --property=MainPID log.service";
    String running = program.on("db2", process).exits(0).text();
    isTakenOn(program, "second");
    assertThat(program.on("db2", process).exits(0).text()).isEqualTo(running);
    program.cairn("backup", "restore", "data", "--in-place", "--yes", "--lab").exits(0);
    assertThat(program.on("db2", "cat /srv/data/note").text()).isEqualTo("saved\n");
    program.awaitHealthy("second");

    Acknowledged.begin(program);
    Acknowledged.await(program, 5);
    program.cairn("lab", "power", "off", "db2").exits(0);
    Acknowledged.await(program, 5);
    Acknowledged.areKeptOn(program, "db1");
    program.cairn("lab", "down").exits(0);
  }
}
