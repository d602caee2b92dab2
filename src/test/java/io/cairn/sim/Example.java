package io.cairn.sim;

import io.cairn.contract.Engine;
import io.cairn.contract.Engines;
import io.cairn.engine.drbd.DrbdEngine;
import io.cairn.engine.filesystem.FileSystemEngine;
import io.cairn.engine.firewall.FirewallEngine;
import io.cairn.engine.lvm.LvmEngine;
import io.cairn.engine.network.NetworkEngine;
import io.cairn.engine.node.NodeEngine;
import io.cairn.engine.raid.RaidEngine;
import io.cairn.graph.Cluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** Clusters of the examples up to their file systems: containers are not imitated. */
final class Example {
  static final String WRITETHROUGH = ", cache: { on: ssd, size: 64M, mode: writethrough }";
  static final String WRITEBACK = ", cache: { on: ssd, size: 64M, mode: writeback }";
  static final String SMALLER = ", cache: { on: ssd, size: 48M, mode: writeback }";

  /** A pair with a volume group over it. */
  private static final String PAIR =
      """
      cluster: third
      nodes:
        near1: { ssh: root@10.30.0.5, address: 10.30.254.5 }
        near2: { ssh: root@10.30.0.6, address: 10.30.254.6 }
        far:   { ssh: root@10.30.0.7, address: 10.30.254.7 }
      networks:
        replication: { subnet: 10.30.254.0/24, interface: eth1 }
        lan:         { subnet: 10.30.0.0/24, interface: eth0 }
      failover: manual
      layers:
        r0:   { type: drbd, over: /dev/disk/by-id/virtio-store, nodes: [near1, near2], prefer: near1 }
        vg:   { type: vg, over: r0 }
        lv:   { type: lv, over: vg, size: 60M }
        data: { type: ext4, over: lv, mount: /srv/data }
      """;

  /** A third node is to have a copy as well. */
  private static final String TRIO =
      PAIR.replace(
          "  vg:   { type: vg, over: r0 }",
          "  r3:   { type: drbd, over: { near1: r0, near2: r0, far: /dev/disk/by-id/virtio-store }, prefer: near1, address: 10.30.254.4 }\n"
              + "  vg:   { type: vg, over: r3 }");

  private Example() {}

  /** That of examples/erp.yaml. */
  static Scenario world(long seed) {
    return new Scenario(seed, cluster(), new Engines(engines()));
  }

  /** That of examples/storage.yaml: arrays, a cached volume, a thin pool. */
  static Scenario storage(long seed) {
    return new Scenario(seed, Scenario.cluster(text("storage")), new Engines(engines()));
  }

  /** Of two nodes and a third one far away, as in the cases of the same name. */
  static Scenario trio(long seed) {
    return new Scenario(
        seed,
        Scenario.cluster(read(Path.of("src/test/resources/cases/plan/trio/fresh/cluster.yaml"))),
        new Engines(engines()));
  }

  /** A pair with a group over it that was applied, out of use, and a file with a larger volume. */
  static Scenario growthOutOfSight(long seed) {
    Scenario scenario = pair(seed);
    scenario.byHand("near1", "umount /srv/data && vgchange --activate n vg && drbdadm down r0");
    scenario.declare(PAIR.replace("size: 60M", "size: 100M"), "the volume is to be larger");
    return scenario;
  }

  /** A pair with a group over it that was applied, and a file with a resource between the two. */
  static Scenario groupToLift(long seed) {
    Scenario scenario = pair(seed);
    scenario.declare(TRIO, "a resource comes below the group");
    return scenario;
  }

  private static Scenario pair(long seed) {
    Scenario scenario = new Scenario(seed, Scenario.cluster(PAIR), new Engines(engines()));
    scenario.apply();
    return scenario;
  }

  /** The same file with another cache, or none. */
  static Cluster storageWith(String cache) {
    return Scenario.cluster(text("storage").replace(WRITETHROUGH, cache));
  }

  static List<Engine> engines() {
    return NodeEngine.before(
        List.of(
            new NetworkEngine(),
            new FirewallEngine(),
            new RaidEngine(),
            new LvmEngine(),
            new DrbdEngine(),
            new FileSystemEngine()));
  }

  static Cluster cluster() {
    return Scenario.cluster(text());
  }

  static String text() {
    return text("erp");
  }

  private static String text(String name) {
    return read(Path.of("examples/" + name + ".yaml"))
        .lines()
        .filter(line -> !line.contains("type: lxc"))
        .collect(Collectors.joining("\n", "", "\n"));
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
