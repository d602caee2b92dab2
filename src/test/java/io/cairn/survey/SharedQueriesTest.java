package io.cairn.survey;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.app.file.NeighborFiles;
import io.cairn.app.session.AllEngines;
import io.cairn.cluster.ClusterFile;
import io.cairn.cluster.ParseResult;
import io.cairn.cluster.yaml.FileText;
import io.cairn.contract.ScratchRoot;
import io.cairn.contract.fact.Probe;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Reply;
import io.cairn.shell.Shell;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The whole survey under the real shell, on the node of active-node.sh. Needs root. */
@Tag("slow")
final class SharedQueriesTest {
  // no tick, and so a single worker, however busy this computer is
  static final Deadlines ONE_WORKER = new Deadlines(Duration.ofMinutes(5), 1, 1, 1, 1, 1);

  private static final Path EXAMPLE = Path.of("examples/ha.yaml");
  // as measured, with subshells
  private static final int PROCESSES_PER_SERVICE = 21;

  private static final String STANDBY =
      """
      umount /srv/app*; tool lsattr 'echo "----i---- $3"'
      sed -i 's/loaded active running/loaded inactive dead/' /usr/local/bin/systemctl
      sed -i 's/^ActiveState=.*/ActiveState=inactive\\nLoadState=loaded/; s|/bin/app|/bin/true|g' /run/units/*
      mkdir -p /run/systemd/system; cp /run/units/* /etc/systemd/system
      """;

  private final Path directory;

  private record Result(Map<String, String> replies, List<String> calls, int processes) {}

  SharedQueriesTest(@TempDir Path directory) {
    this.directory = directory;
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 20})
  void onlyDumpe2fsIsCalledForEachService(int services) throws IOException {
    Map<String, Integer> expected = new TreeMap<>();
    Stream.of("lsblk", "lvm", "lvmconfig", "blockdev", "wipefs", "findmnt")
        .forEach(tool -> expected.put(tool, 1));
    Stream.of("dpkg-query", "ip", "ss", "cibadmin", "crm_mon", "crm_simulate")
        .forEach(tool -> expected.put(tool, 1));
    Stream.of("pvs", "vgs", "lvs").forEach(tool -> expected.put(tool, 0));
    // list-units and show; --version and get-gi
    expected.putAll(Map.of("systemctl", 2, "drbdadm", 2, "dumpe2fs", services));

    List<String> calls = survey(services, probes(services), "").calls();

    expected.forEach(
        (tool, count) ->
            assertThat(Collections.frequency(calls, tool)).as("%s", tool).isEqualTo(count));
  }

  @Test
  void theFixtureOfTwentyServicesAsksEachToolOnce() throws IOException {
    Result one = fixture(1);
    Result twenty = fixture(20);

    assertThat(twenty.calls())
        .containsOnlyOnce("lvm", "cibadmin", "crm_mon", "ip", "findmnt", "blockdev", "wipefs")
        .doesNotContain("pvs", "vgs", "lvs");
    // list-units and show
    assertThat(Collections.frequency(twenty.calls(), "systemctl")).isEqualTo(2);
    assertThat((twenty.processes() - one.processes()) / 19)
        .isLessThanOrEqualTo(PROCESSES_PER_SERVICE);
  }

  @Test
  void aShortSurveyAsksNeitherSmartNorAptAndChangesNoOtherReply() throws IOException {
    Cluster cluster = parse(Files.readString(EXAMPLE));
    NodeName node = new NodeName("db1");

    Result full = survey(1, Replay.probes(cluster, node, AllEngines.build()), "");
    Result brief = survey(1, Replay.probes(cluster, node, AllEngines.build().forFailover()), "");

    assertThat(full.calls()).contains("smartctl", "apt-cache");
    assertThat(brief.calls()).doesNotContain("smartctl", "apt-cache");
    Map<String, String> expected = new TreeMap<>(full.replies());
    expected.computeIfPresent(
        "node:candidates", (_, reply) -> reply.replaceFirst("policy .*", "apt not asked"));
    assertThat(expected).containsAllEntriesOf(brief.replies());
  }

  @Test
  void aStandbyAsksOnceForAllItsResources() throws IOException {
    Result result = survey(20, probes(20), STANDBY);

    assertThat(Collections.frequency(result.calls(), "findmnt")).isEqualTo(1);
    assertThat(Collections.frequency(result.calls(), "systemctl")).isEqualTo(2);
    assertThat(result.replies().get("node:services")).doesNotContain("start ");
  }

  @Test
  void aStandbyNamesTheResourceWhoseOmittedLayerCannotStart() throws IOException {
    String change =
        """
        cd /etc/systemd/system; touch old.service; echo Wants=old.service > cairn-r2.target
        printf 'Id=old.service\\nLoadState=masked\\n' > /run/units/old.service
        printf 'Id=cairn-r2.target\\nLoadState=loaded\\n' > /run/units/cairn-r2.target""";

    assertThat(survey(3, probes(3), STANDBY + change).replies().get("node:services"))
        .containsOnlyOnce("start ")
        .contains("start r2 fault old.service is masked");
  }

  @Test
  void eachProbeGetsItsOwnPartOfAnAnswer() throws IOException {
    Map<String, String> replies = survey(3, probes(3), "").replies();

    assertThat(replies.get("address:ip2")).containsOnlyOnce(" inet ").contains("10.1.0.12");
    assertThat(replies.get("drbd:r2"))
        .containsOnlyOnce("signature ")
        .contains("vg-lv2 10737412\n", "signature ext4 /dev/mapper/vg-lv2\n", "0:r2\n");
    assertThat(replies.get("filesystem:point:data2")).contains("mounted\nsize 17592186044416\n");
    assertThat(replies.get("service:app1"))
        .containsOnlyOnce("socket ")
        .contains("unit active\n", "listens 0.0.0.0:8001\n", "user root 0\ngroup root 0\n")
        .doesNotContain("silent", "data-unknown");
    assertThat(replies.get("service-files:app2")).contains("CanReload=yes\n");
    assertThat(replies.get("node:candidates")).contains(" sbd").doesNotContain("chrony");
    assertThat(replies.get("pacemaker:configuration")).contains("<crm_config/>");
    assertThat(replies.get("pacemaker:simulation")).contains("<status/>");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        ":",
        STANDBY,
        STANDBY + "mv /srv /real; ln -s real /srv; mount -t tmpfs /dev/drbd1 /srv/app1",
        """
        ip address flush dev lo to 10.1.0.0/24; ip address add 10.1.0.110/24 dev lo
        ip address add 10.1.0.12 peer 10.1.0.13 dev lo
        umount /srv/app1; mount -t tmpfs above /srv/app2
        umount /srv/app3; mv /srv/app3 '/srv/a b'; ln -s 'a b' /srv/app3; mount -t tmpfs /dev/drbd3 /srv/app3
        echo 2 > /sys/fs/ext4/drbd2/errors_count; tool dmesg :""",
        """
        cd /run/units; sed -i 's/^TriggeredBy=/&app1.socket/' app1.service
        sed -i -E 's/^(Wants|ConsistsOf)=/&app3.service/; s/Reload=yes/Reload=no/' app2.service
        sed -i 's/^Id=/&real-/; s|/bin/app|/bin/redis-server|g' app3.service""",
        "sed -i 's|/bin/app|/bin/redis-server|g; s/ ; ignore/ --x \\\\n\\\\n&/' /run/units/app1.service",
        "rm /run/units/app3.service",
        "rm /dev/mapper/vg-lv1",
        "tool cat '[ \"${1-}\" != /proc/mounts ] && exec /bin/cat \"$@\"'",
        "sed -i 's|do echo|do [ ${each%/0} = r2 ] \\|\\| echo|' /usr/local/bin/drbdadm",
        "for each in blockdev wipefs drbdadm; do tool $each 'echo no >&2; exit 1'; done",
        STANDBY + "sed -i 's/=loaded/=masked/' /run/units/app2.service",
        "ip route add default dev lo; ip -6 route add default dev lo",
        "for each in ip ss dpkg-query cibadmin systemctl; do tool $each 'echo no >&2; exit 127'; done",
        "for each in ip ss dpkg-query cibadmin; do tool $each 'echo half; exit 124'; done"
      })
  void repliesAreThoseOfSeparateCalls(String change) throws IOException {
    List<Probe> shared = probes(3);
    List<Probe> separate = shared.stream().map(probe -> probe.sharing(List.of())).toList();

    assertThat(survey(3, shared, change).replies())
        .containsExactlyEntriesOf(survey(3, separate, change).replies());
  }

  @Test
  void aFailedIpLeavesTheAddressUnknownUnlessItIsNotInstalled() throws IOException {
    List<Probe> address =
        probes(1).stream().filter(probe -> probe.name().equals("address:ip1")).toList();

    assertThat(survey(1, address, "tool ip 'echo Dump terminated >&2; exit 2'").replies())
        .containsEntry("address:ip1", "it failed with exit status 2 (Dump terminated)");
    for (String change : List.of("tool ip 'exit 127'", "ip address flush dev lo to 10.1.0.0/24")) {
      assertThat(survey(1, address, change).replies().get("address:ip1"))
          .endsWith("exit 0")
          .doesNotContain(" inet ");
    }
  }

  private List<Probe> probes(int services) throws IOException {
    StringBuilder text =
        new StringBuilder(Files.readString(EXAMPLE).replaceFirst("(?s)\nlayers:.*", "\n"))
            .append("failover: automatic\nwitness: arbiter\nlayers:\n")
            .append("  vg: { type: vg, over: /dev/disk/by-id/virtio-data, nodes: [db1, db2] }\n");
    for (int i = 1; i <= services; i++) {
      String keys =
          i % 2 == 0
              ? "files: { /etc/app%s.conf: { content: a } }".formatted(i)
              : "ready: " + (8000 + i);
      text.append(
          """
            lv%1$s: { type: lv, over: vg, size: 1G }
            r%1$s: { type: drbd, over: lv%1$s, prefer: db1 }
            data%1$s: { type: ext4, over: r%1$s, mount: /srv/app%1$s }
            ip%1$s: { type: vip, over: data%1$s, network: lan, address: 10.1.0.%2$s/24 }
            app%1$s: { type: service, over: [data%1$s, ip%1$s], unit: app%1$s.service, %3$s }
          """
              .formatted(i, 10 + i, keys));
    }
    return Replay.probes(parse(text.toString()), new NodeName("db1"), AllEngines.build());
  }

  /** The survey of a node that runs the fixture's first services. */
  private Result fixture(int services) throws IOException {
    String text = Files.readString(Path.of("scenarios/fixtures/twenty-services.yaml"));
    Cluster cluster =
        parse(text.replaceFirst("(?m)^  app" + (services + 1) + ":.*\n(  app.*\n)*", ""));
    return survey(
        services,
        Replay.probes(cluster, new NodeName("n1"), AllEngines.build()),
        """
        for i in $(seq $services); do
          mv /dev/mapper/vg-lv$i /dev/mapper/vg-app$i--disk; mknod /dev/drbd$i b 240 240
          ip address add 10.1.0.$((100 + i))/24 dev lo
        done""");
  }

  private static Cluster parse(String text) {
    FileText file = FileText.of(text.getBytes(StandardCharsets.UTF_8));
    return switch (ClusterFile.parse("cluster.yaml", file, Map.of(), new NeighborFiles(EXAMPLE))) {
      case ParseResult.Parsed(var parsed) -> parsed.cluster();
      case ParseResult.Rejected(var problems) -> throw new AssertionError(problems);
    };
  }

  private Result survey(int services, List<Probe> probes, String change) throws IOException {
    SurveyScript script = new SurveyScript(probes, ONE_WORKER);
    // too long for an argument
    Path file =
        Files.writeString(
            directory.resolve("survey"),
            "progress() { :; }\n" + script.textWithPreviews("").replace("/proc/drbd", "/run/drbd"));
    String node =
        """
        mount -t proc proc /proc; services=%s
        %s
        %s
        : > /run/calls
        # the PIDs of this namespace are consecutive
        : & first=$!; sh /run/survey; : & last=$!
        echo CALLS; cat /run/calls; echo $((last - first - 1))"""
            .formatted(services, Shell.resource(SharedQueriesTest.class, "active-node.sh"), change);
    String output =
        new ScratchRoot(Files.createDirectories(directory.resolve("root")))
            .run(
                "cp /proc/%s/root%s /run/survey; unshare --net --pid --fork sh -ec %s"
                    .formatted(ProcessHandle.current().pid(), file, Shell.quote(node)));
    assertThat(output).contains("CALLS\n");
    SurveyScript.Answers answers = script.read(new Reply(0, output, ""));
    assertThat(answers.unanswered().values()).allMatch(why -> why.startsWith("it failed"));
    Map<String, String> replies = new TreeMap<>(answers.unanswered());
    answers.replies().forEach((name, reply) -> replies.put(name, comparable(reply)));
    List<String> calls = output.substring(output.indexOf("CALLS\n")).lines().toList();
    return new Result(
        replies, calls.subList(1, calls.size() - 1), Integer.parseInt(calls.getLast()));
  }

  /** Without the clock, the script's line numbers and size, and the widths of ss(8)'s columns. */
  private static String comparable(Reply reply) {
    return (reply.out() + reply.err() + "exit " + reply.exit())
        .replaceAll("(?m)^\\d+\\.\\d{9}$|^btime \\d+|survey: \\d+|\"used\": ?\\d+| +$", "")
        .replaceAll(" +", " ");
  }
}
