package io.cairn.graph.net;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The public key of an SSH server.
 *
 * @param type as in {@code ssh-ed25519}
 * @param base64 the key itself
 */
public record HostKey(String type, String base64) {
  /** A line of a .pub file, of known_hosts or of ssh-keyscan(1). */
  public static final String REGEX =
      "(?:.* )?(ssh-ed25519|ssh-rsa|ecdsa-sha2-nistp(?:256|384|521)) +([A-Za-z0-9+/]+={0,2})(?: .*)?\\s*";

  private static final Pattern LINE = Pattern.compile(REGEX);

  /** Parses a line; empty if it has no key, or a truncated one. */
  public static Optional<HostKey> parse(String line) {
    Matcher parts = LINE.matcher(line);
    return parts.matches()
        ? Optional.of(new HostKey(parts.group(1), parts.group(2))).filter(HostKey::isWhole)
        : Optional.empty();
  }

  /**
   * Whether the key has its type and one or two more length-prefixed strings (RFC 4253, 6.6; 5656;
   * 8709).
   */
  private boolean isWhole() {
    ByteBuffer blob;
    try {
      blob = ByteBuffer.wrap(Base64.getDecoder().decode(base64));
    } catch (IllegalArgumentException _) {
      return false;
    }
    List<String> strings = new ArrayList<>();
    while (blob.remaining() >= Integer.BYTES) {
      int length = blob.getInt();
      if (length < 0 || length > blob.remaining()) {
        return false;
      }
      byte[] string = new byte[length];
      blob.get(string);
      strings.add(new String(string, StandardCharsets.ISO_8859_1));
    }
    return strings.size() == (type.equals("ssh-ed25519") ? 2 : 3)
        && strings.getFirst().equals(type);
  }

  /** The key as it follows the host name in known_hosts. */
  @Override
  public String toString() {
    return type + " " + base64;
  }
}
