package io.cairn.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.lab.scenario.Proves;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A service over two DRBD resources, under Pacemaker. */
@Proves(
    value = "two DRBD resources under one service move and fail over together",
    covers = "engine.drbd engine.service operate")
@Tag("lab")
@Tag("services")
class ResourceGroupLabTest {
  private static final String FILE =
      """
      cluster: group
      nodes:
        db1: { ssh: root@10.1.0.5, address: 10.0.254.1, fence: { ipmi: 10.1.9.5, user: cairn } }
        db2: { ssh: root@10.1.0.6, address: 10.0.254.2, fence: { ipmi: 10.1.9.6, user: cairn } }
      networks:
        replication: { subnet: 10.0.254.0/30, interface: eth1 }
        lan:         { subnet: 10.1.0.0/24, interface: eth0 }
      layers:
        r0:   { type: drbd, over: /dev/disk/by-id/virtio-data, prefer: db1 }
        r1:   { type: drbd, over: /dev/disk/by-id/virtio-wal, prefer: db1 }
        data: { type: ext4, over: r0, mount: /srv/data }
        wal:  { type: ext4, over: r1, mount: /srv/wal }
        ip:   { type: vip, over: data, network: lan, address: 10.1.0.30/24 }
        log:  { type: service, over: [data, wal, ip], unit: log.service, ready: 7000 }
      failover: automatic
      lab: { memory: 768M, disks: { data: 128M, wal: 128M } }
      """;

  @Test
  void bothResourcesMoveAndFailOverTogether() throws Exception {
    Program program = Program.of("group.yaml", FILE);
    program.cairn("lab", "down").exits(0);
    program.cairn("lab", "up", "--no-apply").exits(0);
    for (String node : List.of("db1", "db2")) {
      program.on(node, service()).exits(0);
    }
    program.cairn("apply", "--yes", "--lab").exits(0);
    program.cairn("plan", "--lab").exits(0);
    write(program, "db1", "applied");

    program.cairn("move", "log", "db2", "--lab").exits(0);
    program.awaitHealthy("group");
    write(program, "db2", "moved");

    program.cairn("lab", "power", "off", "db2").exits(0);
    write(program, "db1", "failed-over");
    assertThat(program.on("db1", "cat /srv/data/log /srv/wal/log").exits(0).text().lines())
        .containsExactly("applied", "moved", "failed-over", "applied", "moved", "failed-over");

    program.cairn("lab", "power", "on", "db2");
    program.cairnUntil(said -> said.exit() == 0, "rejoin", "db2", "--lab");
    program.awaitHealthy("group");
    program.cairn("plan", "--lab").exits(0);
    program.cairn("lab", "down").exits(0);
  }

  /** The log service, which here stores each record on both file systems. */
  private static String service() throws Exception {
    return Files.readString(Path.of("bench/support/log-service.sh"))
        .replace(
            "while (accept",
            "open(my $wal, '>>', '/srv/wal/log') or die $!; $wal->autoflush(1);\nwhile (accept")
        .replace("print $log $line", "print $wal $line and $wal->sync or die $!; print $log $line");
  }

  /** Waits until the service runs on that node, and has it store a record. */
  private static void write(Program program, String node, String record) {
    program
        .on(
            node,
            """
            timeout 300 sh -c 'until ss -Hltn sport = 7000 | grep -q .; do sleep 1; done'
            bash -c 'exec 3<> /dev/tcp/10.1.0.30/7000 && echo %s >&3 && read -t 30 said <&3'"""
                .formatted(record))
        .exits(0);
  }
}
