package io.cairn.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.shell.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * The exports of examples/exports.yaml, as a third machine sees them while it writes to all three.
 * Each test continues with the lab of the one before. With {@code -Dcairn.failover=automatic},
 * Pacemaker takes over after the power cut.
 */
@Tag("lab")
@Tag("exports")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ExportsLabTest {
  private static final boolean IS_AUTOMATIC =
      System.getProperty("cairn.failover", "manual").equals("automatic");

  private static final Path FILE = Path.of("target/exports-lab/exports.yaml").toAbsolutePath();
  private static final String SECRET = "cairn-lab-secret";

  /** The node is a second NFS client. flock(1) exits with 75 here only for a conflict. */
  private static final String TRY_LOCK =
      """
      mount -t nfs 10.1.0.30:/srv/data/home /mnt || exit
      flock --nonblock --conflict-exit-code 75 /mnt/log true; status=$?
      umount /mnt; exit $status""";

  private final Program program = new Program(Path.of("").toAbsolutePath(), FILE.toString());

  @Test
  @Order(1)
  void onlyNamedClientsGetIn() throws IOException {
    Files.createDirectories(FILE.getParent());
    Files.copy(Path.of("examples/exports.yaml"), FILE, StandardCopyOption.REPLACE_EXISTING);
    edit("\nnetworks:", "  client: { ssh: root@10.1.0.7 }\n\nfirewall: true\n\nnetworks:");
    edit("prefer: nas1", "nodes: [nas1, nas2], prefer: nas1");
    if (IS_AUTOMATIC) {
      edit("failover: manual", "failover: automatic");
      for (int n = 1; n <= 2; n++) {
        edit(
            "10.0.254.%d }".formatted(n),
            "10.0.254.%1$d, fence: { redfish: \"https://10.1.9.%1$d/redfish/v1/Systems/1\", user: cairn } }"
                .formatted(n));
      }
    }
    program.cairn("lab", "down").exits(0);
    program.cairn("lab", "up").exits(0);
    program.awaitHealthy("exports");
    program.cairn("plan", "--lab").exits(0);
    String script = Files.readString(Path.of("src/test/resources/exports/client.sh"));
    program.on("client", "printf %s " + Shell.quote(script) + " > /root/client.sh").exits(0);
    client("install").exits(0);

    assertThat(client("mount_smb /mnt/other wrong-password").text()).contains("Permission denied");
    assertThat(client("log_in host1 a-wrong-secret").text()).contains("authorization failure");
    assertThat(client("log_in host2 " + SECRET).text()).contains("authorization failure");
    client("connect " + SECRET).exits(0);
    client("await").exits(0);

    program.on("nas1", "chmod a-w /srv/files/docs").exits(0);
    assertThat(program.cairn("status", "--lab").text()).contains("accounting cannot write");
    program.on("nas1", "chmod u+w /srv/files/docs").exits(0);
  }

  @Test
  @Order(2)
  void clientsKeepTheirDataAndLocksThroughAMoveAndAPowerCut() {
    String identity = client("identity").exits(0).text();
    program.on("nas1", TRY_LOCK).exits(75);

    program.cairn("move", "home", "nas2", "--yes", "--lab").exits(0);
    client("await").exits(0);
    program.on("nas2", TRY_LOCK).exits(75);
    assertThat(client("identity").exits(0).text()).isEqualTo(identity);

    program.cairn("lab", "power", "off", "nas2").exits(0);
    if (!IS_AUTOMATIC) {
      program.cairn("failover", "home", "nas1", "--yes", "--lab").exits(0);
    }
    client("await").exits(0);
    program.on("nas1", TRY_LOCK).exits(75);

    assertThat(client("verify " + SECRET).exits(0).text()).isEmpty();
    program.on("nas1", TRY_LOCK).exits(0);
  }

  @Test
  @Order(3)
  void aNodeThatWasDownGetsTheNewPassword() {
    program.typing("another one\n", "password", "docs", "--lab").exits(1);
    client("mount_smb /mnt/other 'another one' && umount /mnt/other").exits(0);

    program.cairn("lab", "power", "on", "nas2").exits(0);
    if (!IS_AUTOMATIC) {
      program.cairn("rejoin", "nas2", "--yes", "--lab").exits(0);
    }
    program.cairn("apply", "--yes", "--lab").exits(0);
    program.awaitHealthy("exports");
    client("make_array").exits(0);
    program.cairn("move", "docs", "nas2", "--yes", "--lab").exits(0);

    assertThat(program.on("nas2", "udevadm settle; cat /sys/block/dm-*/holders/*/dev").text())
        .doesNotContain("9:");
    assertThat(client("mount_smb /mnt/other " + SECRET).text()).contains("Permission denied");
    client("mount_smb /mnt/other 'another one' && umount /mnt/other").exits(0);
  }

  /** No command of Cairn runs between the boot and the clients' requests. */
  @Test
  @Order(4)
  void exportsReturnAfterAllPowerWasCut() {
    for (String action : List.of("off", "on")) {
      program.cairn("lab", "power", action, "nas1").exits(0);
      program.cairn("lab", "power", action, "nas2").exits(0);
    }

    client("read_all").exits(0);
    program.awaitHealthy("exports");
    program.cairn("move", "docs", "nas2", "--yes", "--lab").exits(0);
  }

  @Test
  @Order(5)
  void exportsGrowChangeAndGo() throws IOException {
    program.cairn("grow", "disk", "192M", "--yes", "--lab").exits(0);
    assertThat(client("size").exits(0).text().strip()).isEqualTo(String.valueOf(192 << 20));

    program.cairn("snapshot", "create", "lun0", "first", "--size", "16M", "--lab").exits(0);
    assertThat(
            program.cairn("snapshot", "restore", "lun0", "first", "--yes", "--lab").exits(1).text())
        .contains("host1 is logged in");

    edit("clients: [10.1.0.0/24] }", "clients: [10.1.0.7] }\n" + SECOND);
    program.cairn("apply", "--yes", "--lab").exits(0);
    assertThat(program.on("nas2", TRY_LOCK).exits(32).text()).contains("No such file");
    String readsSecond = "mount -t nfs 10.1.0.30:/srv/files/docs /mnt/other && cat /mnt/other/1";
    assertThat(program.on("client", readsSecond).exits(0).text()).startsWith("1 ");

    program.on("nas1", "apt-get -qy reinstall nfs-kernel-server samba").exits(0);
    assertThat(
            program
                .on(
                    "nas1",
                    "journalctl --boot --unit=cairn-primary-r0 | tail -n 3; systemctl --failed")
                .text())
        .doesNotContain("ailed");

    program.cairn("destroy", "lun0", "--destroy", "lun0", "--yes", "--lab").exits(0);
    Files.writeString(FILE, Files.readString(FILE).replaceAll("(?m)^  (home|docs|lun0):.*\n", ""));
    program.cairn("apply", "--yes", "--lab").exits(0);
    program.on("client", "cat /mnt/other/2").exits(0);
    assertThat(program.on("nas2", "exportfs -s; ss -Htln; ls /srv/data/home").exits(0).text())
        .contains("/srv/files/docs", "log")
        .doesNotContain("/srv/data/home", ":445", ":3260");
    program
        .on("nas2", "test -s /srv/files/.cairn-nfs/main.sqlite && ! test -e /srv/data/.cairn-nfs")
        .exits(0);
    program.cairn("lab", "down").exits(0);
  }

  private static final String SECOND =
      "  copy: { type: nfs, over: [files, ip], path: docs, clients: [10.1.0.0/24], options: [ro] }";

  private Program.Said client(String action) {
    return program.on("client", "timeout 600 sh /root/client.sh " + action);
  }

  private static void edit(String from, String to) throws IOException {
    String text = Files.readString(FILE);
    assertThat(text).contains(from);
    Files.writeString(FILE, text.replace(from, to));
  }
}
