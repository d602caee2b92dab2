package io.cairn.web;

import io.cairn.web.page.Page;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.eclipse.jetty.http.HttpException;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.util.Fields;

/**
 * The answer to each request: the access checks, and then a file, the page, the metrics or a
 * change.
 */
public final class Routes {
  /** The version of the format that {@code Metrics} writes. */
  private static final String PROMETHEUS = "text/plain; version=0.0.4; charset=utf-8";

  private final Map<String, HttpAnswer> assets = Assets.load();
  private final ListenAddress address;
  private final AccessToken token;
  private final LatestSurvey latest;
  private final Supplier<String> logs;
  private final Semaphore logReader = new Semaphore(1);
  private final Optional<ChangeRoutes> changes;

  /** Without {@code changes}, the server is read-only. */
  public Routes(
      ListenAddress address,
      AccessToken token,
      LatestSurvey latest,
      Supplier<String> logs,
      Optional<ChangeRoutes> changes) {
    this.changes = changes;
    this.address = address;
    this.token = token;
    this.latest = latest;
    this.logs = logs;
  }

  HttpAnswer answer(Request request) {
    String path = request.getHttpURI().getPath();
    return foreign(request)
        .or(() -> changes.filter(routes -> routes.has(path)).map(routes -> routes.answer(request)))
        .or(() -> notReading(request))
        .or(() -> Optional.ofNullable(assets.get(path)))
        .orElseGet(() -> withToken(request));
  }

  private Optional<HttpAnswer> foreign(Request request) {
    HttpFields headers = request.getHeaders();
    String host = Objects.requireNonNullElse(headers.get(HttpHeader.HOST), "");
    // the port may differ, as behind 'ssh -L'
    if (!address.isNamed(host.replaceFirst(":\\d+$", ""))) {
      return Optional.of(
          HttpAnswer.error(
              HttpStatus.MISDIRECTED_REQUEST_421, "The Host header does not name this server."));
    }
    String own = address.scheme() + "://" + host;
    if (!headers.getValuesList(HttpHeader.ORIGIN).stream().allMatch(own::equalsIgnoreCase)) {
      return Optional.of(
          HttpAnswer.error(HttpStatus.FORBIDDEN_403, "Requests from another origin are refused."));
    }
    return Optional.empty();
  }

  private static Optional<HttpAnswer> notReading(Request request) {
    if (request.getLength() > 0 || request.getHeaders().contains(HttpHeader.TRANSFER_ENCODING)) {
      return Optional.of(
          HttpAnswer.error(HttpStatus.PAYLOAD_TOO_LARGE_413, "This request may not have a body.")
              .with("Connection", "close"));
    }
    if (!Set.of("GET", "HEAD").contains(request.getMethod())) {
      return Optional.of(
          HttpAnswer.error(HttpStatus.METHOD_NOT_ALLOWED_405, "This address is read-only.")
              .with("Allow", "GET, HEAD"));
    }
    return Optional.empty();
  }

  private HttpAnswer withToken(Request request) {
    boolean mayChange = changes.filter(routes -> routes.token().isIn(request)).isPresent();
    if (!mayChange && !token.isIn(request)) {
      return HttpAnswer.error(
              HttpStatus.UNAUTHORIZED_401,
              "The token is missing or wrong. Open the link that 'cairn serve' printed.")
          .with("WWW-Authenticate", "Bearer");
    }
    return switch (request.getHttpURI().getPath()) {
      case "/live" -> live(request, mayChange);
      case "/logs" -> logs(request);
      // so that the token for changes never ends up in the configuration of Prometheus
      case "/metrics" ->
          mayChange
              ? HttpAnswer.error(HttpStatus.FORBIDDEN_403, "The metrics need the read-only token.")
              : metrics();
      default -> HttpAnswer.error(HttpStatus.NOT_FOUND_404, "There is no such page.");
    };
  }

  /** One request at a time, since each logs in to all nodes. */
  private HttpAnswer logs(Request request) {
    // a node that hangs outlasts the idle timeout
    request.addIdleTimeoutListener(_ -> false);
    if (!logReader.tryAcquire()) {
      return HttpAnswer.error(
          HttpStatus.TOO_MANY_REQUESTS_429, "The logs are being read. Try again in a moment.");
    }
    try {
      return HttpAnswer.ok(HttpAnswer.TEXT, logs.get());
    } finally {
      logReader.release();
    }
  }

  private HttpAnswer metrics() {
    return latest
        .metrics()
        .map(text -> HttpAnswer.ok(PROMETHEUS, text))
        .orElseGet(
            () ->
                HttpAnswer.error(HttpStatus.SERVICE_UNAVAILABLE_503, "There is no recent survey."));
  }

  private HttpAnswer live(Request request, boolean mayChange) {
    Fields query;
    try {
      query = Request.extractQueryParameters(request);
    } catch (IllegalArgumentException | IllegalStateException | HttpException.RuntimeException _) {
      return HttpAnswer.error(HttpStatus.BAD_REQUEST_400, "The query is malformed.");
    }
    Page.Viewer viewer =
        new Page.Viewer(
            Objects.requireNonNullElse(query.getValue("layer"), ""),
            Objects.requireNonNullElse(query.getValue("fail"), ""),
            Set.copyOf(query.getValuesOrEmpty("have")),
            mayChange);
    String change = changes.map(routes -> routes.progress(viewer)).orElse("");
    return latest
        .page()
        .map(
            page ->
                HttpAnswer.ok(HttpAnswer.HTML, page.changes(viewer) + change)
                    .with("Cairn-Surveyed", page.time().toEpochMilli())
                    .with("Cairn-Now", latest.now().toEpochMilli())
                    .with("Cairn-Lifetime", latest.lifetime().toMillis()))
        .orElseGet(
            () -> HttpAnswer.error(HttpStatus.SERVICE_UNAVAILABLE_503, latest.placeholder()));
  }
}
