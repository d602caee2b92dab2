package io.cairn.engine.drbd.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.Golden;
import io.cairn.cluster.ClusterFile;
import io.cairn.cluster.ParseResult;
import io.cairn.contract.Stack;
import io.cairn.contract.step.ManagedFile;
import io.cairn.engine.drbd.state.MinorPortAllocation;
import io.cairn.engine.drbd.state.ResourceFile;
import io.cairn.engine.drbd.state.ResyncRate;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.policy.Failover;
import io.cairn.graph.storage.DrbdSetting;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is generated, as DRBD's own parser reads it; drbd-utils must be installed. */
class DrbdConfigTest {
  private static final ManagedFile RESOURCE_8 = resource("10.0.254.", DrbdConfig.Grammar.V8);
  private static final ManagedFile RESOURCE_9 = resource("10.0.254.", DrbdConfig.Grammar.V9);

  @TempDir
  @SuppressWarnings("NullAway.Init")
  Path folder;

  private static ManagedFile resource(String prefix, DrbdConfig.Grammar grammar) {
    return resource(prefix, grammar, "");
  }

  private static ManagedFile resource(String prefix, DrbdConfig.Grammar grammar, String more) {
    return resource(prefix, grammar, more, DrbdConfig.Resync.WHOLE);
  }

  private static ManagedFile resource(
      String prefix, DrbdConfig.Grammar grammar, String more, DrbdConfig.Resync resync) {
    String disk = "/dev/disk/by-id/virtio-store1";
    Drbd declared =
        (Drbd)
            Stack.of("r0: { type: drbd, over: " + disk + ", nodes: [n1, n2]" + more + " }")
                .layer("r0");
    return DrbdConfig.resource(
        new DrbdConfig.Resource(
            declared.name(),
            new MinorPortAllocation.Slot(3, 7791),
            declared,
            new ResyncRate(35 * 1024, 3584, "as a test says"),
            resync,
            List.of(peer("n1", prefix + "1"), peer("n2", prefix + "2")),
            Optional.of(
                """
                  handlers {
                    before-resync-target "/bin/sh /usr/local/lib/cairn/resync.sh before thin cairn:c || true";
                    after-resync-target "/bin/sh /usr/local/lib/cairn/resync.sh after thin cairn:c || true";
                  }
                """),
            Failover.MANUAL),
        grammar);
  }

  private static DrbdConfig.Peer peer(String node, String address) {
    return peer(node, address, "/dev/disk/by-id/virtio-store1");
  }

  private static DrbdConfig.Peer peer(String node, String address, String disk) {
    return new DrbdConfig.Peer(
        new NodeName(node), IpAddress.parse(address).orElseThrow(), new DevicePath(disk));
  }

  @Test
  void writesTheFilesThatAReviewerHasSeen() {
    Golden.check("drbd/global_common.conf", DrbdConfig.global().text());
    Golden.check("drbd/r0-8.4.res", RESOURCE_8.text());
    Golden.check("drbd/r0-9.res", RESOURCE_9.text());
  }

  @ParameterizedTest
  @CsvSource({"8.4.11, V8", "9.2.0, V9"})
  void isReadByDrbdadmWithoutLosingAKey(String version, DrbdConfig.Grammar grammar)
      throws Exception {
    String dumped = accepted(version, grammar == DrbdConfig.Grammar.V8 ? RESOURCE_8 : RESOURCE_9);
    Golden.check("drbd/dump-" + version + ".txt", dumped);
  }

  @ParameterizedTest
  @CsvSource({"8.4.11, V8", "9.2.0, V9"})
  void waitsLongerAndSendsLessOverALineToAnotherSite(String version, DrbdConfig.Grammar grammar)
      throws Exception {
    ManagedFile file = resource("10.0.254.", grammar, ", protocol: A, link: { n2: wan }");
    if (grammar == DrbdConfig.Grammar.V8) {
      Golden.check("drbd/r0-wan-8.4.res", file.text());
    }
    assertThat(accepted(version, file))
        .containsPattern("protocol +A;")
        .containsPattern("timeout +100;")
        .containsPattern("connect-int +20;")
        .containsPattern("ping-int +20;")
        .containsPattern("ping-timeout +50;")
        .containsPattern("csums-alg +sha1;")
        .containsPattern("sndbuf-size +10M;");
  }

  @ParameterizedTest
  @CsvSource({"8.4.11, V8", "9.2.0, V9"})
  void copiesOnlyWhatDiffersWhereACopyIsThin(String version, DrbdConfig.Grammar grammar)
      throws Exception {
    ManagedFile whole = resource("10.0.254.", grammar);
    ManagedFile compared = resource("10.0.254.", grammar, "", DrbdConfig.Resync.COMPARED);
    assertThat(accepted(version, whole)).doesNotContain("csums-alg");
    assertThat(accepted(version, compared)).containsPattern("csums-alg +sha1;");
  }

  @ParameterizedTest
  @CsvSource({"8.4.11, V8", "9.2.0, V9"})
  void letsTheOtherCopyFallBehindBeforeTheSendBufferIsFull(
      String version, DrbdConfig.Grammar grammar) throws Exception {
    ManagedFile file =
        resource("10.0.254.", grammar, ", protocol: A, on-congestion: { n2: pull-ahead }");
    assertThat(accepted(version, file))
        .containsPattern("on-congestion +pull-ahead;")
        .containsPattern("sndbuf-size +10M;")
        .containsPattern("congestion-fill +9M;")
        .containsPattern("congestion-extents +1100;");
  }

  @Test
  void writesDeclaredSettingsInPlaceOfItsDefaults() throws Exception {
    ManagedFile file =
        resource(
            "10.0.254.",
            DrbdConfig.Grammar.V8,
            ", link: wan, options: { max-buffers: 016000, al-extents: 6007, sndbuf-size: 0,"
                + " c-fill-target: 1.5 MiB, tcp-cork: off }");

    Golden.check("drbd/r0-tuned-8.4.res", file.text());
    assertThat(accepted("8.4.11", file)).containsPattern("max-buffers +16000;");
  }

  @ParameterizedTest
  @CsvSource({"8.4.11, V8", "9.2.0, V9"})
  void isReadByDrbdadmWithEverySettingAtItsLimits(String version, DrbdConfig.Grammar grammar)
      throws Exception {
    List<ToLongFunction<DrbdSetting>> limits =
        List.of(DrbdSetting::least, DrbdSetting::most, it -> it.isSize() ? 0 : it.least());
    for (ToLongFunction<DrbdSetting> limit : limits) {
      List<String> entries =
          Arrays.stream(DrbdSetting.values())
              .map(it -> it.word() + ": " + it.text(limit.applyAsLong(it)))
              .toList();
      String options = ", link: wan, options: { " + String.join(", ", entries) + " }";

      String dumped = accepted(version, resource("10.0.254.", grammar, options));

      assertThat(dumped.lines().map(line -> line.strip().replaceAll(" +", ": ").replace(";", "")))
          .containsOnlyOnceElementsOf(entries);
    }
  }

  @Test
  void appliesDeclaredSettingsToEveryConnectionAndBothStackedResources() throws Exception {
    Cluster cluster = vps(", options: { sndbuf-size: 2M }");
    Drbd lower = (Drbd) cluster.layer(new LayerName("r0-lower"));

    assertThat(lower.options().settings()).isEqualTo(Map.of(DrbdSetting.SNDBUF_SIZE, 2L << 20));
    assertThat(accepted("9.2.0", mesh(cluster)).lines().filter(line -> line.contains("sndbuf")))
        .singleElement()
        .asString()
        .endsWith(" 2M;");
  }

  @Test
  void connectsEachOfThreeNodesWithEachWhereTheModuleCan() throws Exception {
    ManagedFile file = mesh(vps(""));

    Golden.check("drbd/r0-mesh-9.res", file.text());
    Golden.check("drbd/dump-mesh-9.2.0.txt", accepted("9.2.0", file));
  }

  private static Cluster vps(String more) throws IOException {
    String text =
        Files.readString(Path.of("examples/vps.yaml")).replace("type: drbd", "type: drbd" + more);
    if (!(ClusterFile.parse("vps.yaml", text) instanceof ParseResult.Parsed parsed)) {
      throw new AssertionError("examples/vps.yaml is refused");
    }
    return parsed.file().cluster();
  }

  private static ManagedFile mesh(Cluster cluster) {
    Drbd declared = (Drbd) cluster.layer(new LayerName("r0"));
    return DrbdConfig.resource(
        new DrbdConfig.Resource(
            declared.name(),
            new MinorPortAllocation.Slot(3, 7791),
            declared,
            new ResyncRate(35 * 1024, 3584, "as a test says"),
            DrbdConfig.Resync.COMPARED,
            List.of(
                peer("livenode1", "10.1.1.31"),
                peer("livenode2", "10.1.1.32"),
                peer("livenode3", "10.1.1.33")),
            Optional.empty(),
            Failover.MANUAL),
        DrbdConfig.Grammar.V9);
  }

  @ParameterizedTest
  @CsvSource({"8.4.11, V8", "9.2.0, V9"})
  void isReadByDrbdadmOverAnArray(String version, DrbdConfig.Grammar grammar) throws Exception {
    Stack stack = Stack.of("r0: { type: drbd, over: /dev/disk/by-id/x, nodes: [n1, n2] }");
    String array = "/dev/disk/by-id/md-name-n1:hdd";
    ManagedFile file =
        DrbdConfig.resource(
            new DrbdConfig.Resource(
                new LayerName("r0"),
                new MinorPortAllocation.Slot(3, 7791),
                (Drbd) stack.layer("r0"),
                new ResyncRate(35 * 1024, 3584, "as a test says"),
                DrbdConfig.Resync.WHOLE,
                List.of(peer("n1", "10.0.254.1", array), peer("n2", "10.0.254.2", array)),
                Optional.empty(),
                Failover.MANUAL),
            grammar);
    assertThat(accepted(version, file)).contains(array);
  }

  @ParameterizedTest
  @CsvSource({"8.4.11, V8", "9.2.0, V9"})
  void isReadByDrbdadmWithIpv6(String version, DrbdConfig.Grammar grammar) throws Exception {
    assertThat(accepted(version, resource("fd00::", grammar)))
        .contains("address          ipv6 [fd00:0:0:0:0:0:0:1]:7791;");
  }

  @ParameterizedTest
  @CsvSource({"8.4.11", "9.2.0"})
  void hasCommonSettingsThatDrbdadmAccepts(String version) throws Exception {
    assertThat(accepted(version, DrbdConfig.global()))
        .contains("split-brain")
        .contains("usage-count no;");
  }

  @Test
  void wouldBeRefusedWithAnUnknownKey() throws Exception {
    Reading reading = read("8.4.11", RESOURCE_8.text().replace("ping-int", "pings"));
    assertThat(reading.exit()).isEqualTo(10);
    assertThat(reading.err()).contains("but got 'pings'");
  }

  @Test
  void takesThePackagesOwnCommonSettingsForPristine() throws Exception {
    String shipped = Files.readString(Path.of("/etc/drbd.d/global_common.conf"));
    assertThat(DrbdConfig.isPristine(new ResourceFile("x", "", shipped))).isTrue();
    String changed = shipped.replace("disk {", "disk { on-io-error detach;");
    assertThat(DrbdConfig.isPristine(new ResourceFile("x", "", changed))).isFalse();
  }

  private record Reading(int exit, String out, String err) {}

  private String accepted(String version, ManagedFile file) throws Exception {
    Reading reading = read(version, file.text());
    assertThat(reading.exit()).as(reading.err()).isZero();
    return reading.out().replaceAll("(?m)^#.*\n", "");
  }

  /** The environment selects the module that drbdadm believes to drive. */
  private Reading read(String version, String text) throws IOException, InterruptedException {
    Path file = Files.writeString(folder.resolve("candidate"), text);
    Path err = folder.resolve("err");
    ProcessBuilder builder =
        new ProcessBuilder("drbdadm", "--config-file", file.toString(), "dump")
            .redirectError(err.toFile());
    builder.environment().put("DRBD_DRIVER_VERSION_OVERRIDE", version);
    builder.environment().put("PATH", System.getenv("PATH") + ":/usr/sbin:/sbin");
    Process process = builder.start();
    String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Reading(process.waitFor(), out, Files.readString(err));
  }
}
