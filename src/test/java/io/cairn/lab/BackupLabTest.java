package io.cairn.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.lab.scenario.Proves;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Backups to a third server, which is a lab VM as well: of a replicated file system over a volume,
 * of an ext4 directly on a volume, and of a Btrfs.
 */
@Proves("backups and restores of ext4, Btrfs and a raw volume, through a move and a power cut")
@Tag("lab")
@Tag("backup")
class BackupLabTest {
  private static final String FILE =
      """
      cluster: bk
      nodes:
        db1:   { ssh: root@10.1.0.5, address: 10.0.254.1 }
        db2:   { ssh: root@10.1.0.6, address: 10.0.254.2 }
        store: { ssh: root@10.1.0.7 }
      networks:
        replication: { subnet: 10.0.254.0/29, interface: eth1 }
        lan:         { subnet: 10.1.0.0/24, interface: eth0 }
      layers:
        vg:   { type: vg, over: /dev/disk/by-id/virtio-data, nodes: [db1, db2] }
        lv:   { type: lv, over: vg, size: 400M }
        r0:   { type: drbd, over: lv, prefer: db1 }
        data: { type: ext4, over: r0, mount: /srv/data }
        log:  { type: service, over: data, unit: log.service, packages: [perl-base], ready: 7000 }
        disk: { type: lv, over: vg, size: 16M }
        home: { type: lv, over: vg, size: 64M, nodes: [db1] }
        mail: { type: ext4, over: home, mount: /srv/mail }
        web:  { type: btrfs, over: /dev/disk/by-id/virtio-web, nodes: [db1], mount: /srv/web }
      backup: { to: "sftp:root@10.1.0.7:/srv/backup" }
      lab: { system: debian/12, disks: { data: 1G, web: 1G } }
      """;

  private static final String RESTIC =
      """
      env --chdir=/var/lib/cairn/backup restic --repo sftp:root@10.1.0.7:/srv/backup --password-file password \
      -o 'sftp.command=ssh -i key -o UserKnownHostsFile=known_hosts root@10.1.0.7 -s sftp'""";

  @Test
  void whatWasWrittenComesBack() throws Exception {
    Program program = Program.of("bk.yaml", FILE);
    program.cairn("lab", "down").exits(0);
    program.cairn("lab", "up", "--no-apply").exits(0);
    String service = Files.readString(Path.of("bench/support/log-service.sh"));
    for (String node : List.of("db1", "db2")) {
      program.on(node, service).exits(0);
    }
    program.cairn("apply", "--yes", "--lab").exits(0);
    program.cairn("plan", "--lab").exits(0);

    // the other end does not know the nodes yet
    assertThat(program.cairn("backup", "run", "data", "--lab").exits(1).text())
        .contains("Permission denied");
    assertThat(program.cairn("status", "--lab").text()).contains("BACKUP-01");
    BackupPlace.letIn(program, "store");

    program.on("db1", "echo first > /srv/data/note; echo page > /srv/web/page").exits(0);
    program.on("db1", "echo copy > '/srv/web/page [1]'").exits(0);
    program.cairn("backup", "run", "--lab").exits(0);
    assertThat(program.cairn("status", "--lab").exits(0).text()).doesNotContain("BACKUP-01");
    program.on("db1", "! lvs --noheadings -o lv_name | grep backup").exits(0);
    program.on("db1", "[ ! -e /srv/web/.cairn/backup ]").exits(0);
    bothAreCopiedFromASnapshot(program);

    aServiceIsStartedWithWhatComesBack(program);

    // one that is being made does not hold up a move, and leaves nothing
    beginALongOne(program, "db1");
    program.cairn("move", "data", "db2", "--yes", "--lab").exits(0);
    program.on("db1", "! lvs --noheadings -o lv_name | grep backup").exits(0);
    program.on("db2", "rm /srv/data/large").exits(0);

    // the day's backup is there: the other node makes none
    program.on("db2", "echo second > /srv/data/note; systemctl start cairn-backup-data").exits(0);
    assertThat(program.cairn("backup", "list", "data", "--lab").exits(0).text().lines()).hasSize(3);
    program.cairn("backup", "run", "data", "--lab").exits(0);
    String list = program.cairn("backup", "list", "data", "--lab").exits(0).text();
    assertThat(list.lines()).hasSize(4);

    String first = list.strip().split("\\s+")[1];
    program
        .cairn("backup", "restore", "data", "--id", first, "--to", "/root/old", "--lab")
        .exits(0);
    program
        .cairn("backup", "restore", "data", "/srv/data/note", "--to", "/root/new", "--lab")
        .exits(0);
    assertThat(program.on("db2", "cat /root/old/srv/data/note /root/new/srv/data/note").text())
        .isEqualTo("first\nsecond\n");
    program.cairn("backup", "restore", "web", "--to", "/root/web", "--lab").exits(0);
    assertThat(program.on("db1", "cat /root/web/srv/web/page").text()).isEqualTo("page\n");

    program
        .on("db1", "cd /root/web/etc; [ -s hosts ] && [ ! -e shadow ] && [ ! -e drbd.d ]")
        .exits(0);

    program.on("db2", "echo third > /srv/data/note").exits(0);
    program
        .cairn("backup", "restore", "data", "--in-place", "--id", first, "--yes", "--lab")
        .exits(0);
    assertThat(
            program
                .on("db2", "cat /srv/data/note /srv/data/.cairn/before-restore-*/note")
                .exits(0)
                .text())
        .isEqualTo("first\nthird\n");

    aFileIsFoundByItsName(program);
    aVolumeComesBackBlockByBlock(program);
    aBackupFromTheFutureHoldsUpNoOther(program);
    aPowerCutInTheMiddleLeavesNothing(program);
    anotherHostKeyIsNamed(program);
    program.cairn("plan", "--lab").exits(0);
    program.cairn("lab", "down").exits(0);
  }

  /** The script freezes the file system over DRBD, and LVM the other one. */
  private static void bothAreCopiedFromASnapshot(Program program) {
    assertThat(
            program
                .on("db1", "cd /var/lib/cairn/backup; cut -d ' ' -f 2- data.source mail.source")
                .exits(0)
                .text())
        .isEqualTo("snapshot\nsnapshot\n");
  }

  private static void aFileIsFoundByItsName(Program program) {
    assertThat(
            program
                .cairn("backup", "restore", "web", "/srv/web/none", "--to", "/root/one", "--lab")
                .exits(1)
                .text())
        .contains("/srv/web/none is not in that backup");
    program
        .cairn("backup", "restore", "web", "/srv/web/page [1]", "--to", "/root/one", "--lab")
        .exits(0);
    assertThat(program.on("db1", "cat /root/one/srv/web/*").text()).isEqualTo("copy\n");
  }

  private static void beginALongOne(Program program, String node) {
    program
        .on(
            node,
            """
            head -c 200M /dev/urandom > /srv/data/large
            rm --force /run/cairn/backup/data.out
            systemd-run --quiet --property=PartOf=srv-data.mount --property=After=srv-data.mount \
            sh /usr/local/lib/cairn/backup.sh run data /srv/data
            until grep -q -s % /run/cairn/backup/data.out; do sleep 1; done""")
        .exits(0);
  }

  private static void aPowerCutInTheMiddleLeavesNothing(Program program) {
    beginALongOne(program, "db2");
    program.cairn("lab", "power", "off", "db2").exits(0);
    program.cairn("failover", "data", "db1", "--yes", "--lab").exits(0);
    program.on("db1", "rm /srv/data/large").exits(0);
    program.cairn("backup", "run", "data", "--lab").exits(0);
    program.cairn("lab", "power", "on", "db2").exits(0);
    program.cairnUntil(said -> said.text().contains("BACKUP-06"), "status", "--lab");
    program.cairn("rejoin", "db2", "--yes", "--lab").exits(0);
    program.cairn("apply", "--yes", "--lab").exits(0);
    program.on("db2", "! lvs --noheadings -o lv_name | grep backup").exits(0);
  }

  private static void anotherHostKeyIsNamed(Program program) {
    program
        .on("db1", "cd /var/lib/cairn/backup && echo 10.1.0.7 $(cat key.pub) > known_hosts")
        .exits(0);
    program.cairn("backup", "run", "web", "--lab").exits(1);
    assertThat(program.cairn("status", "--lab").text()).contains("BACKUP-01", "Host key");
    program.on("db1", "rm /var/lib/cairn/backup/known_hosts").exits(0);
    program.cairn("backup", "run", "web", "--lab").exits(0);
  }

  /** A backup with which it does not start is no good. */
  private static void aServiceIsStartedWithWhatComesBack(Program program) throws Exception {
    program.cairn("backup", "verify", "data", "--lab").exits(0);
    program.on("db1", "mv /srv/data/log /srv/data/aside; mkdir /srv/data/log").exits(0);
    program.cairn("backup", "run", "data", "--lab").exits(0);
    assertThat(program.cairn("backup", "verify", "data", "--lab").exits(1).text())
        .contains("log.service does not work with its backup");
    assertThat(program.cairn("status", "--lab").text()).contains("BACKUP-04");
    Program untried =
        Program.of("bk.yaml", FILE.replace("ready: 7000", "ready: 7000, try-backup: false"));
    untried.cairn("apply", "--yes", "--lab").exits(0);
    untried.cairn("backup", "verify", "data", "--lab").exits(0);
    program.cairn("apply", "--yes", "--lab").exits(0);
    program.on("db1", "rmdir /srv/data/log; mv /srv/data/aside /srv/data/log").exits(0);
    program.cairn("backup", "run", "data", "--lab").exits(0);
    program.cairn("backup", "verify", "data", "--lab").exits(0);
  }

  /** As a node leaves it whose clock had jumped. */
  private static void aBackupFromTheFutureHoldsUpNoOther(Program program) throws Exception {
    String script = "sh /usr/local/lib/cairn/backup.sh ";
    forgetsWhenTheLockIsFree(program, script + "forget web " + ids(program, "web").getFirst());
    program
        .on(
            "db1",
            RESTIC
                + " backup --host bk --tag web --time '2099-01-01 00:00:00' /srv/web && systemctl start cairn-backup-web")
        .exits(0);
    List<String> ids = ids(program, "web");
    assertThat(ids).hasSize(2);
    assertThat(program.cairn("status", "--lab").text()).contains("BACKUP-05");
    program.on("db1", script + "forget web " + ids.getLast()).exits(0);
    assertThat(program.cairn("status", "--lab").text()).doesNotContain("BACKUP-05");
  }

  /** Another backup holds it until the script says that it waits. */
  private static void forgetsWhenTheLockIsFree(Program program, String forget) {
    program
        .on(
            "db1",
            """
            timeout 300 sh -c 'until grep -q -s waiting /root/said; do sleep 1; done; echo over' |
              %s backup --host other --stdin &
            until [ -n "$(%1$s list locks --no-lock --quiet)" ]; do sleep 1; done
            %s > /root/said 2>&1 3>&1 && grep waiting /root/said"""
                .formatted(RESTIC, forget))
        .exits(0);
  }

  private static List<String> ids(Program program, String layer) {
    return program
        .cairn("backup", "list", layer, "--lab")
        .exits(0)
        .text()
        .lines()
        .map(line -> line.split("\\s+", -1)[1])
        .toList();
  }

  /** Nothing lies over it. */
  private static void aVolumeComesBackBlockByBlock(Program program) throws Exception {
    // where all is such, too, the cluster file goes along
    assertThat(program.on("db1", "sh /usr/local/lib/cairn/backup.sh list").exits(0).text())
        .containsPattern("\"paths\":\\[\"[^\"]*/cluster.yaml\"][^}]*\"_disk\"");
    String blocks = program.on("db1", "sha256sum /dev/vg/disk").exits(0).text();
    program.on("db1", "dd if=/dev/urandom of=/dev/vg/disk bs=1M count=3 conv=fsync").exits(0);
    program.cairn("backup", "restore", "disk", "--in-place", "--yes", "--lab").exits(1);
    program
        .cairn("backup", "restore", "disk", "--in-place", "--destroy", "disk", "--yes", "--lab")
        .exits(0);
    assertThat(program.on("db1", "sha256sum /dev/vg/disk").exits(0).text()).isEqualTo(blocks);
  }
}
