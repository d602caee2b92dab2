package io.cairn.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.app.change.ServeConsole;
import io.cairn.app.session.AllEngines;
import io.cairn.app.session.AppContext;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The checks of a request for a change. The cluster file is missing, so no node is contacted. */
final class ChangeRoutesTest {
  private static final String APPLY = "command=apply";

  private final AccessToken token = AccessToken.random();
  @AutoClose private final ServeConsole console;
  @AutoClose private final Served served;

  ChangeRoutesTest(@TempDir Path directory) {
    AppContext context =
        new AppContext(
            AllEngines.build(),
            (_, _) -> {
              throw new IllegalStateException("there are no nodes");
            });
    console = new ServeConsole(context, directory.resolve("cluster.yaml"));
    served =
        new Served(
            ListenAddress.plain("127.0.0.1:0"),
            Optional.of(new ChangeRoutes(token, console.runner())));
  }

  private String post(String path, String form) {
    return """
        POST %s HTTP/1.1
        Host: localhost
        Origin: http://localhost
        Authorization: Bearer %s
        Content-Type: application/x-www-form-urlencoded
        Content-Length: %d
        Connection: close

        %s"""
        .formatted(path, token.text(), form.length(), form);
  }

  private static String get(String path, AccessToken token) {
    return "GET %s HTTP/1.1\nHost: localhost\nAuthorization: Bearer %s\nConnection: close\n\n"
        .formatted(path, token.text());
  }

  private static String send(Served to, String request) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), to.port())) {
      socket.setSoTimeout(60_000);
      socket
          .getOutputStream()
          .write(request.replace("\n", "\r\n").getBytes(StandardCharsets.UTF_8));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private void assertRefused(String request, int status) throws IOException {
    assertThat(send(served, request)).startsWith("HTTP/1.1 " + status);
    assertThat(console.runner().state()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "command=move&move=r0+n2, cairn move r0 n2",
    "command=maintain&node=n1, cairn maintain n1",
    "command=maintain-done&node=n1, cairn maintain n1 --done",
    "command=snapshot&layer=data&name=s1, cairn snapshot create data s1",
    "command=backup&layer=, cairn backup run",
    "command=restore-test&layer=data, cairn backup verify data",
    "command=apply, cairn apply"
  })
  void eachFormRequestsItsCommand(String form, String command) throws IOException {
    assertThat(send(served, post("/change/plan", form))).startsWith("HTTP/1.1 202");
    assertThat(console.await().request().command()).isEqualTo(command);
  }

  @ParameterizedTest
  @CsvSource({
    "POST, GET, 405",
    "POST, PUT, 405",
    "Host: localhost, Host: other.example, 421",
    "Origin: http://localhost, Origin: http://localhost:8643, 403",
    "Origin: http://localhost, Origin: null, 403",
    "Origin:, X-Origin:, 403",
    "Authorization:, X-Authorization:, 401",
    "Content-Length: 13, Content-Length: 1025, 413",
    "Content-Length: 13, Transfer-Encoding: chunked, 413",
    "Content-Type:, X-Content-Type:, 415",
    "application/x-www-form-urlencoded, text/plain, 415"
  })
  void refusesAWrongHeader(String right, String wrong, int status) throws IOException {
    assertRefused(post("/change/plan", APPLY).replace(right, wrong), status);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "command=destroy&layer=r0",
        "command=apply&command=apply",
        "command=move&move=r0",
        "command=maintain&node=--yes",
        "command=snapshot&layer=data&name=a+b",
        "command=%zz"
      })
  void refusesAWrongForm(String form) throws IOException {
    assertRefused(post("/change/plan", form), 400);
  }

  @Test
  void refusesToApproveAnUnknownPlan() throws IOException {
    assertRefused(post("/change/approve", "id=1"), 409);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/change/plan", "/change/approve", "/change/cancel"})
  void theReadOnlyTokenAllowsNoChange(String path) throws IOException {
    assertRefused(post(path, APPLY).replace(token.text(), served.token.text()), 401);
  }

  @Test
  void onlyTheReadOnlyTokenGetsTheMetrics() throws IOException {
    served.show("automatic/witness");
    assertThat(send(served, get("/metrics", served.token))).startsWith("HTTP/1.1 200");
    assertThat(send(served, get("/metrics", token))).startsWith("HTTP/1.1 403");
  }

  @Test
  void aReadOnlyServerHasNoSuchRoutes() throws IOException {
    try (Served readOnly = new Served()) {
      readOnly.show("automatic/witness");
      assertThat(send(readOnly, get("/change/plan", readOnly.token))).startsWith("HTTP/1.1 404");
      assertThat(
              send(readOnly, post("/change/plan", "").replace(token.text(), readOnly.token.text())))
          .startsWith("HTTP/1.1 405");
      assertThat(send(readOnly, get("/live", readOnly.token)))
          .startsWith("HTTP/1.1 200")
          .doesNotContain("<form");
    }
  }
}
