package io.cairn.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.Golden;
import io.cairn.app.file.Examples;
import io.cairn.cluster.ClusterFile;
import io.cairn.cluster.ParseResult;
import io.cairn.contract.Context;
import io.cairn.contract.Stack;
import io.cairn.contract.fact.BlockDevices.Medium;
import io.cairn.diagnostic.ProblemCode;
import io.cairn.engine.network.NicAddress;
import io.cairn.engine.rehearsal.RehearsedWorkload;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.net.SshTarget;
import io.cairn.graph.net.Subnet;
import io.cairn.graph.unit.Size;
import io.cairn.proposal.Inventory;
import io.cairn.proposal.Proposal;
import io.cairn.proposal.Proposal.Answers;
import io.cairn.proposal.ReplicationNetwork;
import io.cairn.proposal.Server;
import io.cairn.proposal.ServerDisk;
import io.cairn.proposal.ServerGroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The files that `cairn init` proposes, each one that `check` has nothing to say about. */
class ProposalTest {
  private static final Path GOLDEN = Path.of("src/test/resources/golden/init");

  @ParameterizedTest
  @ValueSource(strings = {"single", "erp", "trio"})
  void forRealServers(String recorded) throws IOException {
    Context context =
        PlanCasesTest.context(Path.of("src/test/resources/cases/plan", recorded, "fresh"));
    List<Server> servers =
        context.cluster().nodes().values().stream()
            .map(node -> Server.of(node.ssh(), context.observed().facts(node.name()).orElseThrow()))
            .toList();
    check(recorded, servers);
  }

  @ParameterizedTest
  @CsvSource({"1, 1, 0", "1, 3, 1", "2, 2, 1", "2, 5, 2", "3, 1, 0", "3, 4, 3"})
  void forServersWith(int count, int hardDisks, int ssds) throws IOException {
    List<Server> servers = new ArrayList<>();
    for (int i = 1; i <= count; i++) {
      servers.add(server("db" + i, i, hardDisks, ssds));
    }
    check("%d-with-%d-and-%d".formatted(count, hardDisks, ssds), servers);
  }

  @ParameterizedTest
  @CsvSource({"2, size: 80%", "3, size: 40%"})
  void withRoomForRehearsals(int count, String size) {
    List<Server> servers =
        IntStream.rangeClosed(1, count).mapToObj(i -> server("db" + i, i, 2, 0)).toList();
    String text =
        Proposal.text(
            servers,
            new Answers(
                "db", ReplicationNetwork.among(servers).stream().findFirst(), "/srv/data", true));

    assertThat(text).contains(size).doesNotContain("--rehearse");
    assertThat(RehearsedWorkload.all(Stack.file(withService(text)).context().cluster())).hasSize(1);
  }

  @Test
  void noRehearsalsOnOneServerOrOverACache() {
    assertThat(Proposal.rehearsalObstacle(List.of(server("db1", 1, 2, 0)))).isPresent();
    assertThat(Proposal.rehearsalObstacle(List.of(server("db1", 1, 2, 1), server("db2", 2, 2, 1))))
        .isPresent();
    assertThat(Proposal.rehearsalObstacle(List.of(rented(1, "vg0"), rented(2, "vg0")))).isEmpty();
  }

  @Test
  void everyExampleCanBeWritten() throws IOException {
    try (Stream<Path> examples = Files.list(Path.of("examples"))) {
      assertThat(Examples.NAMES.split("\\|"))
          .containsExactlyInAnyOrderElementsOf(
              examples
                  .map(file -> file.getFileName().toString())
                  .filter(name -> name.endsWith(".yaml"))
                  .map(name -> name.replace(".yaml", ""))
                  .toList())
          .allSatisfy(name -> assertThat(Examples.text(name)).isPresent());
    }
  }

  private static Server server(String name, int number, int hardDisks, int ssds) {
    List<ServerDisk> disks = new ArrayList<>();
    disks.add(
        new ServerDisk(
            "/dev/sda",
            "/dev/sda",
            Size.mebibytes(1 << 18),
            Medium.SOLID,
            Optional.of("mounted at /")));
    for (int i = 0; i < hardDisks + ssds; i++) {
      boolean turns = i < hardDisks;
      disks.add(
          new ServerDisk(
              "/dev/disk/by-id/ata-%s_%d%d".formatted(turns ? "HDD" : "SSD", number, i),
              "/dev/sd" + (char) ('b' + i),
              Size.mebibytes(turns ? 1 << 22 : 1 << 19),
              turns ? Medium.ROTATING : Medium.SOLID,
              Optional.empty()));
    }
    return new Server(
        new NodeName(name),
        SshTarget.parse("root@" + name).orElseThrow(),
        disks,
        List.of(
            card("eno1", "10.1.0." + number, 1000, Optional.of("10.1.0.254")),
            card("eno2", "10.2.0." + number, 10_000, Optional.empty())),
        Optional.empty());
  }

  @ParameterizedTest
  @CsvSource({"vg0, vg0", "db1-vg, data"})
  void forServersWithOnlyTheSystemsDisks(String first, String second) throws IOException {
    check("groups-" + first + "-and-" + second, List.of(rented(1, first), rented(2, second)));
  }

  @Test
  void notWhereAServerHasNeitherADiskNorAGroup() {
    assertThat(Proposal.obstacle(List.of(rented(1, "vg0"), server("db2", 2, 0, 0)))).isPresent();
  }

  private static Server rented(int number, String group) {
    Server plain = server("db" + number, number, 0, 0);
    ServerGroup free = new ServerGroup(new LayerName(group), Size.mebibytes(number * 100L * 1024));
    return new Server(plain.name(), plain.ssh(), plain.disks(), plain.nics(), Optional.of(free));
  }

  private static NicAddress card(String name, String address, int speed, Optional<String> gateway) {
    return new NicAddress(
        name,
        Subnet.parse(address + "/24").orElseThrow(),
        Optional.of(speed),
        gateway.flatMap(IpAddress::parse));
  }

  private static void check(String name, List<Server> servers) throws IOException {
    assertThat(Proposal.obstacle(servers)).isEmpty();
    Optional<ReplicationNetwork> network =
        servers.size() == 1
            ? Optional.empty()
            : ReplicationNetwork.among(servers).stream().findFirst();
    String text =
        Proposal.text(
            servers, new Answers(Proposal.clusterName(servers), network, "/srv/data", false));
    Golden.check(GOLDEN.resolve(name + ".yaml"), text);
    Golden.check(GOLDEN.resolve(name + ".txt"), Inventory.text(servers));
    isValid(text);
    if (servers.size() > 1) {
      assertThat(withService(text)).contains("\n  db: { type: service");
      isValid(withService(text));
    }
  }

  /** The file after the edit that its comment describes. */
  private static String withService(String text) {
    return text.replaceAll("(?m)^  (r[01]|data|data-?1):(?!.*type: vg).*\n(    .*\n)*", "")
        .replaceAll("# (db:| +storage:)", "$1");
  }

  private static void isValid(String text) {
    assertThat(ClusterFile.parse("cluster.yaml", text))
        .isInstanceOfSatisfying(
            ParseResult.Parsed.class,
            parsed ->
                assertThat(parsed.file().warnings())
                    .allMatch(problem -> problem.code() == ProblemCode.NO_BACKUP));
  }
}
