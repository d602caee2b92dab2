package io.cairn.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Engines;
import io.cairn.contract.fact.Observed.NodeSurvey;
import io.cairn.contract.fact.Probe;
import io.cairn.graph.name.NodeName;
import io.cairn.host.Host;
import io.cairn.host.NodeLock;
import io.cairn.host.SshHost;
import io.cairn.survey.Deadlines;
import io.cairn.survey.Surveyor;
import io.cairn.web.Served;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The command, with nodes that are folders. */
@Timeout(120)
@Tag("slow")
class ServeTest {
  @Test
  void followsTheNodesAndTheClusterFile(@TempDir Path folder) throws Exception {
    Desk desk = new Desk(folder);
    Path dead = Files.createFile(desk.node("node2").resolve("dead"));
    Path token = folder.resolve("token");
    String address = "127.0.0.1:" + Served.freePort();
    FutureTask<Desk.CommandResult> serve =
        new FutureTask<>(
            () ->
                desk.cairn(
                    "serve",
                    "--listen",
                    address,
                    "--token-file",
                    token.toString(),
                    "--interval",
                    "1"));
    Thread thread = Thread.ofPlatform().start(serve);
    try (HttpClient client = HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).build()) {
      Viewer viewer = new Viewer(client, "http://" + address, token);
      viewer.await("/metrics", "cairn_node_up{cluster=\"erp\",node=\"node2\"} 0");
      Files.delete(dead);
      viewer.await("/metrics", "cairn_node_up{cluster=\"erp\",node=\"node2\"} 1");

      String text = Files.readString(desk.file());
      Files.writeString(desk.file(), text + "nonsense: 1\n");
      viewer.await("/live", "cluster.yaml has errors");
      Files.writeString(desk.file(), text.replace("cluster: erp", "cluster: renamed"));
      assertThat(viewer.await("/live", "<h1>renamed:")).doesNotContain("has errors");
    } finally {
      thread.interrupt();
      thread.join();
    }
    assertThat(serve.get().out()).isEqualTo("http://" + address + "/#token=TOKEN\n");
    assertThat(desk.marks("node1")).isEmpty();
  }

  @Test
  void aSurveyReportsKeepalivesWhileItsProbeWorks(@TempDir Path folder) throws Exception {
    Path busy = Files.createFile(folder.resolve("busy"));
    Probe slow = new Probe("slow", "while [ -e %s ]; do sleep 0.1; done".formatted(busy));
    var cluster = DiagramSvgTest.cluster(Path.of("examples/erp.yaml"));
    Surveyor surveyor = new Surveyor(new Engines(List.of()), Clock.systemUTC(), Deadlines.SHORT);
    CountDownLatch keepalives = new CountDownLatch(4);
    try (Host host =
        new SshHost(
            new NodeName("node1"),
            () -> new Desk.Local(new ProcessBuilder("sh").start()),
            new NodeLock.Reading())) {
      FutureTask<NodeSurvey> survey =
          new FutureTask<>(
              () -> surveyor.survey(cluster, host, List.of(slow), keepalives::countDown));
      Thread.ofPlatform().start(survey);
      boolean isHeard = keepalives.await(60, TimeUnit.SECONDS);
      Files.delete(busy);
      assertThat(isHeard).isTrue();
      assertThat(survey.get()).isInstanceOf(NodeSurvey.Answered.class);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "--interval, 0, the pause is from 1",
    "--listen, nonsense, expected an IP address",
    "--tls-key, key.pem, TLS needs both",
    "--change-token-file, token, belongs to --allow-changes"
  })
  void refusesWrongOptions(String option, String value, String words, @TempDir Path folder)
      throws IOException {
    Desk.CommandResult said = new Desk(folder).cairn("serve", option, value);
    assertThat(said.exit()).isEqualTo(1);
    assertThat(said.err()).contains(words);
  }

  @Test
  void changesNeedATokenOfTheirOwn(@TempDir Path folder) throws IOException {
    Desk desk = new Desk(folder);
    String token = folder.resolve("token").toString();
    assertThat(desk.cairn("serve", "--allow-changes", "--token-file", token).err())
        .contains("is read-only");
    assertThat(
            desk.cairn(
                    "serve", "--allow-changes", "--token-file", token, "--change-token-file", token)
                .err())
        .contains("have the same token");
  }

  private record Viewer(HttpClient client, String url, Path token) {
    String await(String path, String words) throws IOException, InterruptedException {
      String body = get(path);
      while (!body.contains(words)) {
        TimeUnit.MILLISECONDS.sleep(100);
        body = get(path);
      }
      return body;
    }

    private String get(String path) throws IOException, InterruptedException {
      try {
        HttpRequest request =
            HttpRequest.newBuilder(URI.create(url + path))
                .header("Authorization", "Bearer " + Files.readString(token).strip())
                .build();
        return client.send(request, HttpResponse.BodyHandlers.ofString()).body();
      } catch (NoSuchFileException | ConnectException _) {
        return "the server has not started yet";
      }
    }
  }
}
