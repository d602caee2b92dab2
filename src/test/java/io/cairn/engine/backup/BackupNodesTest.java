package io.cairn.engine.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Context;
import io.cairn.contract.Stack;
import io.cairn.contract.StoredBackup;
import io.cairn.contract.fact.Distribution;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import io.cairn.engine.filesystem.FileSystemEngine;
import io.cairn.engine.lvm.LvmEngine;
import io.cairn.engine.machine.VmEngine;
import io.cairn.engine.node.NodeNeeds;
import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.operate.InPlaceRestore;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Volumes in a group that each of two nodes has for itself, on a disk of 1 GiB. */
class BackupNodesTest {
  private static final String ONE = "raw: { type: lv, over: vg, size: 16M, nodes: [n1] }";
  private static final String BOTH = "raw: { type: lv, over: vg, size: 16M }";

  @Test
  void aVolumeIsBackedUpOnlyOnItsNodes() {
    Stack stack = stack(ONE);
    assertThat(nodes(BackupOperations.run(List.of(stack.layer("raw")), stack.context())))
        .containsExactly("n1");
  }

  @Test
  void aManualBackupOrRestoreTestIsStoppedWithItsLayer() {
    Stack stack =
        stack(ONE + "\n  data: { type: ext4, over: raw, mount: /srv/my-data }")
            .with(new FileSystemEngine());
    List<Layer> data = List.of(stack.layer("data"));
    assertThat(
            List.of(
                BackupOperations.run(data, stack.context()).getFirst(),
                BackupOperations.verify(data, stack.context()).getFirst()))
        .allSatisfy(
            step ->
                assertThat(step.commands().getFirst().toShell())
                    .startsWith("systemd-run ")
                    .contains(
                        "--scope",
                        "PartOf=srv-my\\\\x2ddata.mount",
                        "After=srv-my\\\\x2ddata.mount"));
  }

  @Test
  void aVolumeIsRestoredOnlyOnItsNodes() {
    assertThat(restoredOn(ONE, "latest")).containsExactly("n1");
  }

  @Test
  void eachNodeGetsItsOwnLatestBackup() {
    assertThat(restoredOn(BOTH, "latest")).containsExactly("n1", "n2");
  }

  @Test
  void theBackupOfOneNodeIsNotWrittenOverTheVolumeOfAnother() {
    assertThat(restoredOn(BOTH, "22222222abcd")).containsExactly("n2");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "size: 100%                | size: 16M, backup: false | 2",
        "size: 100%, backup: false | size: 16M, backup: false | 0",
        "size: 800M                | size: 16M                | 0",
        "size: 448M                | size: 448M               | 2",
        "size: 448M                | size: 448M, nodes: [n1]  | 1",
        "size: 448M                | size: 448M, backup: false | 0"
      })
  void aGroupNeedsSpaceForAllSnapshotsAtOnce(String first, String second, int warnings) {
    Context context =
        stack(
                "a: { type: lv, over: vg, %s }\n  b: { type: lv, over: vg, %s }"
                    .formatted(first, second))
            .context();
    assertThat(new BackupEngine().check(context))
        .map(Finding::code)
        .hasSize(warnings)
        .allMatch("BACKUP-09"::equals);
  }

  @Test
  void aRunningBackupIsNotCountedAgainstItself() {
    Stack stack = stack("a: { type: lv, over: vg, size: 100% }");
    stack.node("n1").reply(BackupFacts.NAME, "snapshot yes");
    assertThat(new BackupEngine().check(stack.context()))
        .map(Finding::place)
        .containsExactly("n2: vg");
  }

  @Test
  void aNewNodeGetsTheLoginOfTheRestServerAndNeverTheKeyOfAPreviousBucket() {
    Stack stack = stack(BOTH, "to: rest:https://host/r");
    stack.node("n1").reply(BackupFacts.NAME, "login yes\nbucket yes");
    assertThat(new BackupEngine().plan(stack.context()))
        .map(Step::id)
        .filteredOn(id -> id.matches(".*carry-(login|bucket).*"))
        .singleElement()
        .asString()
        .endsWith("carry-login@n2");
  }

  @Test
  void theNodesAreGivenThePinnedKey() {
    String key = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIOMqqnkVzrm0SdG6UOoqKLsabgH5C9okWi0dh2l9GKJm";
    Stack stack = stack(ONE, "to: sftp:me@host:/r, host-key: " + key);
    assertThat(new BackupEngine().plan(stack.context()))
        .flatMap(Step::commands)
        .flatMap(
            command ->
                command instanceof Command.Put(var file) ? file.text().lines().toList() : List.of())
        .containsSubsequence("* " + key, "pinned=yes");
  }

  private static Stack withVm(String system, String data, String vm) {
    return stack(
            """
            system: { type: lv, over: vg, size: 16M, nodes: [n1]%s }
              data: { type: lv, over: vg, size: 16M, nodes: [n1]%s }
              web: { type: kvm, over: [system, data], image: debian/13%s }"""
                .formatted(system, data, vm))
        .with(new VmEngine());
  }

  @ParameterizedTest
  @CsvSource({
    "true, true, true, data web",
    "true, false, true, web",
    "false, true, true, data",
    "true, true, false, ''"
  })
  void eachDiskOfAVmIsBackedUpUnlessItOrTheVmIsExcluded(
      boolean system, boolean data, boolean vm, String saved) {
    Cluster cluster =
        withVm(", backup: " + system, ", backup: " + data, ", backup: " + vm).context().cluster();
    assertThat(
            BackupOperations.all(cluster, cluster.backup().orElseThrow()).stream()
                .map(layer -> layer.name().text())
                .collect(Collectors.joining(" ")))
        .isEqualTo(saved);
  }

  @Test
  void theVmIsQuiescedForTheSnapshotOfAFurtherDisk() {
    Context context = withVm("", "", "").context();
    assertThat(
            new BackupOverrides(context, context.cluster().backup().orElseThrow())
                .of(new NodeName("n1")))
        .contains("    data)\n      hold='sh /usr/local/lib/cairn/machine.sh hold web'\n");
  }

  @ParameterizedTest
  @CsvSource({
    "web, latest, web/stop@n1 web/write-back@n1 data/write-back@n1 web/start@n1",
    "web, 22222222, web/stop@n1 web/write-back@n1 web/start@n1",
    "data, latest, web/stop@n1 data/write-back@n1 web/start@n1"
  })
  void theVmIsOffWhileItsDisksAreRestored(String layer, String id, String steps) {
    Stack stack = withVm("", "", "");
    var feasibility =
        (InPlaceRestore.Feasibility.Possible)
            InPlaceRestore.of(stack.layer(layer), id, stack.context(), List::of);
    assertThat(Stack.ids(feasibility.change().steps())).containsExactly(steps.split(" "));
  }

  @Test
  void theSwapIsRefusedIfTheClusterHasChangedDuringTheDownload() {
    var approved = (InPlaceRestore.Feasibility.Possible) restore(stack(ONE));

    assertThat(approved.obstacle(restore(stack(ONE)))).isEmpty();
    assertThat(approved.obstacle(restore(stack(ONE.replace("n1", "n2")))).orElseThrow())
        .contains("has moved");
    assertThat(approved.obstacle(new InPlaceRestore.Feasibility.Refused("A client is connected.")))
        .hasValue("A client is connected.");
  }

  private static InPlaceRestore.Feasibility restore(Stack stack) {
    return InPlaceRestore.of(stack.layer("raw"), "latest", stack.context(), List::of);
  }

  @ParameterizedTest
  @CsvSource({"secret, true", "vg, false"})
  void onlyTheCopyOfAVmOverLuksIsEncrypted(String group, boolean isEncrypted) {
    Context context =
        stack(
                """
                crypt: { type: luks, over: /dev/vdc }
                  secret: { type: vg, over: crypt }
                  system: { type: lv, over: %s, size: 16M, nodes: [n1] }
                  web: { type: kvm, over: system, image: debian/13 }"""
                    .formatted(group))
            .with(new VmEngine())
            .context();
    Cluster cluster = context.cluster();
    NodeName node = new NodeName("n1");
    String settings = new BackupOverrides(context, cluster.backup().orElseThrow()).of(node);
    assertThat(settings.contains("encrypted=yes")).as(settings).isEqualTo(isEncrypted);
    assertThat(
            new NodeNeeds(List.of())
                .packages(cluster, node, new Distribution.Debian("13"))
                .contains("e2fsprogs"))
        .isEqualTo(isEncrypted);
  }

  private static List<String> restoredOn(String layer, String id) {
    Stack stack = stack(layer);
    StoredBackup ofSecond =
        new StoredBackup(new LayerName("raw"), "22222222", Instant.EPOCH, Optional.of("n2"), true);
    var feasibility =
        (InPlaceRestore.Feasibility.Possible)
            InPlaceRestore.of(stack.layer("raw"), id, stack.context(), () -> List.of(ofSecond));
    return nodes(feasibility.whole().steps());
  }

  private static List<String> nodes(List<Step> steps) {
    return steps.stream().map(step -> step.node().text()).distinct().sorted().toList();
  }

  private static Stack stack(String layers) {
    return stack(layers, "to: /mnt/backup");
  }

  private static Stack stack(String layers, String backup) {
    Stack stack =
        Stack.file(
                """
                cluster: c
                nodes: { n1: { ssh: root@10.1.0.5 }, n2: { ssh: root@10.1.0.6 } }
                layers:
                  vg: { type: vg, over: /dev/vdb }
                  %s
                backup: { %s }
                """
                    .formatted(layers, backup))
            .with(new LvmEngine());
    String script = ((ManagedFile.Content.Whole) BackupScript.file().content()).text();
    for (String node : List.of("n1", "n2")) {
      stack.node(node).disk("/dev/vdb", "1G").file(BackupScript.PATH, script);
    }
    return stack;
  }
}
