package io.cairn.engine.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.FakePrograms;
import io.cairn.contract.Stack;
import io.cairn.graph.Drbd;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The decisions of migrate.sh at moments that are too short to be hit in the lab. */
final class MigrationScriptTest {
  private static final String ALONE = "cs:WFConnection ro:%s/Unknown ds:UpToDate/DUnknown C r-----";

  private final Path root;
  private final FakePrograms node;
  private String layers =
      """
      r0: { type: drbd, over: /dev/disk/by-id/virtio-store1, nodes: [n1, n2] }
      web: { type: kvm, over: r0, image: debian/13, network: lan }
      """;

  MigrationScriptTest(@TempDir Path root) throws IOException {
    this.root = root;
    node = new FakePrograms(root);
    node.write("proc/uptime", "0.00 0.00\n");
    node.write("run/key.pem", "");
    node.write("mark", "");
    node.with("sleep", "read -r up _ < proc/uptime; echo $((${up%.*} + 20)).00 > proc/uptime");
    node.with("socat", ":").with("systemctl", ":").with("drbdsetup", ":");
    node.with(
        "drbdadm",
        """
        case $1$2 in
          sh-dev*) echo /dev/drbd0 ;;
          *=yes) sed -i s,/Secondary,/Primary, proc/drbd ;;
          disconnect*) sed -i s,WFConnection,StandAlone, proc/drbd ;;
          connect*) sed -i s,StandAlone,WFConnection, proc/drbd ;;
        esac""");
    node.with("role", "sed -i s,ro:Primary,ro:Secondary, proc/drbd");
  }

  @Test
  void theSourceResumesTheVmOnlyAfterItCannotBePromotedAgain() throws IOException {
    vm("running", ":");
    drbd("cs:Connected ro:Primary/Secondary ds:UpToDate/UpToDate C r-----");

    assertThat(run("send")).isEmpty();
    assertThat(changes())
        .containsExactly(
            "two-primaries=yes", "migrate", "role secondary", "two-primaries=no", "resume");
  }

  @ParameterizedTest
  @ValueSource(strings = {"virsh", "role"})
  void theSourceNeverResumesTheVmAfterTheLinkIsLost(String during) throws IOException {
    String loss = "echo ' 0: %s' > proc/drbd";
    vm("running", during.equals("virsh") ? loss.formatted(ALONE.formatted("Primary")) : ":");
    node.with("role", loss.formatted(ALONE.formatted("Secondary")));
    drbd("cs:Connected ro:Primary/Secondary ds:UpToDate/UpToDate C r-----");

    assertThat(run("send")).contains("not in sync").endsWith("exit 1");
    assertThat(changes()).contains("migrate").doesNotContain("resume");
  }

  @Test
  void theSourceRemovesItsMappingsBeforeItIsDemoted() throws IOException {
    volumes("linear 147:0 2048");
    vm("running", ":");
    drbd("cs:Connected ro:Primary/Secondary ds:UpToDate/UpToDate C r-----");

    assertThat(run("tables")).isEmpty();
    assertThat(run("send")).isEmpty();
    assertThat(changes())
        .containsExactly(
            "two-primaries=yes",
            "migrate",
            "dmsetup remove",
            "role secondary",
            "two-primaries=no",
            "resume");
  }

  @ParameterizedTest
  @ValueSource(strings = {"snapshot-origin 252:9", "linear 147:0 2048,8 8 linear 8:16 2048"})
  void onlyLinearVolumesOnTheResourceAreMappedOnTwoNodes(String segments) throws IOException {
    volumes(segments);

    assertThat(run("tables")).contains("is not a linear volume").endsWith("exit 1");
  }

  @Test
  void theVmIsNotResumedWithATableThatIsOutOfDate() throws IOException {
    volumes("linear 147:0 2048");
    vm("running", ":");
    drbd("cs:Connected ro:Primary/Secondary ds:UpToDate/UpToDate C r-----");
    assertThat(run("tables")).isEmpty();
    volumes("linear 147:0 4096");

    assertThat(run("send")).contains("was changed meanwhile").endsWith("exit 1");
    assertThat(changes()).doesNotContain("role secondary", "resume");
  }

  @Test
  void aTargetWithoutAnyMappingIsDemoted() throws IOException {
    volumes("linear 147:0 2048");
    node.with("dmsetup", "[ $1 = info ] && echo No devices found");
    vm("paused (user)", ":");
    drbd(ALONE.formatted("Primary"));
    node.write("run/incoming", "");

    assertThat(run("end-receive")).isEmpty();
    assertThat(changes()).containsExactly("destroy", "role secondary", "--discard-my-data");
  }

  @Test
  void aSourceThatIsStillPrimaryRestartsAVmThatHasLeft() throws IOException {
    vm("shut off (migrated)", ":");
    drbd(ALONE.formatted("Primary"));

    assertThat(run("end-send")).isEmpty();
    assertThat(changes()).containsExactly("systemctl restart");
    assertThat(root.resolve("mark")).exists();
  }

  @Test
  void aTargetThatNeverRanTheVmDiscardsItsReplica() throws IOException {
    vm("paused (user)", ":");
    drbd(ALONE.formatted("Primary"));
    node.write("run/incoming", "");

    assertThat(run("end-receive")).isEmpty();
    assertThat(changes()).containsExactly("destroy", "role secondary", "--discard-my-data");
    assertThat(root.resolve("mark")).doesNotExist();
  }

  @Test
  void aTargetThatRunsTheVmKeepsItsReplicaWithoutTheSource() throws IOException {
    vm("running (unpaused)", ":");
    drbd(ALONE.formatted("Primary").replace("WFConnection", "StandAlone"));
    node.write("run/incoming", "");

    assertThat(run("end-receive")).isEmpty();
    assertThat(changes()).containsExactly("systemctl start");
    assertThat(root.resolve("mark")).exists();
    assertThat(root.resolve("run")).isEmptyDirectory();
  }

  @Test
  void aTargetThatCannotBeDemotedLeavesTheCommandsForTheOperator() throws IOException {
    vm("paused (user)", ":");
    drbd(ALONE.formatted("Primary"));
    node.write("run/incoming", "");
    node.with("role", "exit 1").with("systemd-run", ":").with("timeout", "shift; exec \"$@\"");

    assertThat(run("end-receive")).endsWith("exit 1");
    assertThat(root.resolve("run/unresolved"))
        .content()
        .contains("virsh destroy web; drbdadm secondary r0");
    assertThat(root.resolve("run/incoming")).exists();
    assertThat(node.calls())
        .contains("timeout 60 virsh --quiet --connect qemu:///system destroy -- web");
    assertThat(changes()).doesNotContain("--discard-my-data");
    assertThat(node.calls()).anyMatch(call -> call.matches("systemd-run .* await-demotion"));
  }

  @Test
  void theOperatorsDemotionEndsTheMigration() throws IOException {
    drbd(ALONE.formatted("Primary"));
    node.write("run/incoming", "");
    node.with("sleep", "[ -e run/incoming ] && sed -i s,ro:Primary,ro:Secondary, proc/drbd");

    assertThat(run("await-demotion")).isEmpty();
    assertThat(node.calls()).containsOnlyOnce("sleep 1");
    assertThat(root.resolve("run/incoming")).doesNotExist();
  }

  @Test
  void theTargetReplacesItsMarkerByARename() throws IOException {
    drbd("cs:Connected ro:Secondary/Primary ds:UpToDate/UpToDate C r-----");
    Path previous = Files.createLink(root.resolve("former"), root.resolve("mark"));
    node.with("drbdsetup", "echo allow-two-primaries").with("flock", "exit 1").with("ss", ":");
    node.with("role", "sed -i s,Connected,WFConnection, proc/drbd")
        .with("sync", ":")
        .with("mkdir", ":");

    assertThat(run("receive")).contains("not in sync");
    assertThat(root.resolve("mark")).content().startsWith("since ");
    assertThat(previous).isEmptyFile();
  }

  @Test
  void aFailureOfDrbdadmDoesNotShowTheSharedSecret() throws IOException {
    vm("running", ":");
    drbd("cs:Connected ro:Primary/Secondary ds:UpToDate/UpToDate C r-----");
    node.with(
        "drbdadm", "[ $1 = sh-dev ] || { echo --shared-secret=hidden; exit 20; }; echo /dev/drbd0");

    assertThat(run("send")).contains("--shared-secret=***").doesNotContain("hidden");
  }

  private void volumes(String segments) throws IOException {
    layers =
        """
        web: { type: kvm, image: debian/13, storage: { over: /dev/disk/by-id/virtio-store1, disks: { system: 1G } } }
        """;
    node.with(
        "dmsetup",
        "case $1 in info) echo web--vg-web--system ;; table) echo $4,LVM-x,7,rw,0 8 %s ;; esac"
            .formatted(segments));
  }

  private void drbd(String state) throws IOException {
    node.write("proc/drbd", " 0: " + state + "\n");
  }

  private void vm(String state, String duringMigration) throws IOException {
    node.write("state", state + "\n");
    node.with(
        "virsh",
        "case $4 in domstate) cat state ;; destroy) echo 'shut off' > state ;; migrate) %s ;; esac"
            .formatted(duringMigration));
  }

  private String run(String verb) {
    Stack stack = Stack.of(layers);
    Drbd resource = stack.context().cluster().mobility(stack.layer("web")).resource().orElseThrow();
    String script =
        new LiveMigration(
                (VirtualMachine) stack.layer("web"),
                resource,
                new NodeName("n1"),
                new NodeName("n2"),
                IpAddress.parse("10.0.254.2").orElseThrow(),
                stack.context())
            .script()
            .text()
            .replace("/run/cairn/migration/" + resource.name(), "run")
            .replace("/run/udev/", "udev/")
            .replace("/var/lib/cairn/holder/" + resource.name(), "mark")
            .replaceFirst("(?m)^role\\(\\).*\n", "");
    return node.run("cd %s; set -- %s\n%s".formatted(root, verb, script));
  }

  /** The calls that change the VM, the roles or the data. */
  private List<String> changes() throws IOException {
    String change =
        ".*?(two-primaries=\\w+|migrate|resume|destroy|role \\w+|dmsetup remove|--discard-my-data|systemctl \\w+).*";
    return node.calls().stream()
        .filter(call -> call.matches(change))
        .map(call -> call.replaceFirst(change, "$1"))
        .toList();
  }
}
