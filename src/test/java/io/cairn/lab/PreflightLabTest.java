package io.cairn.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.lab.Program.CommandResult;
import io.cairn.lab.scenario.Proves;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Everything that can be wrong with real nodes, one thing at a time, on stock kernels: a clear
 * message, an exit status other than 0, and nothing changed. Each test puts back what it did; the
 * last ones build the cluster and end it.
 */
@Proves(
    value = "preflight checks refuse unfit nodes, and change nothing",
    covers = "contract engine survey")
@Tag("lab")
@Tag("preflight")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PreflightLabTest {
  // a test without an order comes before these
  private static final int BUILT = Order.DEFAULT + 10;
  private static final int LAST = Order.DEFAULT + 20;

  private final PreflightLab preflight = new PreflightLab();

  @BeforeAll
  void twoBlankNodes() throws IOException {
    preflight.program.cairn("lab", "down").exits(0);
    preflight.program.cairn("lab", "up", "--no-apply").exits(0);
    for (String script : List.of("provoke", "relieve")) {
      String text = Files.readString(Path.of("src/test/resources/lab/" + script));
      preflight
          .on("right", "cat > /root/" + script + " <<'END_OF_SCRIPT'\n" + text + "END_OF_SCRIPT")
          .exits(0);
    }
  }

  @AfterAll
  void labDown() {
    preflight.program.cairn("lab", "down").exits(0);
  }

  @Test
  void disksMissing() {
    preflight.during(
        "right",
        """
        : > /root/unbound
        for disk in store halves local; do
          name=$(basename "$(readlink -f /dev/disk/by-id/virtio-$disk)")
          card=$(basename "$(readlink -f /sys/block/$name/device)")
          echo "$card" >> /root/unbound
          echo "$card" > /sys/bus/virtio/drivers/virtio_blk/unbind
        done
        udevadm settle""",
        """
        while read -r card; do echo "$card" > /sys/bus/virtio/drivers/virtio_blk/bind; done < /root/unbound
        udevadm settle""",
        () ->
            preflight.isRefused(
                "error DISK-01: Disk not found right: /dev/disk/by-id/virtio-halves: no such device",
                "error DRBD-10: Disk not found r0 on right, /dev/disk/by-id/virtio-store: no block device of that name",
                "error FS-01: Disk not found right: /dev/disk/by-id/virtio-local: no such device",
                "ls -l /dev/disk/by-id/"));
  }

  // what is on the disks; what is said of the partition's, the resource's, the file system's.
  // The kernel gives a disk that was away another name, so /dev/vdd1 cannot stand here.
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ext4    | DISK-02: Disk is not blank | DRBD-14: Disk is not blank | FS-02: Device is not blank | ext4
          gpt     | DISK-02: Disk is not blank | DRBD-13: Disk is in use    | FS-02: Device is not blank | 1 named payroll
          lvm     | DISK-02: Disk is not blank | DRBD-14: Disk is not blank | FS-02: Device is not blank | LVM2_member
          md      | DISK-02: Disk is not blank | DRBD-14: Disk is not blank | FS-02: Device is not blank | linux_raid_member
          drbd    | DISK-02: Disk is not blank | DRBD-12: Disk belongs to an unknown DRBD resource | FS-02: Device is not blank | DRBD metadata
          data    | DISK-02: Disk is not blank | DRBD-14: Disk is not blank | FS-02: Device is not blank | data without a signature in its first MiB
          mounted | DISK-07: Disk is in use    | DRBD-13: Disk is in use    | FS-03: Device in use       | mounted at /mnt/virtio-local
          swap    | DISK-07: Disk is in use    | DRBD-13: Disk is in use    | FS-03: Device in use       | used as swap
          volume  | DISK-07: Disk is in use    | DRBD-13: Disk is in use    | FS-03: Device in use       | lvm /dev/mapper/
          array   | DISK-07: Disk is in use    | DRBD-13: Disk is in use    | FS-03: Device in use       | raid1 /dev/md
          open    | DISK-07: Disk is in use    | DRBD-13: Disk is in use    | FS-03: Device in use       | open for writing by sleep, process
          loop    | DISK-07: Disk is in use    | DRBD-13: Disk is in use    | FS-03: Device in use       | open for writing by /dev/loop
          """)
  void disksWithSomethingElse(
      String what, String partition, String resource, String fileSystem, String seen) {
    preflight.during(
        "right",
        "sh /root/provoke "
            + what
            + " > /root/provoked 2>&1 < /dev/null || { cat /root/provoked; exit 1; }",
        "sh /root/relieve > /dev/null 2>&1",
        () -> preflight.isRefused(partition, resource, fileSystem, seen));
  }

  @Test
  void peersOfDifferentSize() {
    Program other =
        preflight.with(
            text ->
                text.replace(
                        "{ type: drbd, over: /dev/disk/by-id/virtio-store,",
                        "{ type: drbd, over: { left: /dev/disk/by-id/virtio-store, right: /dev/disk/by-id/virtio-halves },")
                    .replaceAll("(?m)^  (half|extra):.*\n", ""));
    preflight.isRefused(
        other,
        PreflightLab.NODES,
        "DRBD-15: Backing disks differ in size r0: left: 327680 sectors, right: 196608 sectors");
  }

  @Test
  void wrongHostKey() {
    preflight.whileFile(
        "known_hosts",
        known -> {
          String left =
              known.lines().filter(line -> line.startsWith("left ")).findFirst().orElseThrow();
          return left + "\n" + left.replaceFirst("left", "right") + "\n";
        },
        () -> {
          preflight.remember(List.of("left"));
          CommandResult said = preflight.program.cairn("apply", "--lab", "--yes").exits(1);
          PreflightLab.isClear(
              said,
              "error NODE-14: Host key changed right: its host key has changed (now SHA256:",
              "This may be a different server, or a man-in-the-middle attack.",
              "ssh-keygen -f",
              "nothing was changed");
          assertThat(said.text()).doesNotContain("@@@");
          preflight.isAsBefore(List.of("left"));
        });
  }

  @Test
  void loginOfAnotherThanRoot() {
    preflight.during(
        "right",
        """
        useradd --create-home --groups sudo plain; echo plain:right | chpasswd
        cp -r /root/.ssh /home/plain/; chown -R plain /home/plain/.ssh""",
        "rm -f /etc/sudoers.d/cairn; userdel --force --remove plain",
        () ->
            preflight.whileFile(
                "ssh_config",
                config -> {
                  int right = config.indexOf("Host right");
                  return config.substring(0, right)
                      + config.substring(right).replace("User root", "User plain");
                },
                this::becomesRootBySudo));
  }

  private void becomesRootBySudo() {
    preflight.isRefused(
        "error NODE-17: sudo asks for a password right: sudo asks for a password there, and logged in as plain",
        "visudo -f /etc/sudoers.d/cairn",
        "plain ALL=(root) NOPASSWD: ALL");
    PreflightLab.isClear(
        preflight.program.typing("wrong\nright\n", "plan", "--lab").exits(2),
        "Password of plain for sudo on the nodes:",
        "Not accepted on right. Password of plain on right:");
    preflight.on("right", "echo 'plain ALL=(root) NOPASSWD: ALL' > /etc/sudoers.d/cairn").exits(0);
    preflight.program.cairn("plan", "--lab").exits(2);
  }

  @Test
  void unsupportedSystem() {
    preflight.during(
        "right",
        "cp --remove-destination /usr/lib/os-release /etc/os-release; sed -i 's/12/11/g; s/bookworm/bullseye/' /etc/os-release",
        "ln -sf ../usr/lib/os-release /etc/os-release",
        () ->
            preflight.isRefused(
                "error NODE-03: Unsupported system right: Debian GNU/Linux 11 (bullseye) Expected: one of Debian 12, Debian 13, Ubuntu 24.04, Ubuntu 26.04"));
  }

  @Test
  void moduleMissing() {
    preflight.during(
        "right",
        """
        file=$(modinfo --filename drbd); echo "$file" > /root/module
        ! lsmod | grep -q '^drbd ' || modprobe -r drbd
        mv "$file" /root/drbd.moved; depmod""",
        "mv /root/drbd.moved \"$(cat /root/module)\"; depmod",
        () ->
            preflight.isRefused(
                "error DRBD-30: DRBD module is missing or not supported right: no drbd module for the running kernel",
                "apt-get install linux-image-$(dpkg --print-architecture)"));
  }

  @Test
  void moduleForbidden() {
    preflight.during(
        "right",
        """
        ! lsmod | grep -q '^drbd ' || modprobe -r drbd
        echo 'install drbd /bin/false' > /etc/modprobe.d/forbidden.conf""",
        "rm /etc/modprobe.d/forbidden.conf",
        () ->
            preflight.isRefused(
                "error NODE-16: Kernel module disabled right: an 'install' line in modprobe.d(5) blocks drbd",
                "grep -r '^install' /etc/modprobe.d"));
  }

  /** psmisc is taken out; first apt knows of other packages only, then of none and must ask. */
  @Test
  void packageNotInstallable() {
    preflight.during(
        "right",
        """
        cp -a /var/lib/dpkg /root/dpkg
        dpkg -L psmisc | while read -r file; do [ -d "$file" ] || [ ! -e "$file" ] || echo "$file"; done > /root/files
        tar --create --file /root/psmisc.tar --files-from /root/files
        dpkg --remove --force-depends psmisc""",
        """
        tar --extract --file /root/psmisc.tar --directory /
        rm -rf /var/lib/dpkg; mv /root/dpkg /var/lib/dpkg; rm -f /var/lib/apt/lists/*_Packages""",
        () -> {
          preflight
              .on("right", "echo 'Package: other' > /var/lib/apt/lists/none_Packages")
              .exits(0);
          preflight.isRefused(
              "error NODE-08: Package not installable right: apt has no installation candidate for psmisc",
              "apt-get update && apt-cache policy psmisc");
          preflight.on("right", "rm /var/lib/apt/lists/none_Packages").exits(0);
          preflight.remember(PreflightLab.NODES);
          CommandResult said = preflight.program.cairn("apply", "--lab", "--yes").exits(1);
          PreflightLab.isClear(
              said,
              "failed right: Install psmisc",
              "Temporary failure resolving",
              "likely the node cannot resolve host names, or has no internet access");
          preflight.isAsBefore(PreflightLab.NODES);
        });
  }

  @Test
  void anotherName() {
    preflight.during(
        "right",
        "hostname wrong",
        "hostname right",
        () ->
            preflight.isRefused(
                "error NODE-04: Host name mismatch right: uname -n prints wrong Expected: right",
                "hostnamectl set-hostname right"));
  }

  @Test
  void clocksApart() {
    preflight.during(
        "right",
        "systemctl stop chrony; date --set='+1 hour'",
        "date --set='-1 hour'; systemctl start chrony",
        () ->
            PreflightLab.isClear(
                preflight.program.cairn("plan", "--lab").exits(2),
                "warning NODE-05: Clock skew between nodes",
                "Set the clock 3",
                "s back, which affects all running services"));
  }

  @Test
  void systemDiskFull() {
    preflight.during(
        "right",
        "fallocate --length $(($(stat --file-system --format '%a*%S' /) - 20000000)) /fill",
        "rm /fill",
        () ->
            preflight.isRefused(
                "error NODE-09: File system full right:/:",
                "Expected: at least 64 MiB",
                "apt-get clean"));
  }

  @Test
  void addressNotInItsNetwork() {
    Program other =
        preflight.with(text -> text.replace("address: 10.7.254.2", "address: 10.7.253.2"));
    CommandResult said = other.cairn("apply", "--lab", "--yes").exits(1);
    PreflightLab.isClear(said, "10.7.253.2", "nothing was done");
  }

  @Test
  void unreadableFile() throws IOException {
    Program other = preflight.with(text -> text.replace("prefer:", "preffer:"));
    PreflightLab.isClear(
        other.cairn("apply", "--lab", "--yes").exits(1), "preffer", "prefer", "nothing was done");
    Path folder = Files.createDirectory(preflight.directory.resolve("folder.yaml"));
    Program none = new Program(Path.of("").toAbsolutePath(), folder.toString());
    PreflightLab.isClear(none.cairn("apply", "--lab", "--yes").exits(1), "folder.yaml");
  }

  /** Twice, for the second time the timer has been used already; and sooner than in real life. */
  @Test
  @Order(BUILT - 1)
  void networkThatNobodyConfirmsGoesBack() {
    String dropIn = "/etc/systemd/system/cairn-network-undo.timer.d";
    preflight.during(
        "left",
        "mkdir "
            + dropIn
            + "; printf '[Timer]\\nOnActiveSec=\\nOnActiveSec=40\\n' > "
            + dropIn
            + "/sooner.conf",
        "rm -r " + dropIn + "; systemctl daemon-reload",
        () -> {
          goesBackAfterAKill();
          goesBackAfterAKill();
        });
  }

  private void goesBackAfterAKill() {
    try {
      Path output = preflight.directory.resolve("killed");
      Process apply = preflight.program.startCairn(output, "apply", "--lab", "--yes");
      while (!Files.readString(output).contains("✔ left network: Bring up")) {
        assertThat(apply.waitFor(20, TimeUnit.MILLISECONDS)).as(Files.readString(output)).isFalse();
      }
      apply.destroyForcibly().waitFor();
    } catch (IOException e) {
      throw new AssertionError(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError(e);
    }
    preflight
        .on(
            "left",
            """
            [ -e /var/lib/cairn/network/armed ] || { echo 'it was confirmed before the kill'; exit 1; }
            tries=0
            while [ -e /var/lib/cairn/network/armed ]; do
              tries=$((tries + 1)); [ $tries -lt 120 ] || { echo 'it did not go back'; exit 1; }
              sleep 1
            done
            ip -brief address show dev eth1; ls /etc/network/interfaces.d
            [ -z "$(ip -oneline -4 address show dev eth1)$(ls /etc/network/interfaces.d)" ]""")
        .exits(0);
  }

  /** From here on the cluster is built: interrupted twice, with another Cairn in its way. */
  @Test
  @Order(BUILT)
  void stopsCleanlyAndGoesOn() throws IOException, InterruptedException {
    for (String signal : List.of("INT", "TERM")) {
      Path output = preflight.directory.resolve("interrupted." + signal);
      Process apply = preflight.program.startCairn(output, "apply", "--lab", "--yes");
      while (!Files.readString(output).contains("  … ")) {
        assertThat(apply.waitFor(50, TimeUnit.MILLISECONDS)).as(Files.readString(output)).isFalse();
      }
      if (signal.equals("INT")) {
        PreflightLab.isClear(
            preflight.program.cairn("apply", "--lab", "--yes").exits(1),
            "error NODE-15: Node locked by another Cairn process left: another Cairn works on this node: cairn apply by",
            "nothing was changed");
      }
      new ProcessBuilder("kill", "-" + signal, Long.toString(apply.pid())).start().waitFor();
      assertThat(apply.waitFor(3, TimeUnit.MINUTES)).isTrue();
      String said = Files.readString(output);
      System.out.println(said);
      assertThat(apply.exitValue()).isNotZero();
      assertThat(said).contains("stopping: the running steps finish first");
      assertThat(said)
          .containsPattern("stopped after \\d+ of \\d+ steps; run the same command again to go on");
      assertThat(said.lines().filter(line -> line.startsWith("  … ")).count())
          .as("every step that was started has ended")
          .isEqualTo(said.lines().filter(line -> line.startsWith("  ✔ ")).count());
    }
    preflight.program.cairn("apply", "--lab", "--yes").exits(0);
    assertThat(preflight.program.cairn("apply", "--lab", "--yes").exits(0).text())
        .contains("Nothing to do");
  }

  @Test
  @Order(BUILT + 1)
  void mendsWhatWasChangedByHandAndNothingElse() {
    preflight
        .on(
            "left",
            """
            cp /etc/hosts /root/hosts
            sed -i -e 's/^10.7.0.6 right/10.7.0.99 right/' -e '1i # mine, above' -e '$a 192.0.2.1 printer' /etc/hosts
            cp /etc/hosts /root/hosts.changed
            systemctl stop chrony""")
        .exits(0);
    CommandResult plan = preflight.program.cairn("plan", "--lab").exits(2);
    PreflightLab.isClear(plan, "Add all nodes to /etc/hosts", "Start chrony");
    preflight.program.cairn("apply", "--lab", "--yes").exits(0);
    preflight
        .on(
            "left",
            """
            grep '^10.7.0.6 right' /etc/hosts && ! grep 10.7.0.99 /etc/hosts
            head -n 1 /etc/hosts | grep -x '# mine, above' && grep -x '192.0.2.1 printer' /etc/hosts
            sed -e '1d' -e '/printer$/d' /etc/hosts | sort > /root/now; sort /root/hosts | diff - /root/now
            ls /var/lib/cairn/replaced/etc+hosts.* | tail -n 1 | xargs cmp /root/hosts.changed
            systemctl is-active chrony"""
                .lines()
                .map(line -> line + " || exit 1\n")
                .reduce("", String::concat))
        .exits(0);
    preflight.program.cairn("plan", "--lab").exits(0);
  }

  @Test
  @Order(LAST)
  void nodeWithoutPower() {
    preflight.program.cairn("lab", "power", "off", "right").exits(0);
    // DRBD notices a silent peer only after its ping's time, and that is no doing of Cairn's
    preflight
        .on(
            "left",
            """
            tries=0
            until grep -q ' cs:WFConnection ' /proc/drbd; do
              tries=$((tries + 1)); [ $tries -lt 120 ] || { cat /proc/drbd; exit 1; }
              sleep 1
            done""")
        .exits(0);
    // what Btrfs still has to commit, and DRBD to note of it some seconds later, is none either
    preflight.during(
        "left",
        """
        fsfreeze --freeze /srv/store
        disk=/dev/disk/by-id/virtio-store seen= same=0 tries=0
        until [ $same -ge 8 ]; do
          tries=$((tries + 1)); [ $tries -lt 120 ] || { echo 'its end changes all the time'; exit 1; }
          blockdev --flushbufs $disk
          now=$(tail -c 1M $disk | sha256sum)
          if [ "$now" = "$seen" ]; then same=$((same + 1)); else same=0; fi
          seen=$now
          sleep 1
        done""",
        "fsfreeze --unfreeze /srv/store",
        () ->
            preflight.isRefused(
                preflight.program,
                List.of("left"),
                "error NODE-01: Node unreachable right: ssh: connect to host",
                "Cairn never assumes that an unreachable node is idle"));
    assertThat(preflight.program.cairn("status", "--lab").text()).contains("right");
  }
}
