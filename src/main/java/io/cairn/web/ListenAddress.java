package io.cairn.web;

import io.cairn.app.port.UserException;
import java.net.InetAddress;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The server's socket, and the names by which clients may address it. Without TLS it is on
 * loopback.
 *
 * @param port 0 for any free port
 */
public record ListenAddress(InetAddress address, int port, Optional<TlsIdentity> tls) {
  private static final Pattern FORM =
      Pattern.compile("(\\d+(?:\\.\\d+){3}|\\[[0-9A-Fa-f:.]+\\]):(\\d{1,5})");
  private static final int LAST_PORT = 65_535;

  public ListenAddress {
    if (tls.isEmpty() && !address.isLoopbackAddress()) {
      throw new UserException(
          address.getHostAddress()
              + " is not a loopback address, so the token would cross the network in clear text.\n"
              + "Add --tls-cert and --tls-key, or keep the default and forward the port with 'ssh -L'.");
    }
  }

  /** HTTP at {@code ADDRESS:PORT}. */
  public static ListenAddress plain(String text) {
    return parse(text, (address, port) -> new ListenAddress(address, port, Optional.empty()));
  }

  /** HTTPS at {@code ADDRESS:PORT}. */
  public static ListenAddress secure(String text, TlsIdentity tls) {
    return parse(text, (address, port) -> new ListenAddress(address, port, Optional.of(tls)));
  }

  private static ListenAddress parse(
      String text, BiFunction<InetAddress, Integer, ListenAddress> create) {
    Matcher parts = FORM.matcher(text);
    if (!parts.matches()
        || Integer.parseInt(parts.group(2)) > LAST_PORT
        || literal(parts.group(1)).isEmpty()) {
      throw new UserException(
          "--listen "
              + text
              + ": expected an IP address and a port, as in 127.0.0.1:8642 or [::1]:8642.");
    }
    return create.apply(literal(parts.group(1)).orElseThrow(), Integer.parseInt(parts.group(2)));
  }

  private static Optional<InetAddress> literal(String host) {
    try {
      return Optional.of(InetAddress.ofLiteral(host));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  String scheme() {
    return tls.isPresent() ? "https" : "http";
  }

  /** The host for a link: the certificate's first name without a wildcard, or else the address. */
  String host() {
    String host =
        tls.stream()
            .flatMap(identity -> identity.names().stream())
            .filter(name -> !name.startsWith("*"))
            .findFirst()
            .orElseGet(address::getHostAddress);
    return host.contains(":") ? "[" + host + "]" : host;
  }

  /**
   * Whether a Host header, without its port, names this server. Any other name could be a foreign
   * site's that resolves to this address (DNS rebinding).
   */
  boolean isNamed(String host) {
    List<String> names =
        tls.map(TlsIdentity::names).orElseGet(() -> List.of("localhost", address.getHostAddress()));
    return names.stream().anyMatch(name -> matches(name, host.toLowerCase(Locale.ROOT)));
  }

  /** A wildcard stands for exactly one label (RFC 9525, 6.3). */
  private static boolean matches(String name, String host) {
    if (literal(host).isPresent()) {
      return literal(host).equals(literal(name));
    }
    return name.equals(host) || name.equals(host.replaceFirst("^[^.]+\\.", "*."));
  }
}
