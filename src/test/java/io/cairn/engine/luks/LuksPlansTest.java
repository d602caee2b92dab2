package io.cairn.engine.luks;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.app.session.AllEngines;
import io.cairn.cli.PlanCasesTest;
import io.cairn.cluster.ClusterFile;
import io.cairn.cluster.ParseResult;
import io.cairn.contract.Context;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.step.BlankDevice;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.Units;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.Cluster;
import io.cairn.graph.Luks;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.plan.Plan;
import io.cairn.plan.Planner;
import io.cairn.survey.RecordingBase;
import io.cairn.survey.Replay;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plans for a recorded blank server, with faked replies for the layers. */
class LuksPlansTest {
  private static final Path BLANK =
      Path.of("src/test/resources/cases/plan/files/fresh/facts/alpha.txt");
  private static final String HEAD =
      """
      cluster: enc
      nodes:
        n1: { ssh: root@192.168.10.11 }
        n2: { ssh: root@192.168.10.12 }
        n3: { ssh: root@192.168.10.13 }
      networks:
        office: { subnet: 192.168.10.0/24, interface: eth0 }
      layers:
      """;
  private static final String BELOW =
      """
      crypt: { type: luks, over: /dev/disk/by-id/virtio-projects, nodes: [n1, n2], unlock: tpm }
      r0: { type: drbd, over: crypt, network: office, prefer: n1 }
      data: { type: ext4, over: r0, mount: /srv/data }
      """;
  private static final String ABOVE =
      """
      archive-r: { type: drbd, over: /dev/disk/by-id/virtio-archive, nodes: [n1, n2], network: office, prefer: n1 }
      vault: { type: luks, over: archive-r, unlock: tang, tang: n3 }
      files: { type: ext4, over: vault, mount: /srv/files }
      """;
  private static final String NEW = "content blank;tpm yes;mapping none";
  private static final String OPEN =
      "content luks a;sealed a;method tpm;key a;tpm yes;mapping open;unit active";

  private final Path folder;

  LuksPlansTest(@TempDir Path folder) {
    this.folder = folder;
  }

  @Test
  void allNodesSealTheKeyBeforeAnyHeaderIsWritten() throws IOException {
    assertThat(steps(context(BELOW + ABOVE, NEW, NEW)))
        .containsSubsequence(
            "crypt/key@n1",
            "crypt/key@n2",
            "crypt/seal@n2",
            "crypt/create@n1",
            "r0/create-metadata@n1")
        .containsSubsequence("tang/serve@n3", "vault/seal@n2", "vault/create@n1", "files/create@n1")
        .containsSubsequence("archive-r/promote@n1", "vault/create@n1")
        .doesNotContain("vault/create@n2");
  }

  @Test
  void encryptsBelowThreeReplicas() throws IOException {
    String three =
        BELOW
            .replace("[n1, n2]", "[n1, n2, n3]")
            .replace("prefer: n1", "prefer: n1, address: 192.168.10.20");
    assertThat(steps(context(three, NEW, NEW)))
        .containsSubsequence("crypt/create@n3", "r0/create-metadata@n3")
        .containsSubsequence("crypt/create@n2", "r0-lower/create-metadata@n2");
  }

  @Test
  void aVolumeOverItIsZeroedAndItsResourceRequiresTheMapping() throws IOException {
    Context context =
        context(
            BELOW.replace("over: crypt", "over: lv")
                + "vg: { type: vg, over: crypt }\nlv: { type: lv, over: vg, size: 64M }\n",
            NEW,
            NEW);
    assertThat(steps(context)).containsSubsequence("crypt/create@n1", "vg/create@n1");
    assertThat(
            Planner.plan(context).plan().steps().stream().flatMap(step -> step.commands().stream()))
        .contains(BlankDevice.zeroBeginning(new DevicePath("/dev/mapper/vg-lv")));
    assertThat(
            Units.afterGroups(
                context.cluster().layer(new LayerName("r0")),
                new NodeName("n1"),
                context.cluster()))
        .endsWith("Requires=cairn-luks-crypt.service\nAfter=cairn-luks-crypt.service\n");
  }

  @Test
  void twoBlankDisksDoNotBecomeAnEmptyResource() throws IOException {
    String swapped = NEW + ";sealed a;method tpm;key a";
    context(BELOW, swapped, swapped);
    Path facts = folder.resolve("facts/n1.txt");
    Files.writeString(
        facts,
        Files.readString(facts)
            .replaceFirst("(?m)^= drbd:.*r0\n", "$0| text /var/lib/cairn/holder/r0 alone\n"));
    assertThat(Planner.plan(PlanCasesTest.context(folder)).findings())
        .extracting(Finding::code)
        .contains("DRBD-28");
  }

  @Test
  void aNewNodeGetsTheKeyOfItsPeer() throws IOException {
    assertThat(steps(context(BELOW, NEW, OPEN)))
        .contains("crypt/key@n1", "crypt/create@n1")
        .doesNotContain("crypt/key@n2", "crypt/seal@n2", "crypt/create@n2", "crypt/open@n2");
  }

  @Test
  void aTypedKeyIsSealedAgain() throws IOException {
    assertThat(steps(context(BELOW, OPEN, OPEN + ";typed yes")))
        .contains("crypt/seal@n2")
        .doesNotContain("crypt/seal@n1");
  }

  @Test
  void destroyKeepsTheKeysUntilAllHeadersAreErased() throws IOException {
    Context seen = context(BELOW, OPEN, OPEN);
    LayerName crypt = new LayerName("crypt");
    Context context = new Context(seen.cluster(), seen.observed(), seen.engines(), Set.of(crypt));
    assertThat(Plan.of(new LuksEngine().destroy(seen.cluster().layer(crypt), context)).steps())
        .map(Step::id)
        .containsSubsequence("crypt/close@n2", "crypt/wipe@n2", "crypt/remove@n1");
  }

  @Test
  void aNewTangServerMakesTheNodesSealAgain() throws IOException {
    String sealed =
        OPEN.replace("method tpm", "method tang http://192.168.10.13:7406;tang-key old");
    assertThat(steps(context(ABOVE, sealed, sealed)))
        .containsSubsequence("tang/serve@n3", "vault/seal@n2");
  }

  @ParameterizedTest
  @CsvSource({
    "LUKS-01, content luks a;sealed a;mapping none",
    "LUKS-01, content luks a;mapping none",
    "LUKS-01, content luks a;sealed a;key a;mapping none",
    "LUKS-03, content luks b;mapping none",
    "LUKS-03, content foreign crypto_LUKS;mapping none",
    "LUKS-04, content unreadable;mapping none",
    "LUKS-04, content blank",
    "LUKS-05, content blank;sealed a;key a;mapping open",
    "LUKS-06, content blank;sealed b;key b;mapping none",
    "LUKS-07, content blank;mapping none"
  })
  void refuses(String code, String second) throws IOException {
    Planner.Result result = Planner.plan(context(BELOW, OPEN, second));
    assertThat(result.isRefused()).isTrue();
    assertThat(result.findings()).map(Finding::code).contains(code);
  }

  @Test
  void aStandbyWithoutItsKeyIsNoTargetOfAMove() throws IOException {
    Context context = context(ABOVE, OPEN, "content unreadable;sealed a;mapping none");
    Luks vault = (Luks) context.cluster().layer(new LayerName("vault"));
    assertThat(steps(context)).doesNotContain("vault/key@n2", "vault/seal@n2");
    assertThat(new LuksEngine().startObstacle(vault, new NodeName("n2"), context)).isPresent();
    assertThat(new LuksRecovery(vault).unlocking(context)).containsOnlyKeys(new NodeName("n2"));
  }

  private static List<String> steps(Context context) {
    Planner.Result result = Planner.plan(context);
    assertThat(result.isRefused()).as("%s", result.findings()).isFalse();
    return result.plan().steps().stream().map(Step::id).toList();
  }

  /** The reports of n1 and of the other nodes have a semicolon between their lines. */
  private Context context(String layers, String first, String others) throws IOException {
    String text = HEAD + layers.indent(2);
    Files.writeString(folder.resolve("cluster.yaml"), text);
    Path facts = Files.createDirectories(folder.resolve("facts"));
    Cluster cluster =
        switch (ClusterFile.parse("cluster.yaml", text)) {
          case ParseResult.Parsed(var file) -> file.cluster();
          case ParseResult.Rejected(var problems) -> throw new AssertionError(problems);
        };
    for (NodeName node : cluster.nodes().keySet()) {
      Files.writeString(
          facts.resolve(node + ".txt"),
          recording(cluster, node, node.text().equals("n1") ? first : others));
    }
    return PlanCasesTest.context(folder);
  }

  private static String recording(Cluster cluster, NodeName node, String report) {
    String number = node.text().substring(1);
    List<String> recorded =
        List.of(
            RecordingBase.read(BLANK)
                .replace("alpha", node.text())
                .replace("192.168.10.11", "192.168.10.1" + number)
                .replace("58921ddf", "58921dd" + number)
                .split("(?m)^(?== )"));
    Map<String, String> replies = new TreeMap<>();
    for (Probe probe : Replay.probes(cluster, node, AllEngines.build())) {
      String head = "= " + probe.name();
      replies.put(
          probe.name(),
          recorded.stream()
              .filter(reply -> reply.startsWith(head + "\n") || reply.startsWith(head + " "))
              .findFirst()
              .orElseGet(() -> head + faked(probe.name(), report)));
    }
    replies.put("node:candidates", "= node:candidates\n| no lists\n");
    return recorded.getFirst() + String.join("", replies.values());
  }

  private static String faked(String probe, String report) {
    return switch (probe.replaceFirst(":.*", "")) {
      case "luks" -> "\n| " + report.replace(";", "\n| ") + "\n";
      case "drbd", "filesystem" -> "\n| absent\n";
      case "file" ->
          probe.contains("cairn-luks-") && report.contains("sealed") ? "\n" : " exit 3\n";
      case "lvm" -> " exit 127\n";
      default -> "\n";
    };
  }
}
