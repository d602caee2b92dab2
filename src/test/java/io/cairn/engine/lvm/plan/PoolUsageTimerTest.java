package io.cairn.engine.lvm.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.Golden;
import io.cairn.contract.Stack;
import io.cairn.contract.step.ManagedFile;
import io.cairn.engine.lvm.Nodes;
import io.cairn.engine.lvm.state.LvmPaths;
import io.cairn.graph.ThinPool;
import io.cairn.graph.name.NodeName;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a node writes down of its pools, as the shell does it, with LVM played. */
class PoolUsageTimerTest {
  private static final long NOW = 1_800_000_000;

  @TempDir
  @SuppressWarnings("NullAway.Init")
  Path folder;

  private static PoolUsageTimer watch() {
    Stack stack = Stack.of(Nodes.APPLIED);
    return new PoolUsageTimer(new NodeName("n1"), stack.context().cluster());
  }

  @Test
  void hasTheFilesThatAReviewerHasSeen() {
    Golden.check(
        "lvm/fill-watch.txt",
        watch().files().stream()
            .map(file -> file.path() + "\n" + file.text().indent(2))
            .collect(Collectors.joining()));
  }

  @Test
  void isNotSetUpWhereThereIsNoPool() {
    Stack stack = Stack.of("vg: { type: vg, over: /dev/disk/by-id/virtio-a }");
    assertThat(new PoolUsageTimer(new NodeName("n1"), stack.context().cluster()).probes())
        .isEmpty();
  }

  private String written(String before, String volumes) throws Exception {
    Files.writeString(folder.resolve("pools.fill"), before);
    Ran ran = run(volumes);
    assertThat(ran).isEqualTo(new Ran(volumes.isEmpty() ? 1 : 0, ""));
    return Files.readString(folder.resolve("pools.fill"));
  }

  private record Ran(int exit, String said) {}

  private Ran run(String volumes) throws Exception {
    Path bin = Files.createDirectories(folder.resolve("bin"));
    Files.writeString(folder.resolve("volumes"), volumes);
    tool(bin, "date", "echo " + NOW);
    tool(
        bin,
        "lvs",
        "cat " + folder + "/volumes; exit $(cat " + folder + "/volumes | wc -l | grep -c '^0')");
    tool(bin, "pvs", "cat " + folder + "/places 2> /dev/null || true");
    ManagedFile script = watch().files().getFirst();
    Path file =
        Files.writeString(
            folder.resolve("pools.sh"),
            script
                .text()
                .replace(PoolUsageTimer.LOG, folder.resolve("pools.fill").toString())
                .replace(LvmPaths.PROFILES, folder.toString()));
    ProcessBuilder shell = new ProcessBuilder("sh", file.toString(), "cairn:test");
    shell.environment().merge("PATH", bin + ":", (path, first) -> first + path);
    Process process = shell.redirectErrorStream(true).start();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Ran(process.waitFor(), said);
  }

  private static void tool(Path bin, String name, String script) throws Exception {
    Path tool = Files.writeString(bin.resolve(name), "#!/bin/sh\n" + script + "\n");
    assertThat(tool.toFile().setExecutable(true)).isTrue();
  }

  @Test
  void writesALineForEachActivePoolOfCairns() throws Exception {
    assertThat(
            written(
                "",
                """
                  VG|pool|8589934592|41.00|4194304|14.20|thin-pool|cairn:test
                  VG|data|8589934592|50.00|||thin|cairn:test
                  VG2|idle|8589934592||4194304||thin-pool|cairn:test
                  VG|theirs|8589934592|41.00|4194304|14.20|thin-pool|cairn:other
                """))
        .isEqualTo("1800000000 VG pool 8589934592 41.00 4194304 14.20\n");
  }

  @Test
  void keepsTwoDays() throws Exception {
    String day = NOW - 86_400 + " VG pool 8589934592 40.00 4194304 14.20\n";
    String old = NOW - 200_000 + " VG pool 8589934592 40.00 4194304 14.20\n";
    String later = NOW + 60 + " VG pool 8589934592 40.00 4194304 14.20\n";
    String cut = NOW - 3_600 + " VG pool 85\n";
    assertThat(written(old + day + cut + later, "  VG|p|1|1.00|1|1.00|thin-pool|cairn:test\n"))
        .isEqualTo(day + "1800000000 VG p 1 1.00 1 1.00\n");
  }

  @Test
  void keepsWhatItHasWhereLvmFails() throws Exception {
    String day = NOW - 86_400 + " VG pool 8589934592 40.00 4194304 14.20\n";
    assertThat(written(day, "")).isEqualTo(day);
  }

  /** A pool of 8 GiB that grows by a fifth at 70 %, with a volume of that size in it. */
  private Ran filled(String data, String metadata, String volume, String free) throws Exception {
    Files.writeString(
        folder.resolve("cairn-pool.profile"),
        LvmConfig.profile((ThinPool) Stack.of(Nodes.APPLIED).layer("pool")).text());
    return run(
        """
          VG|pool|8589934592|%s|8388608|%s|thin-pool|cairn:test||%s|monitored|cairn-pool
          VG|data|%s|50.00|||thin|cairn:test|pool|%s||
        """
            .formatted(data, metadata, free, volume, free));
  }

  @Test
  void failsWhileAPoolFillsAndCannotGrow() throws Exception {
    assertThat(filled("85.00", "14.20", "10737418240", "1073741824"))
        .isEqualTo(
            new Ran(
                1,
                "<2>Thin pool VG/pool: data 85 % full, and it cannot autoextend: it needs 1755"
                    + " MiB, and its volume group has 1024 MiB free. When it is full, writes to all"
                    + " its volumes fail. Delete unneeded data, such as old snapshots, or add"
                    + " space: see 'cairn plan'.\n"));
    assertThat(Files.readString(folder.resolve("pools.fill"))).contains(" VG pool ");
    assertThat(filled("85.00", "14.20", "10737418240", "4294967296")).isEqualTo(new Ran(0, ""));
  }

  /** As LVM 2.03.31 shows one that has grown twice. */
  @Test
  void aPoolThatStaysOnItsDevicesHasNoRoomOnOthers() throws Exception {
    Files.writeString(
        folder.resolve("places"),
        """
          VG|[pool_tdata]|Twl-ao----|/dev/disk/by-id/virtio-hdd|1073741824
          VG|[pool_tmeta]|ewi-ao----|/dev/disk/by-id/virtio-hdd|1073741824
          VG|[pool_tdata]|Twl-ao----|/dev/disk/by-id/virtio-hdd|1073741824
          VG|||/dev/disk/by-id/virtio-ssd|4294967296
        """);
    assertThat(filled("85.00", "14.20", "10737418240", "5368709120").said())
        .contains("it needs 1755 MiB, and its devices have 1024 MiB free.");
    Files.writeString(
        folder.resolve("places"),
        "  VG|[pool_tdata]|Twl-ao----|/dev/disk/by-id/virtio-hdd|4294967296\n");
    assertThat(filled("85.00", "14.20", "10737418240", "4294967296")).isEqualTo(new Ran(0, ""));
  }

  @Test
  void takesAPoolThatItsVolumesCannotFillForWell() throws Exception {
    assertThat(filled("99.00", "14.20", "8589934592", "0")).isEqualTo(new Ran(0, ""));
    assertThat(filled("99.00", "81.00", "8589934592", "0").said())
        .startsWith("<2>Thin pool VG/pool: metadata 81 % full");
  }
}
