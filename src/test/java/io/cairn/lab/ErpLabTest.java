package io.cairn.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.lab.Program.CommandResult;
import io.cairn.lab.scenario.Proves;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * examples/erp.yaml on stock kernels: built though Cairn is killed while it applies, moved,
 * restored from a snapshot, then a node that dies, a split brain, a power cut of both nodes, and
 * the end. The tests are the chapters of one scenario; after one that failed, the later ones fail
 * at once.
 */
@Proves(
    value = "containers survive a killed `apply`, moves, a manual failover and a split brain",
    covers = "engine.drbd engine.lxc contract.snapshot operate run")
@Tag("lab")
@Tag("erp")
@Order(1)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ErpLabTest {
  /** More with {@code -Dcairn.kills=COUNT}; the simulated cluster has one at every command. */
  private static final int KILLS = Integer.getInteger("cairn.kills", 3);

  /** How a line of apply's output begins that tells of a step just sent to its node. */
  private static final String STARTED = "  … ";

  private final Erp erp = new Erp();
  private boolean hasPassedSoFar = true;

  @BeforeEach
  void anEarlierChapterDidNotFail() {
    assertThat(hasPassedSoFar).as("an earlier chapter failed; this one was not tried").isTrue();
    hasPassedSoFar = false;
  }

  private void theEnd() {
    hasPassedSoFar = true;
  }

  @AfterAll
  void labDownLeavesNothing() {
    erp.program.cairn("lab", "down").exits(0);
    assertThat(erp.program.cairn("lab", "status").exits(0).text()).contains("the lab is down");
  }

  @Test
  @Order(1)
  void convergesThoughKilledAtRandomPoints() throws IOException, InterruptedException {
    freshNodes();
    long seed = Long.getLong("cairn.seed", System.nanoTime());
    System.out.println("kills chosen by -Dcairn.seed=" + seed);
    Random random = new Random(seed);
    int kills = 0;
    for (int attempt = 0; kills < KILLS; attempt++) {
      assertThat(attempt).as("applies begun for " + kills + " kills").isLessThan(100);
      Path output = Files.createTempFile("cairn-killed", ".out");
      Process apply = erp.program.startCairn(output, "apply", "--lab", "--yes");
      // by steps and not by time alone, so that the kills fall into every phase on any computer
      boolean isMidway = Program.awaitLines(apply, output, STARTED, 1 + random.nextInt(3));
      if (isMidway && !apply.waitFor(random.nextInt(1000), TimeUnit.MILLISECONDS)) {
        apply.destroyForcibly().waitFor();
        kills++;
      }
      String said = Files.readString(output);
      System.out.println("kill " + kills + ":\n" + said);
      if (said.contains("Nothing to do")) {
        freshNodes();
      }
    }
    CommandResult applied = erp.applyOnceTheNodesAreFree();
    assertThat(applied.exit()).as(applied.text()).isZero();
    theEnd();
  }

  private void freshNodes() {
    erp.program.cairn("lab", "down").exits(0);
    erp.program.cairn("lab", "up", "--no-apply").exits(0);
  }

  @Test
  @Order(2)
  void aSecondApplyHasNothingToDo() {
    assertThat(erp.program.cairn("apply", "--lab", "--yes").exits(0).text())
        .contains("Nothing to do");
    erp.everythingIsHealthy("node1", "node2");
    theEnd();
  }

  @Test
  @Order(3)
  void movesThereAndBackWithTheDataIntact() {
    erp.inContainer(
            "node1", "mysql", "dd if=/dev/urandom of=/root/data bs=64k count=64 2>/dev/null; sync")
        .exits(0);
    erp.inContainer("node2", "web", "echo front > /root/data; sync").exits(0);
    String before = erp.checksum("node1");
    assertThat(erp.program.cairn("move", "mysql", "node2", "--lab").exits(0).text())
        .contains("moved from node1 to node2");
    assertThat(erp.checksum("node2")).isEqualTo(before);
    erp.program.cairn("move", "r0", "node1", "--lab").exits(0);
    assertThat(erp.checksum("node1")).isEqualTo(before);
    erp.program.cairn("plan", "--lab").exits(0);
    theEnd();
  }

  @Test
  @Order(4)
  void restoresASnapshotByteForByte() {
    String before = erp.checksum("node1");
    erp.program.cairn("snapshot", "create", "mysql", "good", "--lab").exits(0);
    erp.inContainer("node1", "mysql", "echo damaged > /root/data; rm -rf /etc/apt; sync").exits(0);
    assertThat(erp.checksum("node1")).isNotEqualTo(before);
    assertThat(erp.program.cairn("snapshot", "list", "mysql", "--lab").exits(0).text())
        .contains("good");
    erp.program.cairn("snapshot", "restore", "mysql", "good", "--yes", "--lab").exits(0);
    assertThat(erp.checksum("node1")).isEqualTo(before);
    erp.inContainer("node1", "mysql", "test -d /etc/apt").exits(0);
    erp.program.cairn("snapshot", "delete", "mysql", "good", "--yes", "--lab").exits(0);
    erp.program.cairn("snapshot", "delete", "mysql", "mysql", "--yes", "--lab").exits(1);
    theEnd();
  }

  @Test
  @Order(5)
  void losesNoAcknowledgedRecordWhenANodeDies() throws IOException, InterruptedException {
    Path acknowledged = Files.createTempFile("cairn-acknowledged", ".txt");
    String writer =
        "i=0; while :; do i=$((i+1)); echo $i | dd of=/root/records oflag=append conv=notrunc,fsync 2>/dev/null && echo $i; done";
    Process writing =
        erp.program.start(
            List.of(
                "./cairn",
                "lab",
                "ssh",
                "-f",
                Erp.FILE,
                "node1",
                "lxc-attach --name mysql -- sh -c '" + writer + "'"),
            acknowledged);
    while (Erp.records(acknowledged).size() < 50) {
      assertThat(writing.waitFor(200, TimeUnit.MILLISECONDS)).as("the writer ended").isFalse();
    }
    erp.program.cairn("failover", "mysql", "node2", "--lab").exits(1);
    erp.program.cairn("lab", "power", "off", "node1").exits(0);
    assertThat(writing.waitFor(5, TimeUnit.MINUTES)).isTrue();
    List<Integer> known = Erp.records(acknowledged);
    assertThat(erp.program.cairn("failover", "mysql", "node2", "--lab", "--yes").exits(0).text())
        .contains("node2 gets no ping reply from 10.0.254.1")
        .contains("The replica on node2 has all writes of node1 until");
    List<Integer> kept =
        erp.inContainer("node2", "mysql", "cat /root/records")
            .exits(0)
            .text()
            .lines()
            .filter(line -> line.matches("\\d+"))
            .map(Integer::valueOf)
            .toList();
    System.out.println(known.size() + " records acknowledged, " + kept.size() + " kept");
    assertThat(kept).containsAll(known);
    theEnd();
  }

  @Test
  @Order(6)
  void takesTheDeadNodeBackAndVerifiesClean() {
    erp.program.cairn("lab", "power", "on", "node1").exits(0);
    erp.program.cairn("rejoin", "node1", "--lab").exits(0);
    erp.everythingIsHealthy("node2", "node2");
    erp.program.cairn("verify", "r0", "--lab").exits(0);
    erp.program.cairn("move", "r0", "node1", "--lab").exits(0);
    erp.everythingIsHealthy("node1", "node2");
    erp.program.cairn("plan", "--lab").exits(0);
    theEnd();
  }

  @Test
  @Order(7)
  void resolvesASplitBrainAsTold() {
    erp.program.cairn("lab", "link", "cut", "node1", "node2").exits(0);
    erp.inContainer("node1", "mysql", "echo one > /root/side; sync").exits(0);
    // what no tool should do, and a person in a hurry does: promote by hand on the other side of a
    // cut link
    erp.program
        .on(
            "node2",
            "timeout 120 sh -c 'while drbdadm cstate r0 | grep -q Connected; do sleep 1; done' && "
                + "drbdadm primary r0 && mkdir -p /mnt/hand && mount /dev/drbd/by-res/r0/0 /mnt/hand 2>/dev/null"
                + " || mount $(drbdadm sh-dev r0) /mnt/hand; echo two > /mnt/hand/side && sync"
                + " && umount /mnt/hand && drbdadm secondary r0")
        .exits(0);
    // the copies have parted long before DRBD finds out, which takes the link
    String[] show = {"resolve", "r0", "--keep", "node1", "--lab"};
    bothSidesAreKnown(
        erp.program.cairnUntil(said -> said.text().contains("lost the other node at"), show));
    erp.program.cairn("lab", "link", "heal", "node1", "node2").exits(0);
    bothSidesAreKnown(
        erp.program.cairnUntil(said -> said.text().contains("found the split brain at"), show));
    erp.program
        .cairn("resolve", "r0", "--keep", "node1", "--destroy", "r0", "--yes", "--lab")
        .exits(0);
    erp.everythingIsHealthy("node1", "node2");
    assertThat(erp.inContainer("node1", "mysql", "cat /root/side").exits(0).text()).contains("one");
    erp.program.cairn("verify", "r0", "--lab").exits(0);
    theEnd();
  }

  private static void bothSidesAreKnown(CommandResult resolve) {
    assertThat(resolve.exits(1).text())
        .containsPattern("last written: 20\\d\\d-.*(?s:.*)last written: 20\\d\\d-")
        .contains("lost the other node at");
  }

  @Test
  @Order(8)
  void comesBackWhereItWasAfterBothNodesRebooted() {
    erp.program.cairn("lab", "power", "off", "node1").exits(0);
    erp.program.cairn("lab", "power", "off", "node2").exits(0);
    erp.program.cairn("lab", "power", "on", "node1").exits(0);
    erp.program.cairn("lab", "power", "on", "node2").exits(0);
    erp.everythingIsHealthy("node1", "node2");
    erp.program.cairn("plan", "--lab").exits(0);
    theEnd();
  }

  @Test
  @Order(9)
  void comesBackWhereItWasAfterOneNodeRebooted() {
    String booted = erp.program.on("node1", "cat /proc/sys/kernel/random/boot_id").exits(0).text();
    erp.program.on("node1", "systemctl reboot");
    erp.awaitOtherBoot("node1", booted);
    erp.everythingIsHealthy("node1", "node2");
    erp.program.cairn("plan", "--lab").exits(0);
    theEnd();
  }

  @Test
  @Order(10)
  void destroyLeavesBlankDisks() {
    erp.program.cairn("destroy", "--yes", "--lab").exits(1);
    erp.program.cairn("destroy", "--destroy", "r0", "--destroy", "r1", "--yes", "--lab").exits(0);
    for (String node : List.of("node1", "node2")) {
      for (String disk : List.of("store1", "store2")) {
        String path = "/dev/disk/by-id/virtio-" + disk;
        assertThat(erp.program.on(node, "wipefs --no-act " + path).exits(0).text()).isEmpty();
      }
      erp.program.on(node, "! lsmod | grep -q '^drbd ' || ! grep -q cs: /proc/drbd").exits(0);
    }
    theEnd();
  }
}
