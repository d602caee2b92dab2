package io.cairn.web;

import io.cairn.app.port.UserException;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.AbstractConnectionFactory;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.util.thread.QueuedThreadPool;

/** The listening socket, with the limits and the security headers of every request. */
public final class WebServer implements AutoCloseable {
  private static final int HEADER_BYTES = 8192;
  private static final int CONNECTIONS = 200;
  private static final int THREADS = 16;
  private static final Duration IDLE = Duration.ofSeconds(30);

  private static final Map<String, String> HEADERS =
      Map.of(
          "Content-Security-Policy",
          "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self';"
              + " base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
          "X-Content-Type-Options",
          "nosniff",
          "Referrer-Policy",
          "no-referrer",
          "Cross-Origin-Resource-Policy",
          "same-origin",
          "Cross-Origin-Opener-Policy",
          "same-origin",
          "Cache-Control",
          "no-store");

  private final Server server = new Server(new QueuedThreadPool(THREADS, 2));
  private final ServerConnector connector;
  private final ListenAddress address;

  /**
   * Starts to listen.
   *
   * @param bugs receives each exception that a request causes; the client learns no details
   */
  public WebServer(ListenAddress address, Routes routes, Consumer<RuntimeException> bugs) {
    this.address = address;
    this.connector = connector(server, address);
    server.addConnector(connector);
    server.addBean(new NetworkConnectionLimit(CONNECTIONS, server));
    server.setHandler(
        new Handler.Abstract() {
          @Override
          public boolean handle(Request request, Response response, Callback callback) {
            return send(answer(routes, request, bugs), response, callback);
          }
        });
    // Jetty's own error page repeats parts of the request
    server.setErrorHandler(
        (_, response, callback) ->
            send(
                HttpAnswer.error(response.getStatus(), HttpStatus.getMessage(response.getStatus())),
                response,
                callback));
    start();
  }

  private static ServerConnector connector(Server server, ListenAddress address) {
    HttpConfiguration http = new HttpConfiguration();
    http.setRequestHeaderSize(HEADER_BYTES);
    http.setSendServerVersion(false);
    // Routes checks the Host header, with and without TLS
    http.addCustomizer(new SecureRequestCustomizer(false));
    ServerConnector connector =
        new ServerConnector(
            server,
            1,
            1,
            AbstractConnectionFactory.getFactories(
                address.tls().map(WebServer::tls).orElse(null), new HttpConnectionFactory(http)));
    connector.setHost(address.address().getHostAddress());
    connector.setPort(address.port());
    connector.setIdleTimeout(IDLE.toMillis());
    return connector;
  }

  private static SslContextFactory.Server tls(TlsIdentity identity) {
    SslContextFactory.Server tls = new SslContextFactory.Server();
    tls.setKeyStore(identity.store());
    tls.setKeyStorePassword("");
    tls.setRenegotiationAllowed(false);
    return tls;
  }

  private void start() {
    try {
      server.start();
    } catch (IOException e) {
      close();
      throw new UserException(
          "cannot listen on port %d of %s: %s. Choose another with --listen."
              .formatted(
                  address.port(),
                  address.address().getHostAddress(),
                  Objects.requireNonNullElse(e.getCause(), e).getMessage()),
          e);
    } catch (Exception e) {
      close();
      throw new IllegalStateException("the web server did not start", e);
    }
  }

  private static HttpAnswer answer(
      Routes routes, Request request, Consumer<RuntimeException> bugs) {
    try {
      return routes.answer(request);
    } catch (RuntimeException e) {
      bugs.accept(e);
      return HttpAnswer.error(
          HttpStatus.INTERNAL_SERVER_ERROR_500,
          "This is a bug in Cairn; the output of 'cairn serve' has the details.");
    }
  }

  private static boolean send(HttpAnswer answer, Response response, Callback callback) {
    response.setStatus(answer.status());
    HEADERS.forEach(response.getHeaders()::put);
    answer.headers().forEach(response.getHeaders()::put);
    response.getHeaders().put(HttpHeader.CONTENT_TYPE, answer.type());
    Content.Sink.write(response, true, answer.body(), callback);
    return true;
  }

  /** As in {@code http://127.0.0.1:8642/}. */
  public String url() {
    return "%s://%s:%d/".formatted(address.scheme(), address.host(), connector.getLocalPort());
  }

  /** The URL with the token in its fragment, which a browser sends to no server or proxy. */
  public String link(AccessToken token) {
    return url() + "#token=" + token.text();
  }

  @Override
  public void close() {
    try {
      server.stop();
    } catch (Exception e) {
      throw new IllegalStateException("the web server did not stop", e);
    }
  }
}
