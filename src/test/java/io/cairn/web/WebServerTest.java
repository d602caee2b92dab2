package io.cairn.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cairn.app.port.UserException;
import io.cairn.cli.PlanCasesTest;
import io.cairn.contract.Context;
import io.cairn.view.status.Metrics;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The server's answers, to requests as they are on the wire. */
@Tag("slow")
class WebServerTest {
  @AutoClose private final Served served = new Served();

  private String send(String request) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), served.port())) {
      socket.setSoTimeout(60_000);
      socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private String request(String line, String host, String... headers) throws IOException {
    return send(
        line
            + " HTTP/1.1\r\nHost: "
            + host
            + "\r\nConnection: close\r\n"
            + Stream.of(headers).map(header -> header + "\r\n").collect(Collectors.joining())
            + "\r\n");
  }

  private String bearer() {
    return "Authorization: Bearer " + served.token.text();
  }

  private String get(String path) throws IOException {
    return request("GET " + path, "127.0.0.1", bearer());
  }

  @ParameterizedTest
  @ValueSource(strings = {"/live", "/logs", "/metrics", "/cluster.yaml"})
  void refusesARequestWithoutTheToken(String path) throws IOException {
    served.show("automatic/witness");
    String line = "GET " + path;
    assertThat(
            List.of(
                request(line, "127.0.0.1"),
                request(line, "127.0.0.1", "Authorization: Bearer "),
                request(line, "127.0.0.1", bearer() + "x"),
                request(line, "127.0.0.1", "Authorization: Bearer " + AccessToken.random().text()),
                request(line + "?token=" + served.token.text(), "127.0.0.1")))
        .allSatisfy(answer -> assertThat(answer).startsWith("HTTP/1.1 401").doesNotContain("db1"));
  }

  @ParameterizedTest
  @CsvSource({
    "localhost:9000, 200",
    "127.0.0.1:8642, 200",
    "LOCALHOST, 200",
    "other.example, 421",
    "localhost.example:8642, 421",
    "127.0.0.1.example, 421",
    "'[::2]:8642', 421"
  })
  void answersOnlyToItsOwnNames(String host, int status) throws IOException {
    served.show("automatic/witness");
    assertThat(List.of(request("GET /", host), request("GET /live", host, bearer())))
        .allSatisfy(answer -> assertThat(answer).startsWith("HTTP/1.1 " + status));
  }

  @ParameterizedTest
  @CsvSource({
    "http://localhost:8642, 200",
    "http://localhost:8643, 403",
    "https://localhost:8642, 403",
    "http://other.example, 403",
    "null, 403"
  })
  void refusesAnotherOrigin(String origin, int status) throws IOException {
    served.show("automatic/witness");
    assertThat(request("GET /live", "localhost:8642", bearer(), "Origin: " + origin))
        .startsWith("HTTP/1.1 " + status)
        .doesNotContain("Access-Control-Allow");
  }

  @Test
  void refusesWhatIsTooLarge() throws IOException {
    assertThat(get("/live?layer=" + "a".repeat(9000)))
        .startsWith("HTTP/1.1 414")
        .doesNotContain("aaa");
    assertThat(request("GET /", "127.0.0.1", "X-Filler: " + "a".repeat(9000)))
        .startsWith("HTTP/1.1 431");
    assertThat(request("GET /live", "127.0.0.1", bearer(), "Content-Length: 1000000000"))
        .startsWith("HTTP/1.1 413");
    assertThat(request("POST /live", "127.0.0.1", bearer(), "Transfer-Encoding: chunked"))
        .startsWith("HTTP/1.1 413");
  }

  @ParameterizedTest
  @ValueSource(strings = {"POST", "PUT", "DELETE", "OPTIONS", "TRACE"})
  void refusesOtherMethods(String method) throws IOException {
    assertThat(request(method + " /live", "127.0.0.1", bearer())).startsWith("HTTP/1.1 405");
  }

  @ParameterizedTest
  @CsvSource({
    "/page/plan.mustache, 404",
    "/../pom.xml, 400",
    "/live?layer=%zz, 400",
    "/live?layer=%ff, 400"
  })
  void refusesOtherPathsAndMalformedQueries(String path, int status) throws IOException {
    served.show("automatic/witness");
    assertThat(get(path)).startsWith("HTTP/1.1 " + status);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/", "/live", "/missing", "/../"})
  void everyAnswerHasTheContentSecurityPolicy(String path) throws IOException {
    assertThat(get(path))
        .contains(
            "Content-Security-Policy: default-src 'none'; script-src 'self';",
            "X-Content-Type-Options: nosniff")
        .doesNotContain("unsafe-", "Jetty");
  }

  @Test
  void servesTheMetricsOfARecentSurveyOnly() throws IOException {
    assertThat(get("/metrics")).startsWith("HTTP/1.1 503");
    Context context = PlanCasesTest.context(Served.CASES.resolve("automatic/witness"));
    served.show(context);
    assertThat(get("/metrics")).endsWith("\r\n\r\n" + Metrics.of(context, Served.START));
    // two surveys of 60 s, and the pause between them
    served.pass(Duration.ofSeconds(125));
    assertThat(get("/metrics")).endsWith("\r\n\r\n" + Metrics.of(context, Served.START));
    served.pass(Duration.ofSeconds(6));
    assertThat(get("/metrics")).startsWith("HTTP/1.1 503");
  }

  @Test
  void showsThePreviewsUntilTheFirstSurveyHasEnded() throws IOException {
    assertThat(get("/live"))
        .startsWith("HTTP/1.1 503")
        .contains("running. node1, 2 s ago: quorum.");
  }

  @Test
  void sendsOnlyTheRegionsThatTheViewerLacks() throws IOException {
    served.show("automatic/witness");
    String have =
        Pattern.compile("name=\"have\" value=\"(\\w+)\"")
            .matcher(get("/live"))
            .results()
            .map(found -> "have=" + found.group(1))
            .collect(Collectors.joining("&"));
    assertThat(get("/live?" + have)).startsWith("HTTP/1.1 200").endsWith("\r\n\r\n");
    assertThat(get("/live?layer=r0&" + have))
        .containsOnlyOnce("hx-swap-oob")
        .contains("DRBD resource");
  }

  @Test
  void saysThatThePortIsTaken() {
    assertThatThrownBy(() -> new Served(ListenAddress.plain("127.0.0.1:" + served.port())))
        .isInstanceOf(UserException.class)
        .hasMessageContainingAll("cannot listen on port " + served.port(), "--listen");
  }

  @ParameterizedTest
  @ValueSource(strings = {"rsa:2048", "ec -pkeyopt ec_paramgen_curve:P-256"})
  void servesOverTls(String key, @TempDir Path folder) throws Exception {
    TlsIdentity identity = ListenAddressTest.identity(folder, key, "IP:127.0.0.1");
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(identity.store());
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(null, trust.getTrustManagers(), null);
    try (Served secure = new Served(ListenAddress.secure("127.0.0.1:0", identity));
        HttpClient client =
            HttpClient.newBuilder().sslContext(tls).proxy(HttpClient.Builder.NO_PROXY).build()) {
      secure.show("automatic/witness");
      assertThat(secure.server.url()).startsWith("https://127.0.0.1:");
      HttpRequest request =
          HttpRequest.newBuilder(URI.create(secure.server.url() + "metrics"))
              .header("Authorization", "Bearer " + secure.token.text())
              .build();
      assertThat(client.send(request, HttpResponse.BodyHandlers.ofString()).body())
          .contains("cairn_node_up");
    }
  }
}
