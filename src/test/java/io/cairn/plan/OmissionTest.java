package io.cairn.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.Golden;
import io.cairn.cli.PlanCasesTest;
import io.cairn.cluster.ParseResult;
import io.cairn.contract.Context;
import io.cairn.contract.OmittedLayers;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.policy.Failover;
import io.cairn.survey.EditedCase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.ObjectMapper;

/**
 * Each layer and each key of a cluster file is left out, and each layer renamed, under both kinds
 * of failover. The golden files list what the nodes' files and the CIB then lose. The removal of
 * timers, alerts and the UPS depends on markers that are not faked; their engines test it.
 */
@Tag("slow")
final class OmissionTest {
  private static final Path CASES = Path.of("src/test/resources/cases/plan");

  private static final String EVERYWHERE = "{ firewall: [443], notify: { mail: ops@example.com } }";

  /** The layers and keys that no recorded case has. */
  private static final Map<String, String> MORE =
      Map.of(
          "automatic/witness",
          """
          layers:
            home: { type: nfs, over: [data, ip], clients: [10.1.0.0/24] }
            job: { type: timer, over: data, run: /bin/true, every: daily }
            docs: { type: smb, over: [data, ip], users: [accounting] }
            notes: { type: compose, over: [data, ip], file: notes/compose.yaml }
          ups: { node: db1 }
          failback: true
          node-timeout: 5s
          monitor-interval: 20s
          stale: refuse
          """,
          "vps/with-snapshots",
          """
          layers:
            ip: { type: vip, over: r0, network: lan, address: 10.1.0.99/24 }
            block: { type: thin, over: vps, size: 64M }
            lun0: { type: iscsi, over: [block, ip], initiators: ["iqn.2026-01.com.example:host1"] }
          """,
          "files/applied",
          "layers: { both: { type: service, over: [projects, archive], unit: both.service } }");

  static List<String> cases() {
    return List.of(
        "automatic/witness",
        "backup/service",
        "erp/applied",
        "machine/applied",
        "files/applied",
        "gluster/done",
        "luks/fresh",
        "partitions/applied",
        "routed/applied",
        "shared/done",
        "vps/with-snapshots",
        "xen/new");
  }

  static ClusterTree file(String name) throws IOException {
    ClusterTree file =
        ClusterTree.of(Files.readString(CASES.resolve(name).resolve("cluster.yaml")))
            .with(EVERYWHERE)
            .with(MORE.getOrDefault(name, "{}"));
    // these nodes have no DRBD yet, so a second resource would have no fixed minor
    file = name.equals("luks/fresh") ? file.withoutLayer("crypt") : file;
    assertThat(file.parse()).isInstanceOf(ParseResult.Parsed.class);
    return file;
  }

  static AppliedFiles applied(String name, ClusterTree file, Path scratch)
      throws IOException, InterruptedException {
    return AppliedFiles.of(
        file.cluster().orElseThrow(), PlanCasesTest.context(CASES.resolve(name)), scratch);
  }

  @ParameterizedTest
  @MethodSource("cases")
  void keepsTheEntriesOfOmittedLayers(String name, @TempDir Path scratch) throws Exception {
    StringBuilder text = new StringBuilder();
    for (Failover failover : Failover.values()) {
      ClusterTree file = file(name).with(failover);
      if (file.cluster().isPresent()) {
        text.append("== ")
            .append(failover)
            .append('\n')
            .append(walk(file, applied(name, file, scratch)));
      }
    }
    Golden.check("omission/" + name.replace('/', '-') + ".txt", text.toString());
  }

  private static String walk(ClusterTree file, AppliedFiles nodes) {
    Context whole = nodes.seenWith(file.cluster().orElseThrow());
    assertThat(OmittedLayers.onAnyNode(whole).units()).isEmpty();
    Map<String, ClusterTree> edits = new LinkedHashMap<>();
    file.keys().forEach(key -> edits.put("without the key " + key, file.withoutKey(key)));
    file.layers().forEach(layer -> edits.put("without " + layer, file.withoutLayer(layer)));
    file.layers().forEach(layer -> edits.put("renamed " + layer, file.renamed(layer)));
    Set<String> anyway = errors(whole);
    anyway.addAll(losses(whole, nodes));
    StringBuilder text = new StringBuilder();
    edits.forEach(
        (title, edited) ->
            text.append(title)
                .append(": ")
                .append(
                    edited
                        .cluster()
                        .map(cluster -> outcome(nodes.seenWith(cluster), nodes, anyway))
                        .orElse("invalid"))
                .append('\n'));
    return text.toString();
  }

  private static String outcome(Context context, AppliedFiles nodes, Set<String> anyway) {
    Set<String> errors = errors(context);
    errors.removeAll(anyway);
    if (!errors.isEmpty()) {
      return "refused, " + String.join(", ", errors);
    }
    Set<String> losses = losses(context, nodes);
    losses.removeAll(anyway);
    return losses.isEmpty() ? "keeps all" : "changes\n  " + String.join("\n  ", losses);
  }

  static Set<String> errors(Context context) {
    return Planner.findings(context).stream()
        .filter(finding -> finding.severity() == Finding.Severity.ERROR)
        .map(Finding::code)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static Set<String> losses(Context context, AppliedFiles nodes) {
    Set<String> losses = new TreeSet<>();
    for (Step step : AppliedFiles.steps(context)) {
      if (step.effect() == Effect.DISRUPTIVE
          || step.mark() == PlanSymbol.DESTROY
          || step.intent().matches("(Remove|Stop|Switch) .*")) {
        losses.add("announced: " + step.intent());
      }
      Pattern.compile("@id='\\\\''([^']+)")
          .matcher(step.action().toString())
          .results()
          .forEach(id -> losses.add("CIB loses " + id.group(1)));
      // the candidate is merged into the CIB
      AppliedFiles.files(step)
          .filter(file -> !file.path().equals(AppliedFiles.CIB))
          .forEach(
              file ->
                  nodes
                      .lostBy(file, step.node())
                      .findFirst()
                      .ifPresent(
                          line ->
                              losses.add(
                                  "%s loses %.70s".formatted(file.path(), line.strip()).strip())));
    }
    return losses;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "adopt/hand-built",
        "adopt/interrupted",
        "protect/untouched",
        "protect/interrupted"
      })
  void refusesAnUnfinishedConversionWithoutItsKey(String name, @TempDir Path scratch)
      throws IOException {
    Context context =
        EditedCase.of(name, scratch, (_, text) -> text.replaceAll("(?m)^(adopt|protect): .*", ""));

    assertThat(Planner.plan(PlanCasesTest.context(CASES.resolve(name))).isRefused()).isFalse();
    assertThat(Planner.plan(context).isRefused()).isTrue();
  }

  /** With watchdogs, as in the walk, the file is invalid without its witness. */
  @Test
  void announcesTheRemovalOfAWitness(@TempDir Path scratch) throws Exception {
    String name = "automatic/witness";
    ClusterTree file =
        ClusterTree.of(
            Files.readString(CASES.resolve(name).resolve("cluster.yaml"))
                .replace(", watchdog]", "]"));
    AppliedFiles nodes = applied(name, file, scratch);

    Golden.check(
        "omission/witness.txt",
        outcome(nodes.seenWith(file.withoutKey("witness").cluster().orElseThrow()), nodes, Set.of())
            + "\n");
  }

  /** Not in the walk, where the file would be invalid without the layer that has priority. */
  @ParameterizedTest
  @ValueSource(strings = {"priority", "memory"})
  void interruptsNoGuestWithoutAKeyAboutMemory(String key, @TempDir Path scratch) throws Exception {
    String name = "machine/applied";
    ClusterTree file = file(name).with("{ priority: [web], memory: { reserve: 64M } }");
    AppliedFiles nodes = applied(name, file, scratch);
    Set<String> anyway = losses(nodes.seenWith(file.cluster().orElseThrow()), nodes);

    Golden.check(
        "omission/" + key + ".txt",
        outcome(nodes.seenWith(file.withoutKey(key).cluster().orElseThrow()), nodes, anyway)
            + "\n");
  }

  @Test
  void instancesAreInvalidWithoutTheirProvider() throws IOException {
    ClusterTree file = ClusterTree.of(Files.readString(Path.of("examples/reference/a4-gfs2.yaml")));

    assertThat(file.cluster()).isPresent();
    assertThat(file.withoutKey("provider").cluster()).isEmpty();
  }

  @Test
  void walksEveryKey() throws IOException {
    // these have the tests above
    Set<String> keys = new TreeSet<>(Set.of("adopt", "protect", "provider", "priority", "memory"));
    for (String name : cases()) {
      keys.addAll(file(name).keys());
    }
    assertThat(
            new ObjectMapper()
                .readTree(Files.readString(Path.of("schema/cluster.json")))
                .path("properties")
                .propertyNames())
        .containsExactlyInAnyOrderElementsOf(keys);
  }

  @Test
  void walksEveryTypeOfLayer() throws IOException {
    Set<String> types = new TreeSet<>();
    for (String name : cases()) {
      file(name)
          .root()
          .findValuesAsString("type")
          .forEach(type -> types.add(type.replaceFirst("raid\\d+", "raid") + ".md"));
    }
    assertThat(types).contains(Path.of("docs/layers").toFile().list());
  }
}
