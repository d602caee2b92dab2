package io.cairn.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.cluster.ClusterFile;
import io.cairn.cluster.ParseResult;
import io.cairn.cluster.edit.NameEdit;
import io.cairn.contract.Context;
import io.cairn.contract.snapshot.SnapshotName;
import io.cairn.engine.lvm.sizing.SnapshotCowSize;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.LayerName;
import io.cairn.operate.Snapshots;
import io.cairn.view.plan.PlanText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The keys {@code storage} and {@code address}, on the recorded nodes of a cluster with a volume
 * group.
 */
final class ShortFormTest {
  private static final Path CASE = PlanCasesTest.CASES.resolve("growth/applied");
  private static final LayerName APP = new LayerName("app");
  private static final String SERVICE =
      "type: service, unit: app, storage: { over: data, size: 64M, mount: /srv/app }, address: 10.9.0.30";

  @Test
  void namesTheLayersAfterTheWorkload() throws IOException {
    assertThat(longForm(file(entry(SERVICE))))
        .containsExactly(
            "app-disk: { type: lv, over: data, size: 64M }",
            "app-drbd: { type: drbd, over: app-disk, prefer: left }",
            "app-data: { type: ext4, over: app-drbd, mount: /srv/app }",
            "app-ip: { type: vip, over: app-data, network: office, address: 10.9.0.30 }",
            "# in app, remove storage and address, and set over: [app-data, app-ip]");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        SERVICE,
        SERVICE + ", over: [home]",
        "type: service, unit: app, over: [home], address: 10.9.0.30/24",
        "type: service, unit: app, nodes: [left, right], address: 10.9.0.30",
        "type: lxc, image: debian/13, storage: { over: pool, size: 1 GiB, filesystem: btrfs, options: ['compress=zstd:3'] }",
        "type: kvm, image: debian/13, storage: { over: data, size: 64M, nodes: [right, left], on: /dev/disk/by-id/virtio-store }",
        "type: xen, image: debian/13, storage: { over: { left: /dev/disk/by-id/a, right: /dev/disk/by-id/b }, prefer: right }",
        "type: nfs, clients: [10.9.0.0/24], storage: { over: data, size: 64M, network: office }, address: 10.9.0.30",
        "type: smb, users: [anna], storage: { over: /dev/disk/by-id/a }, address: 10.9.0.30",
        "type: iscsi, initiators: ['iqn.2026-01.com.example:a'], over: [lun], address: 10.9.0.30"
      })
  void theLongFormIsTheSameCluster(String keys) throws IOException {
    String text = file(entry(keys));
    List<String> lines = longForm(text);
    String over = lines.getLast().replaceFirst("[^:]*?(?:(,) and set( over: .*))?$", "$1$2");
    String rest = keys.replaceAll(", (storage: \\{.*}|address: [^,]*|over: \\[.*?])", "");
    Cluster written =
        parse(file(String.join("\n", lines).indent(2) + entry(rest + over))).cluster();

    assertThat(written).isEqualTo(parse(text).cluster());
    assertThat(written.bottomUp()).isEqualTo(parse(text).cluster().bottomUp());
  }

  @Test
  void aRenamedPoolIsRenamedInTheStorage() throws IOException {
    String keys = "type: lxc, image: debian/13, storage: { over: pool, size: 64M }";

    assertThat(
            NameEdit.edit(file(entry(keys)), new LayerName("pool"), new LayerName("fast"))
                .orElseThrow())
        .contains(keys.replace("pool", "fast"));
  }

  @Test
  void aSnapshotOfAWorkloadIsOneOfItsResource() throws IOException {
    Context context =
        AlteredCase.withLayer(
            PlanCasesTest.context(CASE), CASE, "app: { type: service, unit: app, over: home }");

    assertThat(snapshot(context, APP))
        .contains("lvcreate")
        .isEqualTo(snapshot(context, new LayerName("r0")));
  }

  private static String snapshot(Context context, LayerName layer) {
    Snapshots.Answer answer =
        new Snapshots(context)
            .create(
                context.cluster().layer(layer),
                new SnapshotName("good"),
                new SnapshotCowSize.Whole());
    return PlanText.withCommands(
        ((Snapshots.Answer.Possible) answer).plan(), context.cluster(), PlanCasesTest.SCREEN);
  }

  private static String entry(String keys) {
    return "  app: { " + keys + " }\n";
  }

  private static String file(String entries) throws IOException {
    String layers =
        """
        layers:
          pool: { type: thinpool, over: data, size: 200M }
          r2:   { type: drbd, over: /dev/disk/by-id/virtio-luns }
          luns: { type: vg, over: r2 }
          lun:  { type: lv, over: luns, size: 64M }
        """;
    return Files.readString(CASE.resolve("cluster.yaml")).replace("layers:\n", layers + entries);
  }

  private static List<String> longForm(String text) {
    return parse(text).values().longForm(APP).orElseThrow().lines();
  }

  private static ClusterFile parse(String text) {
    return switch (ClusterFile.parse("cluster.yaml", text)) {
      case ParseResult.Parsed(var file) -> file;
      case ParseResult.Rejected(var problems) -> throw new AssertionError(problems.toString());
    };
  }
}
