package io.cairn.cli;

import io.cairn.app.session.AllEngines;
import io.cairn.cluster.ClusterFile;
import io.cairn.cluster.ParseResult;
import io.cairn.contract.Engine;
import io.cairn.diagnostic.Finding;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Locale;

/**
 * How long a file with many layers on one node takes to check: {@code ManyLayers LAYERS} prints the
 * least milliseconds of processor time of several rounds.
 */
final class ManyLayers {
  /** So many layers are checked in all, by which small files have enough rounds to be quick. */
  private static final int WORK = 100_000;

  private ManyLayers() {}

  public static void main(String[] arguments) {
    int layers = Integer.parseInt(arguments[0]);
    String text = file(layers);
    long least = Long.MAX_VALUE;
    for (int round = 0; round < Math.max(5, WORK / layers); round++) {
      long before = processor();
      check(text);
      least = Math.min(least, processor() - before);
    }
    System.out.printf(Locale.ROOT, "%.1f%n", least / 1e6);
  }

  private static long processor() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }

  /** Four layers again and again, one of them with a cache. */
  private static String file(int layers) {
    StringBuilder text =
        new StringBuilder(
            """
            cluster: many
            nodes:
              node1: { ssh: root@10.1.0.5 }
            layers:
              hdd: { type: raid1, over: [/dev/disk/by-id/virtio-hdd1, /dev/disk/by-id/virtio-hdd2] }
              ssd: { type: raid1, over: [/dev/disk/by-id/virtio-ssd1, /dev/disk/by-id/virtio-ssd2] }
              data: { type: vg, over: [hdd, ssd] }
              pool: { type: thinpool, over: data, on: hdd, size: 8G }
            """);
    for (int part = 0; part < layers / 4; part++) {
      text.append(
          """
            lv%1$d: { type: lv, over: data, on: hdd, size: 512M, cache: { on: ssd, size: 8M, mode: writethrough } }
            ext%1$d: { type: ext4, over: lv%1$d, mount: /srv/ext%1$d }
            thin%1$d: { type: thin, over: pool, size: 512M }
            xfs%1$d: { type: xfs, over: thin%1$d, mount: /srv/xfs%1$d }
          """
              .formatted(part));
    }
    return text.toString();
  }

  /** What {@code cairn check} does, without what it prints. */
  private static void check(String text) {
    switch (ClusterFile.parse("cluster.yaml", text)) {
      case ParseResult.Parsed(var file) -> {
        for (Engine engine : AllEngines.build().all()) {
          List<Finding> findings = engine.check(file.cluster());
          if (!findings.isEmpty()) {
            throw new IllegalStateException(findings.toString());
          }
        }
      }
      case ParseResult.Rejected(var problems) ->
          throw new IllegalStateException(problems.getFirst().render());
    }
  }
}
