package io.cairn.web;

import io.cairn.app.port.UserException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;

/** The secret that a client presents as a bearer token (RFC 6750, 2.1). */
public final class AccessToken {
  private static final int RANDOM_BYTES = 24;
  private static final int LONGEST = 256;

  /** Characters that need no escaping in a URL; 32 hexadecimal digits are 128 bits. */
  private static final Pattern FORM = Pattern.compile("[A-Za-z0-9_-]{32," + LONGEST + "}");

  private static final String SCHEME = "Bearer ";

  private final String text;

  private AccessToken(String text) {
    this.text = text;
  }

  public static AccessToken random() {
    byte[] bytes = new byte[RANDOM_BYTES];
    new SecureRandom().nextBytes(bytes);
    return new AccessToken(Base64.getUrlEncoder().encodeToString(bytes));
  }

  /** The token in that file; a missing file is created with a random one. */
  public static AccessToken in(Path file) {
    try {
      return Files.exists(file) ? read(file) : create(file);
    } catch (IOException e) {
      throw new UserException("the token file " + file + " cannot be used: " + e, e);
    }
  }

  private static AccessToken create(Path file) throws IOException {
    AccessToken token = random();
    Files.createFile(
        file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    Files.writeString(file, token.text + "\n");
    return token;
  }

  private static AccessToken read(Path file) throws IOException {
    Set<PosixFilePermission> mode = Files.getPosixFilePermissions(file);
    if (mode.contains(PosixFilePermission.OTHERS_READ)
        || mode.contains(PosixFilePermission.OTHERS_WRITE)) {
      throw new UserException(
          "every user has access to the token in %1$s. Run: chmod o= %1$s".formatted(file));
    }
    try (InputStream input = Files.newInputStream(file)) {
      String text = new String(input.readNBytes(2 * LONGEST), StandardCharsets.US_ASCII).strip();
      if (!FORM.matcher(text).matches()) {
        throw new UserException(
            "%s does not contain a token: 32 to %d letters, digits, '-' or '_'. Name a file that does not exist, and Cairn creates it."
                .formatted(file, LONGEST));
      }
      return new AccessToken(text);
    }
  }

  /** Whether an Authorization header has this token; the comparison takes constant time. */
  boolean isIn(String authorization) {
    return authorization.regionMatches(true, 0, SCHEME, 0, SCHEME.length())
        && MessageDigest.isEqual(
            text.getBytes(StandardCharsets.UTF_8),
            authorization.substring(SCHEME.length()).getBytes(StandardCharsets.UTF_8));
  }

  boolean isIn(Request request) {
    return isIn(Objects.requireNonNullElse(request.getHeaders().get(HttpHeader.AUTHORIZATION), ""));
  }

  public boolean isSameAs(AccessToken other) {
    return text.equals(other.text);
  }

  String text() {
    return text;
  }
}
