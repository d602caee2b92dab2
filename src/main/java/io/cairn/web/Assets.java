package io.cairn.web;

import io.cairn.view.diagram.DiagramStyle;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;

/** The files that are the same for every cluster, and therefore need no token. */
final class Assets {
  private static final String CSS = "text/css; charset=utf-8";
  private static final String SCRIPT = "text/javascript; charset=utf-8";

  private Assets() {}

  /** The files by their paths. No other path reaches the class path or the file system. */
  static Map<String, HttpAnswer> load() {
    return Map.of(
        "/", resource("index.html", HttpAnswer.HTML),
        "/page.css", resource("page.css", CSS),
        "/diagram.css", HttpAnswer.ok(CSS, DiagramStyle.CSS),
        "/page.js", resource("page.js", SCRIPT),
        "/changes.js", resource("changes.js", SCRIPT),
        "/icon.svg", resource("icon.svg", "image/svg+xml"),
        "/htmx.js",
            resource("/META-INF/resources/webjars/htmx.org/2.0.10/dist/htmx.min.js", SCRIPT));
  }

  private static HttpAnswer resource(String name, String type) {
    try (InputStream input = Objects.requireNonNull(Assets.class.getResourceAsStream(name), name)) {
      return HttpAnswer.ok(type, new String(input.readAllBytes(), StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
