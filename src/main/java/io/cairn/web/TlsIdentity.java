package io.cairn.web;

import io.cairn.app.port.UserException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The server's certificate and key.
 *
 * @param store holds both, in memory, under an empty password
 * @param names the certificate's DNS names and IP addresses, in lower case
 */
public record TlsIdentity(KeyStore store, List<String> names) {
  private static final Pattern PKCS8 =
      Pattern.compile("-----BEGIN PRIVATE KEY-----([A-Za-z0-9+/=\\s]+)-----END PRIVATE KEY-----");

  /** The tags of dNSName and iPAddress in a GeneralName (RFC 5280, 4.2.1.6). */
  private static final Set<Integer> HOST_TAGS = Set.of(2, 7);

  public TlsIdentity {
    names = List.copyOf(names);
  }

  /** Reads two PEM files, and verifies that the key belongs to the first certificate. */
  public static TlsIdentity read(Path certificateFile, Path keyFile) {
    try (InputStream input = Files.newInputStream(certificateFile)) {
      X509Certificate[] chain =
          CertificateFactory.getInstance("X.509")
              .generateCertificates(input)
              .toArray(X509Certificate[]::new);
      if (chain.length == 0) {
        throw new UserException(certificateFile + " contains no certificate.");
      }
      PrivateKey key = key(keyFile, chain[0].getPublicKey().getAlgorithm());
      if (!isPair(key, chain[0])) {
        throw new UserException(
            keyFile + " is not the key of the first certificate in " + certificateFile + ".");
      }
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(null, null);
      store.setKeyEntry("cairn", key, new char[0], chain);
      return new TlsIdentity(store, names(chain[0], certificateFile));
    } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
      throw new UserException(
          "%s and %s cannot be used for TLS: %s".formatted(certificateFile, keyFile, e), e);
    }
  }

  private static PrivateKey key(Path file, String algorithm)
      throws IOException, GeneralSecurityException {
    Matcher pem = PKCS8.matcher(Files.readString(file, StandardCharsets.ISO_8859_1));
    if (!pem.find()) {
      throw new UserException(
          "%1$s contains no unencrypted PKCS #8 key (BEGIN PRIVATE KEY). To convert a key: openssl pkey -in %1$s -out NEW"
              .formatted(file));
    }
    return KeyFactory.getInstance(algorithm)
        .generatePrivate(new PKCS8EncodedKeySpec(Base64.getMimeDecoder().decode(pem.group(1))));
  }

  /** With a wrong key the server would start, and every handshake would fail. */
  private static boolean isPair(PrivateKey key, X509Certificate certificate)
      throws GeneralSecurityException {
    Signature signature =
        Signature.getInstance(
            switch (key.getAlgorithm()) {
              case "RSA" -> "SHA256withRSA";
              case "EC" -> "SHA256withECDSA";
              default -> key.getAlgorithm();
            });
    signature.initSign(key);
    byte[] signed = signature.sign();
    signature.initVerify(certificate.getPublicKey());
    return signature.verify(signed);
  }

  private static List<String> names(X509Certificate certificate, Path file)
      throws GeneralSecurityException {
    List<String> names =
        Stream.ofNullable(certificate.getSubjectAlternativeNames())
            .flatMap(Collection::stream)
            .filter(name -> HOST_TAGS.contains((Integer) name.getFirst()))
            .map(name -> name.get(1).toString().toLowerCase(Locale.ROOT))
            .toList();
    if (names.isEmpty()) {
      throw new UserException(
          file + " has no DNS name or IP address in its subjectAltName; browsers require one.");
    }
    return names;
  }
}
