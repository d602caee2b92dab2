package io.cairn.graph;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** The SHA-256 digest of bytes, or of a text in UTF-8. */
public final class Sha256 {
  private Sha256() {}

  public static byte[] bytes(String text) {
    return digest(text.getBytes(StandardCharsets.UTF_8));
  }

  private static byte[] digest(byte[] content) {
    try {
      return MessageDigest.getInstance("SHA-256").digest(content);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java has SHA-256 (java.security.MessageDigest)", e);
    }
  }

  /** The digest in hexadecimal, as sha256sum(1) prints it. */
  public static String hex(String text) {
    return HexFormat.of().formatHex(bytes(text));
  }

  public static String hex(byte[] content) {
    return HexFormat.of().formatHex(digest(content));
  }
}
