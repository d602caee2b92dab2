package io.cairn.engine.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.Golden;
import io.cairn.cluster.ClusterFile;
import io.cairn.cluster.ParseResult;
import io.cairn.contract.fact.FailureSimulation;
import io.cairn.contract.step.Guard;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.name.NodeName;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * What Pacemaker's own scheduler makes of the configuration, for clusters of many kinds: at the
 * start, when a node dies, when something fails, when a copy is behind (crm_simulate(8)).
 */
@Tag("slow")
class DecisionsTest {
  private final Path folder;

  DecisionsTest(@TempDir Path folder) {
    this.folder = folder;
  }

  /** Corosync 3.1.7 logs a token of 3650 ms there, and takes too short a consensus silently. */
  @Test
  void threeNodesHaveTimeToAgree() {
    Cluster three = cluster(new String[] {"a", "b", "c"}, new String[] {"r0=a b", "r1=b c"});
    assertThat(new CorosyncConfig(new Members(three)).file().text().lines())
        .contains("  consensus: 4380");
  }

  /** Or each gap in that line would cost a node its power. */
  @Test
  void nodesAtTwoSitesWaitAsLongAsDrbd() {
    String text = text(new String[] {"a", "b"}, new String[] {"r0=a b"});
    Cluster apart = parsed(text.replace("prefer: a", "link: wan, rate: 4M"));
    assertThat(new CorosyncConfig(new Members(apart)).file().text().lines())
        .contains("  token: 10000");
  }

  /** The last line of ping(8) of iputils, which prints none where nobody answers. */
  @ParameterizedTest
  @CsvSource({
    "rtt min/avg/max/mdev = 0.412/900.120/2700.007/2.5 ms, prefer: a, 0",
    "'rtt min/avg/max/mdev = 801.412/802.120/803.007/0.5 ms, pipe 3', prefer: a, 1",
    "'rtt min/avg/max/mdev = 801.412/802.120/803.007/0.5 ms, pipe 3', 'link: wan, rate: 4M', 0",
    "'', prefer: a, 0"
  })
  void aLinkThatIsTooSlowForTheTokenIsRefused(String said, String option, int exit)
      throws Exception {
    String text = text(new String[] {"a", "b"}, new String[] {"r0=a b"});
    Members members = new Members(parsed(text.replace("prefer: a", option)));
    Guard guard = new CorosyncConfig(members).fitsTheLinks(members.nodes().getFirst());
    String script = "ping() { echo '%s'; }\n%s".formatted(said, guard.test().shown());
    assertThat(new ProcessBuilder("sh", "-euc", script).start().waitFor()).isEqualTo(exit);
  }

  /**
   * The real probe, after an administrator's command; the tools work on a file (cibadmin(8),
   * CIB_file).
   */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
      true                                                                  |
      crm_resource --ban --resource cairn-r0 --node b                       | no other node would run r0
      crm_attribute --node b --name maintenance --update true               | no other node would run r0
      crm_attribute --name symmetric-cluster --update false                 |
      crm_attribute --name stonith-enabled --update false                   | would not fence
      crm_resource -r cairn-r0 --meta -p target-role -v Stopped             | no other node would run r0
      crm_resource -r cairn-r0 --meta -p maintenance -v true -i hold-mode-x |
      timeout() { [ $2 = cibadmin ] && cibadmin --query; }                  | has failed
      """)
  void simulatesTheFailureOfTheActiveNode(String command, @Nullable String problem)
      throws Exception {
    Members members = new Members(cluster(new String[] {"a", "b"}, new String[] {"r0=a b"}));
    Path cib = folder.resolve("begun.xml");
    simulate(begin(members, List.of()), cib, List.of());
    String node =
        "uname() { echo a; }; grep() { :; }; { %s; } > /dev/null || exit\n".formatted(command);
    ProcessBuilder shell = new ProcessBuilder("dash", "-c", node + FailureSimulation.SCRIPT);
    shell
        .environment()
        .putAll(Map.of("CIB_file", cib.toString(), "PATH", "/usr/sbin:/usr/bin:/bin"));

    SimulatedFailure failure =
        new SimulatedFailure(
            new NodeName("a"), CibElement.parse(shell.start().inputReader().readAllAsString()));

    assertThat(failure.problem(members.resources().getFirst()).orElse("none"))
        .contains(Objects.requireNonNullElse(problem, "none"));
  }

  /** Each layer as {@code name: nodes, the preferred one first}; over each lies a file system. */
  @ParameterizedTest
  @CsvSource({
    "one-resource, a b, r0=a b",
    "one-resource-preferred-on-the-second, a b, r0=b a",
    "a-resource-for-each-node, a b, r0=a b|r1=b a",
    "all-preferred-on-one-node, a b, r0=a b|r1=a b|r2=a b",
    "many-resources, a b, r0=a b|r1=b a|r2=a b|r3=b a|r4=a b|r5=b a",
    "a-node-without-a-copy, a b c, r0=a b",
    "the-copies-on-the-last-nodes, a b c, r0=c b",
    "three-nodes-in-a-ring, a b c, r0=a b|r1=b c|r2=c a",
    "three-nodes-with-one-in-the-middle, a b c, r0=a b|r1=b c",
    "three-nodes-and-one-neighbour-for-all, a b c, r0=a c|r1=b c",
    "a-third-copy, a b c, r0=a b c",
    "a-third-copy-on-a-node-that-decides, a b c, r0=a b c|r1=c b",
    "two-pairs, a b c d, r0=a b|r1=c d",
    "four-nodes-in-a-ring, a b c d, r0=a b|r1=b c|r2=c d|r3=d a"
  })
  void everythingGoesWhereItHasACopy(String name, String nodes, String resources) throws Exception {
    Members members = new Members(cluster(nodes.split(" "), resources.split("\\|")));
    Path begun = folder.resolve("begun.xml");
    StringBuilder told = new StringBuilder();
    told.append(
        line("all nodes start", members, simulate(begin(members, List.of()), begun, List.of())));
    for (NodeName node : members.nodes()) {
      told.append(dies(node, members, begun));
    }
    Drbd first = members.resources().getFirst();
    NodeName home = first.prefer().orElseThrow();
    String failure = "--op-inject=" + Cib.id(first) + "_monitor_10000@" + home + "=1";
    told.append(
        line(first.name() + " fails", members, simulate(begun, failed(1), List.of(failure))));
    simulate(failed(1), failed(2), List.of(failure));
    told.append(
        line(
            first.name() + " fails the third time",
            members,
            simulate(failed(2), failed(3), List.of(failure))));
    Path behind = folder.resolve("behind.xml");
    simulate(begin(members, others(first, home, members)), behind, List.of());
    told.append("with the other copies of ").append(first.name()).append(" behind:\n  ");
    told.append(dies(home, members, behind));
    Golden.check("decides/" + name + ".txt", told.toString());
  }

  /** As node.sh reports them; r0 runs on a, which is also its preferred node. */
  @ParameterizedTest
  @CsvSource({
    "a:cairn-avoid-r0=yes, on b",
    "a:cairn-avoid-r0=yes b:cairn-avoid-r0=yes, on a",
    "a:cairn-avoid-r0=yes b:cairn-behind-r0=yes, on a",
    "a:cairn-avoid-r0=yes b:cairn-replica-r0=unusable, on a",
    "b:cairn-avoid-r0=no b:cairn-replica-r0=uptodate, on a",
    "a:cairn-replica-r0=unusable, on b",
    "a:cairn-replica-r0=unusable b:cairn-replica-r0=unusable, stopped"
  })
  void troubleMovesAResourceOnlyToANodeThatCanRunIt(String attributes, String where)
      throws Exception {
    Members members = new Members(cluster(new String[] {"a", "b"}, new String[] {"r0=a b"}));
    assertThat(after(members, "", attributes)).isEqualTo(where);
  }

  @ParameterizedTest
  @CsvSource({
    "true, uptodate, 0, on a",
    "true, uptodate, 4, on b",
    "true, remote, 1, on b",
    "false, uptodate, 0, on b"
  })
  void failbackWaitsForTheResyncAndTheClientNetwork(
      boolean failback, String replica, int trouble, String where) throws Exception {
    String text = text(new String[] {"a", "b"}, new String[] {"r0=a b"});
    Members members = new Members(parsed(text + "failback: " + failback + "\n"));
    String back =
        "a:cairn-failback-r0=yes a:cairn-replica-r0=%s a:cairn-trouble-r0=%d"
            .formatted(replica, trouble);
    assertThat(after(members, "a:cairn-replica-r0=unusable", back)).isEqualTo(where);
    assertThat(after(members, "a:cairn-replica-r0=unusable", back.replace("=yes", "=withheld")))
        .isEqualTo("on b");
  }

  /** A service needs r0 and r1, which run on a. */
  @ParameterizedTest
  @CsvSource({
    "a:cairn-avoid-r1=no, on a",
    "a:cairn-avoid-r0=yes, on b",
    "a:cairn-avoid-r1=yes, on b",
    "a:cairn-avoid-r0=yes b:cairn-avoid-r1=yes, on a",
    "a:cairn-avoid-r0=yes b:cairn-behind-r1=yes, on a",
    "a:cairn-replica-r1=unusable, on b",
    "a:cairn-replica-r0=unusable b:cairn-behind-r1=yes, stopped",
    "a:cairn-replica-r1=unusable b:cairn-replica-r0=unusable, stopped"
  })
  void aGroupRunsOnlyWhereAllItsResourcesMay(String attributes, String where) throws Exception {
    Members members = group("");
    assertThat(line("then", members, simulated(members, "", attributes)))
        .isEqualTo("then: r0 %1$s, r1 %1$s\n".formatted(where));
  }

  @ParameterizedTest
  @CsvSource({"uptodate, on a", "remote, on b"})
  void aGroupFailsBackWhenAllItsResourcesAreInSync(String second, String where) throws Exception {
    Members members = group("failback: true\n");
    String back =
        "a:cairn-failback-r0=yes a:cairn-replica-r0=uptodate a:cairn-trouble-r0=0 a:cairn-trouble-r1=0 a:cairn-replica-r1="
            + second;
    assertThat(line("then", members, simulated(members, "a:cairn-replica-r0=unusable", back)))
        .isEqualTo("then: r0 %1$s, r1 %1$s\n".formatted(where));
  }

  @ParameterizedTest
  @CsvSource({"r0", "r1"})
  void aGroupMovesInOrderAfterTheThirdFailureOfAnyMember(String failing) throws Exception {
    Members members = group("");
    simulate(begin(members, List.of()), failed(0), List.of());
    assertThat(dies(members.nodes().getFirst(), members, failed(0)))
        .isEqualTo("a dies: r0 on b, r1 on b\n");
    List<String> failure = List.of("--op-inject=cairn-" + failing + "_monitor_10000@a=1");
    simulate(failed(0), failed(1), failure);
    simulate(failed(1), failed(2), failure);
    assertThat(simulate(failed(2), failed(3), failure).all("rsc_action"))
        .map(CibElement::attributes)
        .map(action -> action.get("op") + " " + action.get("resource") + " " + action.get("node"))
        .filteredOn(action -> action.matches("(start|stop) cairn-r.*"))
        .containsExactly(
            "stop cairn-r1 a", "stop cairn-r0 a", "start cairn-r0 b", "start cairn-r1 b");
  }

  @Test
  void priorityOrdersTheStartsAndStopsNothing() throws Exception {
    Members members =
        new Members(
            parsed(
                text(new String[] {"a", "b"}, new String[] {"r0=a b", "r1=b a", "r2=a b", "r3=a b"})
                    + "priority: [data-r3, r1, r2]\n"));
    simulate(begin(members, List.of()), failed(0), List.of());
    assertThat(actionsOnSurvivor())
        .containsExactly("start cairn-r3", "start cairn-r2", "start cairn-r0");
  }

  @Test
  void aResourceThatCannotStartHoldsUpNoOther() throws Exception {
    Members members =
        new Members(
            parsed(
                text(new String[] {"a", "b"}, new String[] {"r0=a b", "r1=a b"})
                    + "priority: [r0]\n"));
    simulate(begin(members, List.of(new NodeName("b"))), failed(0), List.of());
    assertThat(actionsOnSurvivor()).containsExactly("start cairn-r1");
  }

  /** The reason for docs/decisions/0040, also with equal priorities. */
  @ParameterizedTest
  @CsvSource({"priority", "unused"})
  void utilizationWouldEvictARunningResource(String attribute) throws Exception {
    Path cib =
        begin(
            new Members(cluster(new String[] {"a", "b"}, new String[] {"r0=a b", "r1=b a"})),
            List.of());
    String one = "<utilization id='u$2'><nvpair id='m$2' name='memory' value='1'/></utilization>";
    Files.writeString(
        cib,
        Files.readString(cib)
            .replace("name=\"priority\"", "name='" + attribute + "'")
            .replaceAll("(<node id=\"(.)\".*)/>", "$1>" + one + "</node>")
            .replaceAll("(<primitive id=\"cairn-(r.)\".*>)", "$1" + one)
            .replaceAll(
                "<cluster_property_set.*>",
                "$0<nvpair id='p' name='placement-strategy' value='utilization'/>"));
    simulate(cib, failed(0), List.of());
    // r1 now runs away from its preferred node, as after a move
    Files.writeString(
        failed(0), Files.readString(failed(0)).replaceAll("(cairn-r1-prefer.*node=.)b", "$1a"));
    assertThat(actionsOnSurvivor()).containsExactly("stop cairn-r1", "start cairn-r0");
  }

  private List<String> actionsOnSurvivor() throws Exception {
    return simulate(failed(0), failed(1), List.of("--node-fail=a")).all("rsc_action").stream()
        .filter(action -> action.attribute("node").equals("b"))
        .map(action -> action.attribute("op") + " " + action.attribute("resource"))
        .filter(action -> action.matches("(start|stop) cairn-r.*"))
        .toList();
  }

  private static Members group(String more) {
    return new Members(
        parsed(
            text(new String[] {"a", "b"}, new String[] {"r0=a b", "r1=a b"})
                + "  db: { type: service, over: [data-r0, data-r1], unit: db.service }\n"
                + more));
  }

  /**
   * Where r0 runs when it was started with the first node attributes, and they become the second.
   */
  private String after(Members members, String first, String second) throws Exception {
    return where(
        simulated(members, first, second).all("revised_cluster_status").getFirst(), "cairn-r0");
  }

  private CibElement simulated(Members members, String first, String second) throws Exception {
    Path state = begin(members, List.of());
    CibElement result = CibElement.of("none");
    for (String attributes : List.of(first, second)) {
      for (String each : attributes.isEmpty() ? new String[0] : attributes.split(" ")) {
        String[] words = each.split("[:=]");
        ProcessBuilder update =
            new ProcessBuilder(
                "/usr/sbin/crm_attribute", "-N", words[0], "-n", words[1], "-v", words[2]);
        update.environment().put("CIB_file", state.toString());
        assertThat(update.start().waitFor()).isZero();
      }
      result = simulate(state, state, List.of());
    }
    return result;
  }

  private Path failed(int times) {
    return folder.resolve("failed" + times + ".xml");
  }

  private static List<NodeName> others(Drbd of, NodeName home, Members members) {
    return members.cluster().nodesOf(of).stream().filter(node -> !node.equals(home)).toList();
  }

  private String dies(NodeName node, Members members, Path begun) throws Exception {
    CibElement result =
        simulate(begun, folder.resolve("ignored.xml"), List.of("--node-fail=" + node));
    assertThat(result.all("fencing_action"))
        .as("nothing begins elsewhere before its power is cut")
        .extracting(fenced -> fenced.attributes().get("target"))
        .containsExactly(node.text());
    assertThat(members.resources())
        .allSatisfy(
            resource ->
                assertThat(new SimulatedFailure(node, Optional.of(result)).strands(resource))
                    .isEqualTo(line("", members, result).contains(resource.name() + " stopped")));
    return line(node + " dies", members, result);
  }

  /** As in {@code a dies: r0 on b, r1 stopped}. */
  private static String line(String what, Members members, CibElement result) {
    CibElement end = result.all("revised_cluster_status").getFirst();
    return what
        + ": "
        + members.resources().stream()
            .map(resource -> resource.name() + " " + where(end, Cib.id(resource)))
            .collect(Collectors.joining(", "))
        + "\n";
  }

  private static String where(CibElement end, String id) {
    return end.all("resource").stream()
        .filter(resource -> id.equals(resource.attributes().get("id")))
        .flatMap(resource -> resource.inner().stream())
        .map(node -> "on " + node.attributes().get("name"))
        .collect(
            Collectors.collectingAndThen(
                Collectors.joining(" and "), all -> all.isEmpty() ? "stopped" : all));
  }

  /** All nodes are there and nothing runs; on these the first resource's copy is behind. */
  private Path begin(Members members, List<NodeName> behind) throws IOException {
    List<CibElement> nodes = new ArrayList<>();
    List<CibElement> states = new ArrayList<>();
    for (NodeName node : members.nodes()) {
      String id = Integer.toString(nodes.size() + 1);
      CibElement known = CibElement.of("node", "id", id, "uname", node.text());
      nodes.add(
          behind.contains(node)
              ? known.with(
                  CibElement.of("instance_attributes", "id", "nodes-" + id)
                      .with(
                          CibElement.of(
                              "nvpair",
                              "id",
                              "behind-" + id,
                              "name",
                              Cib.behind(members.resources().getFirst()),
                              "value",
                              "yes")))
              : known);
      states.add(
          CibElement.of(
                  "node_state",
                  "id",
                  id,
                  "uname",
                  node.text(),
                  "in_ccm",
                  "true",
                  "crmd",
                  "online",
                  "join",
                  "member",
                  "expected",
                  "member")
              .with(CibElement.of("lrm", "id", id).with(CibElement.of("lrm_resources"))));
    }
    List<CibElement> sections =
        new ArrayList<>(
            new Cib(members, OperationTimeouts.USUAL, OmittedResources.NONE)
                .configuration()
                .inner());
    sections.add(1, CibElement.of("nodes").with(nodes));
    CibElement cib =
        CibElement.of(
                "cib",
                "crm_feature_set",
                "3.1.0",
                "validate-with",
                "pacemaker-3.0",
                "epoch",
                "1",
                "num_updates",
                "0",
                "admin_epoch",
                "0",
                "have-quorum",
                "1")
            .with(
                CibElement.of("configuration").with(sections),
                CibElement.of("status").with(states));
    Path file = folder.resolve("begin.xml");
    Files.writeString(file, cib.text());
    return file;
  }

  private static CibElement simulate(Path before, Path after, List<String> events)
      throws Exception {
    List<String> argv =
        new ArrayList<>(
            List.of(
                "crm_simulate",
                "--simulate",
                "--output-as=xml",
                "--xml-file=" + before,
                "--save-output=" + after));
    argv.addAll(events);
    ProcessBuilder program = new ProcessBuilder(argv).redirectErrorStream(true);
    program.environment().merge("PATH", "/usr/sbin:/sbin", (path, more) -> path + ":" + more);
    Process process = program.start();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(said).isZero();
    return CibElement.parse(said).orElseThrow(() -> new AssertionError(said));
  }

  private static Cluster cluster(String[] nodes, String[] resources) {
    return parsed(text(nodes, resources));
  }

  private static String text(String[] nodes, String[] resources) {
    StringBuilder text = new StringBuilder("cluster: test\nfailover: automatic\nnodes:\n");
    for (int i = 0; i < nodes.length; i++) {
      text.append(
          "  %1$s: { ssh: root@10.1.0.%2$d, address: 10.0.254.%2$d, fence: { ipmi: 10.1.9.%2$d, user: cairn } }\n"
              .formatted(nodes[i], i + 1));
    }
    text.append(
        """
        networks:
          replication: { subnet: 10.0.254.0/24, interface: eth1 }
          lan: { subnet: 10.1.0.0/24, interface: eth0 }
        layers:
        """);
    for (String resource : resources) {
      String name = resource.replaceFirst("=.*", "");
      List<String> on = Arrays.asList(resource.replaceFirst(".*=", "").split(" "));
      text.append(
          """
            %1$s: { type: drbd, over: /dev/disk/by-id/%1$s, nodes: [%2$s], prefer: %3$s%4$s }
            data-%1$s: { type: ext4, over: %1$s, mount: /srv/%1$s }
          """
              .formatted(
                  name,
                  String.join(", ", new TreeSet<>(on)),
                  on.getFirst(),
                  on.size() > 2 ? ", address: 10.0.254.30" : ""));
    }
    return text.toString();
  }

  private static Cluster parsed(String text) {
    return switch (ClusterFile.parse("test.yaml", text)) {
      case ParseResult.Parsed(var file) -> file.cluster();
      case ParseResult.Rejected(var problems) ->
          throw new IllegalArgumentException(problems.toString());
    };
  }
}
