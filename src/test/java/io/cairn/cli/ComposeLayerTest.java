package io.cairn.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.cluster.grammar.LocalFiles;
import io.cairn.contract.Stack;
import io.cairn.contract.snapshot.SnapshotName;
import io.cairn.drill.Drill;
import io.cairn.drill.Failure;
import io.cairn.engine.lxc.SubvolumeSnapshots;
import io.cairn.graph.Drbd;
import io.cairn.graph.name.NodeName;
import io.cairn.operate.LayerControl;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compose applications in the commands that know services. */
class ComposeLayerTest {
  private static final String COMPOSE =
      "services: { web: { image: wiki, ports: ['80:80', '127.0.0.1:81:81'] } }";
  private static final String LAYERS =
      """
      r0: { type: drbd, over: /dev/disk/by-id/virtio-data }
      data: { type: btrfs, over: r0, mount: /srv/data }
      db: { type: service, unit: db, over: data, address: 10.1.0.30 }
      wiki: { type: compose, file: compose.yaml, over: [data, db], address: 10.1.0.31, ready: 80 }
      """;

  @Test
  void checksExplainsAndDraws(@TempDir Path folder) throws IOException {
    Desk desk = new Desk(folder);
    Files.writeString(folder.resolve("compose.yaml"), COMPOSE);
    Files.writeString(
        desk.file(),
        """
        cluster: shop
        nodes: { n1: { ssh: root@10.1.0.5 }, n2: { ssh: root@10.1.0.6 } }
        networks: { lan: { subnet: 10.1.0.0/24, interface: eth0 } }
        firewall: [1-1000 from 10.1.0.0/24]
        layers:
          vg: { type: vg, over: /dev/disk/by-id/virtio-data }
          wiki: { type: compose, file: compose.yaml, storage: { over: vg, size: 10G }, address: 10.1.0.31 }
          proxy: { type: service, unit: nginx, over: wiki }
        """);
    assertThat(desk.cairn("check").exit()).isZero();
    assertThat(desk.cairn("check").out()).contains("FW-", "80");
    assertThat(desk.cairn("explain", "wiki").out().replaceAll("\\s+", " "))
        .contains("mount: /srv/wiki", "keeps the data below");
    assertThat(desk.cairn("diagram").out()).contains("wiki", "compose");
  }

  @Test
  void aDrillReachesItOnItsOwnAddress() {
    Drill drill = drill(LAYERS);
    assertThat(drill.serviceClients())
        .extracting(client -> client.service() + " " + client.address())
        .containsExactly("wiki 10.1.0.31");
    assertThat(Stack.text(drill.steps())).contains("cairn-compose-wiki.service");
  }

  @Test
  void aLoopbackPortHasNoClient() {
    assertThat(drill(LAYERS.replace("ready: 80", "ready: 81")).serviceClients()).isEmpty();
  }

  @Test
  void onASingleNodeItsAddressStartsFirst() {
    Stack stack = single();
    assertThat(stack.context().cluster().lowerLayers(stack.layer("wiki")))
        .containsExactly(stack.layer("data"), stack.layer("wiki-ip"));
  }

  @Test
  void canBeStopped() {
    assertThat(LayerControl.supports(single().layer("wiki"))).isTrue();
  }

  @Test
  void btrfsIsNotRestoredBelowIt() {
    Stack stack = single();
    assertThat(
            new SubvolumeSnapshots(stack.context())
                .restore(stack.layer("data"), new SnapshotName("good"))
                .toString())
        .contains("wiki stores its data there");
  }

  private static Stack single() {
    return stack(
        """
        data: { type: btrfs, over: /dev/disk/by-id/virtio-data, nodes: [n1], mount: /srv/data }
        wiki: { type: compose, file: compose.yaml, over: data, address: 10.1.0.31 }
        """);
  }

  private static Drill drill(String layers) {
    Stack stack = stack(layers);
    return new Drill(
        stack.context().cluster(),
        Failure.FREEZE,
        new NodeName("n1"),
        List.of((Drbd) stack.layer("r0")));
  }

  private static Stack stack(String layers) {
    return Stack.of(
        layers,
        path ->
            path.equals("compose.yaml")
                ? new LocalFiles.Bytes(StandardCharsets.UTF_8.encode(COMPOSE))
                : LocalFiles.NONE.read(path));
  }
}
