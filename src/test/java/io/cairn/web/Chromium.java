package io.cairn.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** One tab of Debian's Chromium, headless, driven by the Chrome DevTools Protocol. */
final class Chromium implements AutoCloseable {
  private static final Duration LIMIT = Duration.ofSeconds(45);
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Process process;
  private final HttpClient client =
      HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).build();
  private final WebSocket socket;
  private final Map<Integer, CompletableFuture<JsonNode>> replies = new ConcurrentHashMap<>();
  private final List<String> errors = new CopyOnWriteArrayList<>();
  private int calls;
  private String session = "";

  Chromium(Path profile) throws IOException {
    ProcessBuilder command =
        new ProcessBuilder(
                "chromium",
                "--headless",
                // the tests run as root, which the sandbox refuses
                "--no-sandbox",
                "--disable-gpu",
                "--disable-dev-shm-usage",
                "--hide-scrollbars",
                // no name resolves, so the page must work without the internet
                "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
                "--no-proxy-server",
                "--disable-background-networking",
                "--disable-component-update",
                "--no-first-run",
                "--remote-debugging-port=0",
                "--user-data-dir=" + profile,
                "about:blank")
            .redirectErrorStream(true)
            .redirectOutput(profile.resolve("log").toFile());
    command.environment().put("TMPDIR", profile.toString());
    process = command.start();
    try {
      Path portFile = profile.resolve("DevToolsActivePort");
      until(
          () -> lines(portFile).size() == 2,
          () -> "Chromium did not start: " + lines(profile.resolve("log")));
      socket =
          client
              .newWebSocketBuilder()
              .buildAsync(
                  URI.create("ws://127.0.0.1:" + String.join("", lines(portFile))), new Listener())
              .join();
    } catch (RuntimeException | AssertionError e) {
      process.destroy();
      throw e;
    }
  }

  private static List<String> lines(Path file) {
    try {
      return Files.exists(file) ? Files.readAllLines(file) : List.of();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Opens the URL in a new tab of that size and colour scheme, and closes the former tab. */
  void open(String url, int width, int height, String scheme) {
    if (!session.isEmpty()) {
      call("Page.close", Map.of());
      session = "";
    }
    String target =
        call("Target.createTarget", Map.of("url", "about:blank")).path("targetId").asString("");
    session =
        call("Target.attachToTarget", Map.of("targetId", target, "flatten", true))
            .path("sessionId")
            .asString("");
    errors.clear();
    call("Log.enable", Map.of());
    call("Runtime.enable", Map.of());
    call(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
    call(
        "Emulation.setEmulatedMedia",
        Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
    call("Page.navigate", Map.of("url", url));
  }

  /** The value of a JavaScript expression, as text. */
  String eval(String expression) {
    JsonNode reply =
        call("Runtime.evaluate", Map.of("expression", expression, "returnByValue", true));
    assertThat(reply.has("exceptionDetails")).as("%s: %s", expression, reply).isFalse();
    return reply.path("result").path("value").asString("");
  }

  /** The visible text of the page. */
  String text() {
    return eval("document.body?.innerText ?? ''");
  }

  void awaitText(String words) {
    until(() -> text().contains(words), () -> "no '" + words + "' in: " + text() + errors);
  }

  void await(String condition) {
    until(
        () -> eval("Boolean(" + condition + ")").equals("true"),
        () -> "not true: " + condition + errors);
  }

  /** Presses a key, given by its name and its Windows virtual key code. */
  void press(String key, int code) {
    for (String type : List.of("keyDown", "keyUp")) {
      call(
          "Input.dispatchKeyEvent",
          Map.of("type", type, "key", key, "windowsVirtualKeyCode", code));
    }
  }

  /** Presses Enter with its character, without which it activates no button. */
  void pressEnter() {
    call(
        "Input.dispatchKeyEvent",
        Map.of("type", "keyDown", "key", "Enter", "windowsVirtualKeyCode", 13, "text", "\r"));
    call(
        "Input.dispatchKeyEvent",
        Map.of("type", "keyUp", "key", "Enter", "windowsVirtualKeyCode", 13));
  }

  /** Script errors, violations of the content security policy, and failed requests. */
  List<String> errors() {
    return List.copyOf(errors);
  }

  /** Writes target/screenshots/NAME.png. */
  void screenshot(String name) throws IOException {
    Path directory = Files.createDirectories(Path.of("target/screenshots"));
    Files.write(
        directory.resolve(name + ".png"),
        Base64.getDecoder()
            .decode(call("Page.captureScreenshot", Map.of()).path("data").asString("")));
  }

  private JsonNode call(String method, Map<String, Object> parameters) {
    int id = ++calls;
    CompletableFuture<JsonNode> reply = new CompletableFuture<>();
    replies.put(id, reply);
    ObjectNode request = JSON.createObjectNode().put("id", id).put("method", method);
    request.set("params", JSON.valueToTree(parameters));
    if (!session.isEmpty()) {
      request.put("sessionId", session);
    }
    socket.sendText(request.toString(), true).join();
    JsonNode answer = reply.orTimeout(LIMIT.toSeconds(), TimeUnit.SECONDS).join();
    assertThat(answer.has("error")).as("%s: %s", method, answer).isFalse();
    return answer.path("result");
  }

  private static void until(BooleanSupplier condition, Supplier<String> failure) {
    long end = System.nanoTime() + LIMIT.toNanos();
    while (!condition.getAsBoolean()) {
      assertThat(end - System.nanoTime()).withFailMessage(failure).isPositive();
      LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
    }
  }

  private final class Listener implements WebSocket.Listener {
    private final StringBuilder text = new StringBuilder();

    @Override
    public CompletionStage<?> onText(WebSocket from, CharSequence part, boolean isLast) {
      text.append(part);
      if (isLast) {
        receive(text.toString());
        text.setLength(0);
      }
      from.request(1);
      return CompletableFuture.completedFuture(null);
    }

    private void receive(String json) {
      JsonNode message = JSON.readTree(json);
      Optional.ofNullable(replies.remove(message.path("id").asInt(0)))
          .ifPresent(reply -> reply.complete(message));
      if (message.path("method").asString("").equals("Runtime.exceptionThrown")
          || message.at("/params/entry/level").asString("").equals("error")
          || message.at("/params/type").asString("").equals("error")) {
        errors.add(json);
      }
    }
  }

  /** Waits for the helper processes too, which write to the profile until they end. */
  @Override
  public void close() {
    List<ProcessHandle> all =
        Stream.concat(process.descendants(), Stream.of(process.toHandle())).toList();
    socket.abort();
    client.shutdownNow();
    all.forEach(ProcessHandle::destroyForcibly);
    // a zombie that nobody reaps is still alive, but has no command
    until(
        () -> all.stream().allMatch(one -> one.info().command().isEmpty()),
        () -> "Chromium did not end");
  }
}
