package io.cairn.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.app.ManageAlerts;
import io.cairn.app.WatchCluster;
import io.cairn.app.WatchClusterTest;
import io.cairn.contract.ClusterEvent;
import io.cairn.contract.Context;
import io.cairn.contract.Engine;
import io.cairn.contract.Engines;
import io.cairn.contract.NotifyMarker;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.step.Step;
import io.cairn.engine.node.NodeEngine;
import io.cairn.engine.notify.NotifyEngine;
import io.cairn.engine.notify.WebhookReceiver;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.node.Node;
import io.cairn.host.Host;
import io.cairn.host.NodeLock;
import io.cairn.host.SshHost;
import io.cairn.shell.Jackson;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * The commands around alerts, on two nodes that are mount namespaces with their own state
 * directories. The watcher and wget are real; a script stands in for systemd.
 */
@Timeout(300)
@Tag("slow")
class AlertsTest {
  private static final List<String> NODES = List.of("node1", "node2");
  private static final String TOKEN = "/hooks/t0ken?auth=s3cret";

  private static final String ENTER =
      """
      for directory in var/lib run usr/local etc/systemd/system; do
        mkdir -p "$1/$directory"; mount --no-mtab --bind "$1/$directory" "/$directory"
      done
      install -D src/test/resources/notify/systemctl /usr/local/sbin/systemctl
      exec env -i PATH=/usr/local/sbin:/usr/sbin:/usr/bin sh -c "$2"
      """;

  private final WebhookReceiver receiver = new WebhookReceiver();
  private final Path directory;

  AlertsTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
  }

  @AfterEach
  void stopWatchers() throws IOException {
    receiver.close();
    for (String node : NODES) {
      on(node, "systemctl stop");
    }
  }

  private Process start(String node, String script) throws IOException {
    String root = directory.resolve(node).toString();
    return new ProcessBuilder("unshare", "--mount", "sh", "-ec", ENTER, "sh", root, script)
        .redirectErrorStream(true)
        .start();
  }

  private String on(String node, String script) throws IOException {
    return new String(start(node, script).getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  private void declare(String notify) throws IOException {
    String erp = Files.readString(Path.of("examples/erp.yaml"));
    Files.writeString(directory.resolve("cluster.yaml"), erp + notify + "\n");
  }

  private Typed cairn(String... words) {
    return Typed.run(
        engines(),
        (node, _) -> host(node),
        Stream.concat(Stream.of(words), Stream.of("-f", directory + "/cluster.yaml"))
            .toArray(String[]::new));
  }

  private static Engines engines() {
    return new Engines(List.of(new MarkerProbe(), new NotifyEngine()));
  }

  private Host host(Node node) {
    return new SshHost(node.name(), () -> dial(node.name()), new NodeLock.Reading());
  }

  private Desk.Local dial(NodeName node) throws IOException {
    if (Files.exists(directory.resolve(node + ".dead"))) {
      throw new IOException("No route to host");
    }
    return new Desk.Local(start(node.text(), "exec sh"));
  }

  private Typed typing(String line, String... words) {
    InputStream before = System.in;
    System.setIn(new ByteArrayInputStream((line + "\n").getBytes(StandardCharsets.UTF_8)));
    try {
      return cairn(words);
    } finally {
      System.setIn(before);
    }
  }

  private static Typed exits(int exit, Typed typed) {
    assertThat(typed.exit()).as(typed.out() + typed.err()).isEqualTo(exit);
    return typed;
  }

  @Test
  void aSecretUrlIsAskedForCopiedAndRemovedAndNeverShown() throws IOException {
    declare("notify: { webhook: secret }");
    Typed first =
        exits(
            0,
            typing(
                receiver.url().replace("//", "//ops:t0ken@") + TOKEN,
                "apply",
                "--yes",
                "--verbose"));
    exits(0, cairn("plan"));
    on("node2", "rm /var/lib/cairn/notify/webhook");
    assertThat(cairn("status").out()).contains("NOTIFY-03");
    Typed copy = exits(0, cairn("apply", "--yes", "--verbose"));
    Typed test = exits(0, cairn("notify", "--test"));

    assertThat(receiver.all("node")).isEqualTo(NODES);
    assertThat(receiver.requests())
        .allSatisfy(
            request -> {
              assertThat(request.path()).isEqualTo(TOKEN);
              assertThat(request.headers().getFirst("Authorization"))
                  .isEqualTo("Basic b3BzOnQwa2Vu");
              assertThat(String.join("\n", request.commandLines()))
                  .contains("wget")
                  .doesNotContain("t0ken");
            });
    assertThat(
            List.of(first, copy, test, cairn("status", "--json"))
                + Files.readString(directory.resolve("cluster.yaml.journal")))
        .doesNotContain("t0ken");
    assertThat(
            on(
                "node2",
                "grep -r -l t0ken /var/lib /run /etc/systemd/system | xargs stat -c '%a %n'"))
        .isEqualTo("600 /var/lib/cairn/notify/webhook\n");

    declare("");
    exits(0, cairn("apply", "--yes"));
    exits(0, cairn("plan"));
    assertThat(
            on(
                "node2",
                "find /var/lib /run /usr/local /etc/systemd/system -name '*notify*' ! -path '*/replaced/*'"))
        .isEmpty();
  }

  @Test
  void aTextThatIsNoUrlIsNotStored() throws IOException {
    declare("notify: { webhook: secret }");
    assertThat(exits(1, typing("file:///t0ken", "notify", "--set-webhook")).err())
        .contains("must begin with https://")
        .doesNotContain("t0ken");
    assertThat(on("node1", "ls /var/lib")).isEmpty();
  }

  @Test
  void statusShowsARefusingReceiverAndAStoppedWatcher() throws IOException {
    declare("notify: { webhook: \"" + receiver.url() + "\" }");
    assertThat(exits(1, cairn("notify", "--test")).err()).contains("not installed");
    exits(0, cairn("apply", "--yes"));
    assertThat(cairn("status").out()).doesNotContain("NOTIFY-");

    receiver.refuse(404);
    Typed test = exits(1, cairn("notify", "--test"));
    assertThat(test.err()).contains("node1: webhook: the receiver answers with HTTP status 404");
    assertThat(test.out()).isEqualTo("node2: webhook: the test message was accepted\n");
    on("node2", "systemctl stop");
    assertThat(cairn("status").out()).contains("NOTIFY-01", "NOTIFY-02", "404");

    exits(0, cairn("apply", "--yes"));
    exits(0, cairn("notify", "--test"));
    assertThat(cairn("status").out()).doesNotContain("NOTIFY-");
  }

  @Test
  void eventsMergesTheHistoriesOfTheNodesThatAnswer() throws IOException {
    declare("notify: { mail: root }");
    exits(0, cairn("apply", "--yes"));
    assertThat(exits(0, cairn("events")).out()).isEqualTo("No events.\n");
    record("node1", "03:00:00", "replica-recovered ok r0 'r0 is replicated again' Connected.");
    on("node2", "echo '{\"id\":\"cut of' >> /var/lib/cairn/notify/history");
    record("node2", "02:00:00", "failover critical r0 'r0 failed over' Primary. 'cairn status'");

    assertThat(exits(0, cairn("events")).out())
        .isEqualTo(
            """
            2026-01-05 02:00:00 UTC  node2  critical  r0 failed over
            2026-01-05 03:00:00 UTC  node1  ok        r0 is replicated again
            """);
    Files.createFile(directory.resolve("node1.dead"));
    JsonNode json = Jackson.JSON.readTree(exits(2, cairn("events", "--json")).out());
    assertThat(json.path("unread").toString()).isEqualTo("[\"node1\"]");
    assertThat(json.path("events").findValuesAsString("command")).containsExactly("cairn status");
  }

  @Test
  void theSurveysOfServeHaveTheLatestEventsOfTheNodesThatAnswer() throws Exception {
    declare("notify: { mail: root }");
    assertThat(servedTimeline().unread()).hasSize(2);
    exits(0, cairn("apply", "--yes"));
    for (int minute = 10; minute < 21; minute++) {
      record(
          "node1", "03:%d:00".formatted(minute), "moved info r%d Moved Primary.".formatted(minute));
    }
    record("node2", "03:19:30", "moved info other Moved Primary.");
    assertThat(servedTimeline().events())
        .extracting(ClusterEvent::subject)
        .hasSize(10)
        .startsWith("r12")
        .endsWith("r19", "other", "r20");

    Files.createFile(directory.resolve("node1.dead"));
    ManageAlerts.Timeline partial = servedTimeline();
    assertThat(partial.unread()).containsExactly(new NodeName("node1"));
    assertThat(partial.events()).extracting(ClusterEvent::subject).containsExactly("other");
  }

  private ManageAlerts.Timeline servedTimeline() throws InterruptedException {
    try (WatchCluster watch =
        WatchClusterTest.watch(
            directory.resolve("cluster.yaml"), engines(), (node, _) -> host(node))) {
      return watch.next().timeline().orElseThrow();
    }
  }

  private void record(String node, String time, String arguments) throws IOException {
    on(
        node,
        "set --; . /usr/local/lib/cairn/notify.sh; date() { echo 2026-01-05T%sZ; }; record %s"
            .formatted(time, arguments));
  }

  /** The node engine's probe that reports {@link NotifyMarker}, without that engine's steps. */
  private static final class MarkerProbe implements Engine {
    @Override
    public String name() {
      return "node";
    }

    @Override
    public List<Probe> probes(Cluster cluster, NodeName node) {
      return NodeEngine.before(List.of()).getFirst().probes(cluster, node).stream()
          .filter(probe -> probe.name().equals(NotifyMarker.PROBE))
          .toList();
    }

    @Override
    public List<Step> plan(Context context) {
      return List.of();
    }
  }
}
