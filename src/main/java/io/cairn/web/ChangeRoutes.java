package io.cairn.web;

import io.cairn.app.change.ChangeRequest;
import io.cairn.app.change.ChangeRunner;
import io.cairn.app.port.UserException;
import io.cairn.web.page.ChangeRegion;
import io.cairn.web.page.Page;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.http.MimeTypes;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;

/** The routes that exist only with {@code --allow-changes}. */
public final class ChangeRoutes {
  private static final String PLAN = "/change/plan";
  private static final String APPROVE = "/change/approve";
  private static final String CANCEL = "/change/cancel";

  /** The longest form has a command and two names. */
  private static final int BODY_BYTES = 1024;

  private final AccessToken token;
  private final ChangeRunner runner;
  private final ChangeRegion region = new ChangeRegion();

  /** The token must differ from the one that only reads. */
  public ChangeRoutes(AccessToken token, ChangeRunner runner) {
    this.token = token;
    this.runner = runner;
  }

  AccessToken token() {
    return token;
  }

  boolean has(String path) {
    return Set.of(PLAN, APPROVE, CANCEL).contains(path);
  }

  /** The change in progress, as an addition to {@link Page#changes}. */
  String progress(Page.Viewer viewer) {
    return region.changes(runner.state(), viewer);
  }

  /** Answers a request whose Host and Origin headers do not name another server. */
  HttpAnswer answer(Request request) {
    // a refused request's body stays unread, so its connection cannot be used again
    return refusal(request)
        .map(refusal -> refusal.with("Connection", "close"))
        .orElseGet(() -> post(request));
  }

  private Optional<HttpAnswer> refusal(Request request) {
    if (!request.getMethod().equals("POST")) {
      return Optional.of(
          HttpAnswer.error(HttpStatus.METHOD_NOT_ALLOWED_405, "A change needs the method POST.")
              .with("Allow", "POST"));
    }
    if (!token.isIn(request)) {
      return Optional.of(
          HttpAnswer.error(
                  HttpStatus.UNAUTHORIZED_401,
                  "This token does not allow changes. Open the link for changes that 'cairn serve' printed.")
              .with("WWW-Authenticate", "Bearer"));
    }
    if (!request.getHeaders().contains(HttpHeader.ORIGIN)) {
      return Optional.of(
          HttpAnswer.error(HttpStatus.FORBIDDEN_403, "A change needs an Origin header."));
    }
    if (request.getLength() < 0 || request.getLength() > BODY_BYTES) {
      return Optional.of(
          HttpAnswer.error(
              HttpStatus.PAYLOAD_TOO_LARGE_413,
              "A form needs a Content-Length of at most " + BODY_BYTES + " bytes."));
    }
    if (MimeTypes.getBaseType(request.getHeaders().get(HttpHeader.CONTENT_TYPE))
        != MimeTypes.Type.FORM_ENCODED) {
      return Optional.of(
          HttpAnswer.error(
              HttpStatus.UNSUPPORTED_MEDIA_TYPE_415, "The body must be a URL-encoded form."));
    }
    return Optional.empty();
  }

  private HttpAnswer post(Request request) {
    Runnable action;
    try {
      action =
          action(
              request.getHttpURI().getPath(),
              ChangeForm.parse(Content.Source.asString(request, StandardCharsets.ISO_8859_1)));
    } catch (IOException _) {
      return HttpAnswer.error(HttpStatus.BAD_REQUEST_400, "The form is incomplete.");
    } catch (UserException e) {
      return HttpAnswer.error(HttpStatus.BAD_REQUEST_400, String.valueOf(e.getMessage()));
    }
    try {
      action.run();
      return HttpAnswer.accepted();
    } catch (UserException e) {
      return HttpAnswer.error(HttpStatus.CONFLICT_409, String.valueOf(e.getMessage()));
    }
  }

  private Runnable action(String path, ChangeForm form) {
    if (path.equals(PLAN)) {
      ChangeRequest change = form.request();
      return () -> runner.plan(change);
    }
    String id = form.id();
    return path.equals(APPROVE) ? () -> runner.approve(id) : () -> runner.cancel(id);
  }
}
