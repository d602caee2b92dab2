package io.cairn.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.app.session.AllEngines;
import io.cairn.contract.Context;
import io.cairn.contract.Engine;
import io.cairn.contract.Stack;
import io.cairn.engine.compose.ComposeEngine;
import io.cairn.engine.service.ServiceEngine;
import io.cairn.graph.FirewallPorts;
import io.cairn.graph.FirewallPorts.Transport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The table of ports in docs/install.md agrees with the rules that the engines give the firewall.
 */
class ManualPortsTest {
  private static final Pattern ROW = Pattern.compile("(?m)^\\|.*\\b(TCP|UDP|VRRP)\\b.*");
  private static final Pattern RANGE = Pattern.compile("\\b(\\d+)(?: to (\\d+)|( and up))?\\b");
  private static final int BALANCED = 80;

  /** Services and Compose applications have only the ports that the user declares. */
  private final List<Engine> engines =
      AllEngines.build().all().stream()
          .filter(engine -> !(engine instanceof ServiceEngine || engine instanceof ComposeEngine))
          .filter(ManualPortsTest::opensPorts)
          .toList();

  private final List<Context> clusters;

  ManualPortsTest() throws IOException {
    clusters =
        Stream.of(
                read("examples/ha.yaml") + "ups: { node: db1 }\n",
                read("examples/encrypted.yaml"),
                read("examples/exports.yaml").replace("type: nfs,", "type: nfs, versions: [3, 4],"),
                read("examples/gfs2.yaml"),
                read("examples/gluster.yaml")
                    .replace("10.1.0.31/24", "10.1.0.31/24, balance: " + BALANCED),
                read("examples/machine.yaml"),
                read("scenarios/fixtures/routed.yaml"))
            .map(ManualPortsTest::context)
            .toList();
  }

  @Test
  void listsEveryPortThatAnEngineOpens() throws IOException {
    List<FirewallPorts> listed = listed();
    for (Engine engine : engines) {
      assertThat(opened(engine).filter(rule -> rule.first() != BALANCED))
          .as("the ports of %s, which one of this test's clusters must use", engine.name())
          .isNotEmpty()
          .allMatch(rule -> listed.stream().anyMatch(row -> covers(row, rule)), "in the table");
    }
  }

  @Test
  void listsNoOthersThanThoseOfSshIpmiAndTheWebPage() throws IOException {
    List<FirewallPorts> opened = engines.stream().flatMap(this::opened).toList();
    assertThat(listed())
        .filteredOn(row -> opened.stream().noneMatch(rule -> covers(row, rule)))
        .extracting(FirewallPorts::first)
        .containsExactlyInAnyOrder(22, 623, 8642);
  }

  private static boolean covers(FirewallPorts row, FirewallPorts rule) {
    return row.includes(rule.transport(), rule.first()) && rule.last() <= row.last();
  }

  private static boolean opensPorts(Engine engine) {
    return Stream.of(engine.getClass().getMethods())
        .filter(method -> !method.isDefault())
        .anyMatch(
            method ->
                method
                    .getGenericReturnType()
                    .getTypeName()
                    .contains(FirewallPorts.class.getName()));
  }

  private Stream<FirewallPorts> opened(Engine engine) {
    return clusters.stream()
        .flatMap(
            context ->
                context.cluster().nodes().keySet().stream()
                    .flatMap(node -> engine.ports(node, context).stream()));
  }

  private static List<FirewallPorts> listed() throws IOException {
    List<FirewallPorts> listed = new ArrayList<>();
    for (MatchResult match : ROW.matcher(read("docs/install.md")).results().toList()) {
      String row = match.group();
      Stream.of(Transport.values())
          .filter(transport -> row.contains(transport.name()))
          .flatMap(transport -> ranges(row, transport))
          .forEach(listed::add);
    }
    return listed;
  }

  private static Stream<FirewallPorts> ranges(String row, Transport transport) {
    return transport == Transport.VRRP
        ? Stream.of(FirewallPorts.toAll(row, transport, 0))
        : RANGE
            .matcher(row)
            .results()
            .map(
                range ->
                    new FirewallPorts(
                        row, transport, Integer.parseInt(range.group(1)), last(range), List.of()));
  }

  /** "And up" counts as ten ports, so that it hides no missing row. */
  private static int last(MatchResult range) {
    return range.group(2) == null
        ? Integer.parseInt(range.group(1)) + (range.group(3) == null ? 0 : 9)
        : Integer.parseInt(range.group(2));
  }

  private static Context context(String text) {
    Stack stack = Stack.file(text);
    AllEngines.build().all().forEach(stack::with);
    return stack.context();
  }

  private static String read(String path) throws IOException {
    return Files.readString(Path.of(path));
  }
}
