package io.cairn.graph.net;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The address and protocol of a readiness check, from a port number or a URL.
 *
 * @param isGuessed whether the protocol was inferred from a bare port number
 * @param host a name or an address, IPv6 without brackets; empty for the layer's own address
 * @param path with its query, for HTTP; {@code /} otherwise
 */
public record Endpoint(
    Protocol protocol, boolean isGuessed, Optional<String> host, int port, String path) {
  private static final Pattern LIKE_URL = Pattern.compile("[A-Za-z][A-Za-z0-9+.-]*://.*");

  private static final Pattern HOST_AND_PORT =
      Pattern.compile("(?:[A-Za-z0-9._-]*|\\[[0-9A-Fa-f:.]+]):\\d+");

  // RFC 3986, section 3, without user information (no secret is passed to a node) and fragment
  private static final Pattern URL =
      Pattern.compile(
          "(?<scheme>[A-Za-z]+)://"
              + "(?:(?<name>[A-Za-z0-9][A-Za-z0-9._-]*)|\\[(?<ipv6>[0-9A-Fa-f:.]+)])?"
              + "(?::(?<port>\\d{1,5}))?"
              + "(?<path>/[!-~&&[^#]]*)?");

  /** The protocols that a readiness check supports. */
  public enum Protocol {
    POSTGRESQL(5432, "postgresql", "postgres"),
    MYSQL(3306, "mysql", "mariadb"),
    REDIS(6379, "redis", "valkey"),
    HTTP(80, "http"),
    HTTPS(443, "https"),
    /** Any other: the server has to accept a connection. It has no default port. */
    TCP(0, "tcp");

    private final int port;
    private final String schemes;

    Protocol(int port, String... schemes) {
      this.port = port;
      this.schemes = String.join("|", schemes);
    }

    /** As in {@code postgresql}. */
    public String scheme() {
      return name().toLowerCase(Locale.ROOT);
    }

    private static Optional<Protocol> ofScheme(String scheme) {
      return Arrays.stream(values())
          .filter(protocol -> scheme.toLowerCase(Locale.ROOT).matches(protocol.schemes))
          .findFirst();
    }

    private static Protocol ofPort(int port) {
      return switch (port) {
        case 5432 -> POSTGRESQL;
        case 3306 -> MYSQL;
        case 6379 -> REDIS;
        case 80, 8080 -> HTTP;
        case 443, 8443 -> HTTPS;
        default -> TCP;
      };
    }
  }

  /** Parses a port number, a host with a port, or a URL; empty for anything else. */
  public static Optional<Endpoint> parse(String text) {
    if (text.matches("\\d{1,5}")) {
      int port = Integer.parseInt(text);
      return Optional.of(new Endpoint(Protocol.ofPort(port), true, Optional.empty(), port, "/"));
    }
    if (HOST_AND_PORT.matcher(text).matches()) {
      return parse("tcp://" + text)
          .map(at -> new Endpoint(Protocol.ofPort(at.port), true, at.host, at.port, "/"));
    }
    Matcher url = URL.matcher(text);
    return url.matches()
        ? Protocol.ofScheme(url.group("scheme")).flatMap(protocol -> of(protocol, url))
        : Optional.empty();
  }

  private static Optional<Endpoint> of(Protocol protocol, Matcher url) {
    Optional<String> ipv6 = Optional.ofNullable(url.group("ipv6"));
    Optional<String> host = Optional.ofNullable(url.group("name")).or(() -> ipv6);
    int port = Optional.ofNullable(url.group("port")).map(Integer::valueOf).orElse(protocol.port);
    String path = Optional.ofNullable(url.group("path")).orElse("/");
    boolean isValid =
        port >= 1
            && port <= 65_535
            && (path.equals("/") || protocol == Protocol.HTTP || protocol == Protocol.HTTPS)
            && ipv6.map(text -> IpAddress.parse(text).isPresent()).orElse(true);
    return isValid
        ? Optional.of(new Endpoint(protocol, false, host, port, path))
        : Optional.empty();
  }

  /** Whether the text begins as a URL does or is a host with a port, valid or not. */
  public static boolean looksLikeUrl(String text) {
    return LIKE_URL.matcher(text).matches() || HOST_AND_PORT.matcher(text).matches();
  }

  /** Whether the URL names a loopback address. */
  public boolean isLoopback() {
    return host.filter(IpAddress::namesLoopback).isPresent();
  }

  /** The value of HTTP's Host header (RFC 9110, section 7.2); empty without a host. */
  public Optional<String> authority() {
    return host.map(name -> name.contains(":") ? "[" + name + "]" : name)
        .map(name -> port == protocol.port ? name : name + ":" + port);
  }
}
