package io.cairn.provider.openstack;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;

/** The fingerprint that Nova lists for a key pair (nova/crypto.py, generate_fingerprint). */
final class KeyFingerprint {
  private KeyFingerprint() {}

  /** As {@code ssh-keygen -l -E md5} prints it; empty if the text is not an OpenSSH public key. */
  static Optional<String> of(String publicKey) {
    String[] words = publicKey.strip().split("\\s+", -1);
    if (words.length < 2) {
      return Optional.empty();
    }
    try {
      byte[] digest = MessageDigest.getInstance("MD5").digest(Base64.getDecoder().decode(words[1]));
      return Optional.of(HexFormat.ofDelimiter(":").formatHex(digest));
    } catch (IllegalArgumentException | NoSuchAlgorithmException _) {
      return Optional.empty();
    }
  }
}
