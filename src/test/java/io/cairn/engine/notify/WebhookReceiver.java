package io.cairn.engine.notify;

import static io.cairn.shell.Jackson.JSON;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import tools.jackson.databind.JsonNode;

/** An HTTP server on loopback that keeps the messages that it accepts. */
public final class WebhookReceiver implements AutoCloseable {
  /**
   * An accepted request.
   *
   * @param commandLines those of the test's processes while the request was under way
   */
  public record Request(String path, Headers headers, JsonNode body, List<String> commandLines) {}

  private final HttpServer server;
  private final Queue<Request> accepted = new ConcurrentLinkedQueue<>();
  private final Queue<Integer> refusals = new ConcurrentLinkedQueue<>();

  public WebhookReceiver() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.start();
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      JsonNode body = JSON.readTree(exchange.getRequestBody().readAllBytes());
      Integer refusal = refusals.poll();
      if (refusal == null) {
        accepted.add(
            new Request(
                exchange.getRequestURI().toString(),
                exchange.getRequestHeaders(),
                body,
                ProcessHandle.current()
                    .descendants()
                    .flatMap(process -> process.info().commandLine().stream())
                    .toList()));
      }
      exchange.getResponseHeaders().add("Location", "/elsewhere");
      exchange.sendResponseHeaders(refusal == null ? 200 : refusal, -1);
    }
  }

  /** Answers the next requests with these HTTP status codes. */
  public void refuse(Integer... codes) {
    refusals.addAll(List.of(codes));
  }

  public int port() {
    return server.getAddress().getPort();
  }

  public String url() {
    return "http://127.0.0.1:" + port();
  }

  public List<Request> requests() {
    return List.copyOf(accepted);
  }

  /** That field of each accepted message. */
  public List<String> all(String field) {
    return accepted.stream().map(request -> request.body().path(field).asString()).toList();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
