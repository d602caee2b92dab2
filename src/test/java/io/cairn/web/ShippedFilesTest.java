package io.cairn.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * The manual's scrape configuration, the dashboard and the unit, with the programs that read them.
 */
@Timeout(180)
@Tag("slow")
class ShippedFilesTest {
  private static final ObjectMapper JSON = new ObjectMapper();

  @Test
  void prometheusScrapesTheServerAndAnswersEveryQueryOfTheDashboard(@TempDir Path folder)
      throws Exception {
    try (Served pair = new Served();
        Served backedUp = new Served();
        HttpClient client = HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).build()) {
      // one query compares the time of the survey with the present
      for (Served served : List.of(pair, backedUp)) {
        served.pass(Duration.between(Served.START, Instant.now()));
      }
      pair.show("automatic/witness");
      backedUp.show("backup/service");
      Path configuration = folder.resolve("prometheus.yml");
      Files.writeString(
          configuration,
          "global: { scrape_interval: 2s }\nscrape_configs:\n"
              + job("pair", pair, folder)
              + job("backup", backedUp, folder));
      String address = "127.0.0.1:" + Served.freePort();
      Process prometheus =
          new ProcessBuilder(
                  "prometheus",
                  "--config.file=" + configuration,
                  "--storage.tsdb.path=" + folder.resolve("data"),
                  "--web.listen-address=" + address)
              .redirectErrorStream(true)
              .redirectOutput(folder.resolve("log").toFile())
              .start();
      try {
        while (query(client, address, "cairn_survey_timestamp_seconds").size() < 2) {
          assertThat(prometheus.isAlive()).as(Files.readString(folder.resolve("log"))).isTrue();
          TimeUnit.MILLISECONDS.sleep(200);
        }
        List<String> queries =
            JSON.readTree(Path.of("docs/prometheus/grafana.json").toFile())
                .findValuesAsString("expr");
        assertThat(queries).hasSizeGreaterThan(10);
        for (String query : queries) {
          assertThat(query(client, address, query.replace("=\"$cluster\"", "=~\".+\"")))
              .as(query)
              .isNotEmpty();
        }
      } finally {
        prometheus.destroyForcibly().waitFor();
      }
    }
  }

  /** The job of docs/web.md, for that server. */
  private static String job(String name, Served served, Path folder) throws IOException {
    Path token = Files.writeString(folder.resolve(name), served.token.text() + "\n");
    String job =
        Files.readString(Path.of("docs/web.md")).split("scrape_configs:\n")[1].split("```")[0];
    assertThat(job).contains("\"127.0.0.1:8642\"");
    return job.replace("job_name: cairn", "job_name: " + name)
        .replace("/etc/prometheus/cairn-erp.token", token.toString())
        .replace("8642", String.valueOf(served.port()));
  }

  private static JsonNode query(HttpClient client, String address, String query)
      throws IOException, InterruptedException {
    URI url =
        URI.create(
            "http://"
                + address
                + "/api/v1/query?query="
                + URLEncoder.encode(query, StandardCharsets.UTF_8));
    try {
      HttpResponse<String> response =
          client.send(HttpRequest.newBuilder(url).build(), HttpResponse.BodyHandlers.ofString());
      return response.statusCode() == 200
          ? JSON.readTree(response.body()).at("/data/result")
          : JSON.createArrayNode();
    } catch (ConnectException _) {
      return JSON.createArrayNode();
    }
  }

  @Test
  void systemdAcceptsTheUnit(@TempDir Path folder) throws Exception {
    // systemd-analyze requires the program and the manual page to be installed
    Path unit =
        Files.writeString(
            folder.resolve("cairn-serve@erp.service"),
            Files.readString(Path.of("docs/systemd/cairn-serve@.service"))
                .replace("/usr/bin/cairn", "/bin/true"));
    Process verify =
        new ProcessBuilder("systemd-analyze", "verify", "--man=no", unit.toString())
            .redirectErrorStream(true)
            .start();
    String output = new String(verify.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(verify.waitFor()).as(output).isZero();
    assertThat(output).doesNotContain("cairn-serve");
  }
}
