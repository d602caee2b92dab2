package io.cairn.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.app.AdoptCluster;
import io.cairn.app.session.AppContext;
import io.cairn.cluster.ClusterFile;
import io.cairn.cluster.ParseResult;
import io.cairn.contract.fact.Observed;
import io.cairn.graph.Cluster;
import io.cairn.graph.node.Node;
import io.cairn.host.Host;
import io.cairn.host.NodeLock;
import io.cairn.lab.scenario.Proves;
import io.cairn.survey.Recording;
import io.cairn.survey.Surveyor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * A pair that a shell script built: its health check, the hand-over under a writing client, life
 * under Cairn, and the release. With {@code -Dcairn.update=true} the surveys are recorded for
 * {@code AdoptionCasesTest} and {@code PlanCasesTest}.
 */
@Proves(
    value = "a hand-built pair is checked, handed over under a writing client, and released",
    covers = "handover engine.drbd engine.pacemaker")
@Tag("lab")
@Tag("adopt")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class AdoptLabTest {
  private static final Path HAND_BUILT = Path.of("src/test/resources/hand-built");
  private static final Path FILE = Path.of("target/adopted.yaml");
  private static final List<String> NODES = List.of("alice", "bob");
  private static final int KILLS = Integer.getInteger("cairn.kills", 2);

  private final Program servers =
      new Program(Path.of("").toAbsolutePath(), HAND_BUILT.resolve("servers.yaml").toString());
  private final Program adopted = new Program(Path.of("").toAbsolutePath(), FILE.toString());

  @Test
  @Order(0)
  void aScriptBuildsThePair() throws IOException {
    servers.cairn("lab", "down").exits(0);
    servers.cairn("lab", "up", "--no-apply").exits(0);
    stage("storage", NODES);
    stage("pacemaker", NODES);
    stage("postgres", NODES);
    stage("data", List.of("alice"));
    stage("resources", List.of("alice"));
    stage("drift", List.of("bob"));
    servers.on("bob", "pg_isready -h 10.1.0.30 -t 60").exits(0);
  }

  @Test
  @Order(1)
  void theHealthCheckFindsTheMistakesAndChangesNothing() throws IOException {
    String report = adopt("--check").exits(2).text();
    record("mistakes");
    assertThat(codes(report))
        .containsExactlyInAnyOrder(
            "02", "03", "05", "06", "07", "09", "10", "11", "12", "14", "15", "16", "17", "18");

    stage("repair_node", NODES);
    stage("repair_cib", List.of("alice"));
    List<String> before = configurations();
    Files.deleteIfExists(FILE);
    report = adopt().text();
    record("repaired");
    assertThat(adopted.cairn("plan", "--lab").exits(2).text())
        .contains("Restart postgresql once", "Restart lxc-wiki once");
    assertThat(configurations()).isEqualTo(before);
    // the lab has no IPMI, so the fence devices do not start
    assertThat(codes(report)).containsExactlyInAnyOrder("14", "22");
    servers.cairn("lab", "save", "hand-built").exits(0);
  }

  @Test
  @Order(2)
  void anInterruptedHandOverConvergesAndKeepsTheStorageUp() throws Exception {
    recordPlan("hand-built");
    stage("client", List.of("bob"));
    stage("watcher", List.of("alice"));
    String running = undisturbed();

    long seed = Long.getLong("cairn.seed", System.nanoTime());
    System.out.println("kills chosen by -Dcairn.seed=" + seed);
    Random random = new Random(seed);
    for (int kill = 0; kill < KILLS; kill++) {
      Path output = Files.createTempFile("cairn-killed", ".out");
      Process apply = adopted.startCairn(output, "apply", "--lab", "--yes");
      if (Program.awaitLines(apply, output, "  … ", 15 + random.nextInt(15))) {
        apply.destroyForcibly().waitFor();
      }
      System.out.println(Files.readString(output));
      assertThat(output).content().doesNotContain("✖");
      if (kill == 0) {
        recordPlan("interrupted");
      }
    }
    adopted
        .cairnUntil(said -> !said.text().contains("another Cairn works"), "apply", "--lab", "--yes")
        .exits(0);

    adopted.awaitHealthy("handbuilt");
    adopted.cairn("plan", "--lab").exits(0);
    assertThat(undisturbed()).isEqualTo(running);
    assertNoRowIsLost();
    servers.cairn("lab", "save", "adopted").exits(0);
  }

  @Test
  @Order(3)
  void releaseRestoresTheForeignCluster() throws IOException {
    String running = undisturbed();
    adopted.cairn("release", "--lab", "--yes").exits(0);
    assertThat(undisturbed()).isEqualTo(running);
    assertThat(codes(adopt("--check").text())).containsExactlyInAnyOrder("14", "22");

    servers
        .on(
            "alice",
            """
            systemctl stop watcher
            crm_resource --move --resource WebSite --node bob
            timeout 600 sh -c 'until crm_resource --locate --resource DB | grep -q bob; do sleep 5; done'""")
        .exits(0);
    assertNoRowIsLost();
  }

  @Test
  @Order(4)
  void theAdoptedClusterMovesGrowsAndFailsOver() throws IOException {
    servers.cairn("lab", "restore", "adopted").exits(0);
    servers.on("alice", "systemctl stop watcher").exits(0);
    adopted.awaitHealthy("handbuilt");
    adopted.cairn("grow", "webdata", "260M", "--lab", "--yes").exits(0);
    adopted.cairn("move", "share", "bob", "--lab", "--yes").exits(0);
    adopted.awaitHealthy("handbuilt");
    servers.on("bob", "lxc-wait --name wiki --state RUNNING --timeout 60").exits(0);

    // fencing powers alice on again
    servers.cairn("lab", "power", "off", "alice").exits(0);
    awaitDatabase();
    adopted.awaitHealthy("handbuilt");
    assertNoRowIsLost();
    adopted.cairn("plan", "--lab").exits(0);
    servers.on("alice", "mountpoint /srv/logs").exits(0);
    servers.cairn("lab", "down").exits(0);
  }

  private Program.CommandResult adopt(String... options) {
    return adopted.cairn(
        Stream.concat(
                Stream.of("adopt", "--lab", "--name", "handbuilt", "alice", "bob"),
                Stream.of(options))
            .toArray(String[]::new));
  }

  /** The process IDs of a service, and of the watcher of the mounts and the floating IP. */
  private String undisturbed() {
    String pids =
        servers
            .on("alice", "systemctl show --property=MainPID --value shop watcher")
            .exits(0)
            .text();
    assertThat(pids.lines()).doesNotContain("0");
    return pids;
  }

  private void awaitDatabase() {
    servers
        .on("bob", "timeout 600 sh -c 'until pg_isready -h 10.1.0.30 -t 5; do sleep 3; done'")
        .exits(0);
  }

  private void assertNoRowIsLost() throws IOException {
    awaitDatabase();
    assertThat(servers.on("bob", script("lost_rows")).exits(0).text()).isBlank();
  }

  private void recordPlan(String name) throws IOException {
    if (Boolean.getBoolean("cairn.update")) {
      Path folder = Files.createDirectories(Path.of("src/test/resources/cases/plan/adopt", name));
      Files.copy(FILE, folder.resolve("cluster.yaml"), StandardCopyOption.REPLACE_EXISTING);
      adopted.cairn("survey", "--lab", "-o", folder.resolve("facts").toString()).exits(0);
    }
  }

  private static String script(String stage) throws IOException {
    return "set -- " + stage + "\n" + Files.readString(HAND_BUILT.resolve("pair.sh"));
  }

  private void stage(String name, List<String> nodes) throws IOException {
    String script = script(name);
    nodes.parallelStream().forEach(node -> servers.on(node, script).exits(0));
  }

  private List<String> configurations() {
    return NODES.stream()
        .map(
            node ->
                servers
                    .on(
                        node,
                        "find /etc /usr/local -type f -exec sha256sum {} + | sort | sha256sum; cibadmin --query --scope configuration | sha256sum")
                    .exits(0)
                    .text())
        .toList();
  }

  private static Set<String> codes(String report) {
    return Pattern.compile("ADOPT-(\\d+)")
        .matcher(report)
        .results()
        .map(code -> code.group(1))
        .collect(Collectors.toSet());
  }

  static void record(String name) throws IOException {
    if (!Boolean.getBoolean("cairn.update")) {
      return;
    }
    Path facts = Files.createDirectories(Path.of("src/test/resources/cases/adopt", name, "facts"));
    Cluster cluster =
        ((ParseResult.Parsed)
                ClusterFile.parse(
                    "servers.yaml", Files.readString(HAND_BUILT.resolve("servers.yaml"))))
            .file()
            .cluster();
    AppContext.Connector lab =
        AppContext.real(_ -> Optional.empty()).transport().in(AppContext.Place.LAB, cluster);
    for (Node node : cluster.nodes().values()) {
      try (Host host = lab.to(node, new NodeLock.Reading())) {
        Observed observed =
            new Surveyor(AdoptCluster.ENGINES, Clock.systemUTC()).survey(cluster, List.of(host));
        Files.writeString(
            facts.resolve(node.name() + ".txt"),
            Recording.text(observed.nodes().firstEntry().getValue()));
      }
    }
  }
}
