package io.cairn.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cairn.app.port.UserException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The checks of --listen and of the TLS files. No socket is opened. */
class ListenAddressTest {
  /** A self-signed certificate in cert.pem, with its key in key.pem. */
  static TlsIdentity identity(Path folder, String key, String names) throws Exception {
    String command =
        "openssl req -x509 -nodes -subj /CN=test -out cert.pem -keyout key.pem -newkey "
            + key
            + (names.isEmpty() ? "" : " -addext subjectAltName=" + names);
    Process openssl =
        new ProcessBuilder(command.split(" "))
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(openssl.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(openssl.waitFor()).as(output).isZero();
    return TlsIdentity.read(folder.resolve("cert.pem"), folder.resolve("key.pem"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"0.0.0.0:8642", "[::]:8642", "192.0.2.1:8642"})
  void anotherAddressThanLoopbackNeedsTls(String address) {
    assertThatThrownBy(() -> ListenAddress.plain(address))
        .isInstanceOf(UserException.class)
        .hasMessageContaining("--tls-cert");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "8642",
        "localhost:8642",
        "127.0.0.1",
        "127.0.0.1:65536",
        "127.0.0.256:1",
        "::1:8642"
      })
  void refusesWhatIsNoAddressWithAPort(String address) {
    assertThatThrownBy(() -> ListenAddress.plain(address))
        .isInstanceOf(UserException.class)
        .hasMessageContaining("expected an IP address and a port");
  }

  @Test
  void anIpv6AddressHasSeveralSpellings() {
    ListenAddress address = ListenAddress.plain("[::1]:0");
    assertThat(List.of("[::1]", address.host(), "localhost")).allMatch(address::isNamed);
  }

  @Test
  void withTlsTheCertificateHasTheNames(@TempDir Path folder) throws Exception {
    ListenAddress address =
        ListenAddress.secure(
            "0.0.0.0:8642",
            identity(folder, "ed25519", "DNS:*.ops.example,DNS:Cairn.example,IP:192.0.2.1"));
    assertThat(address.host()).isEqualTo("cairn.example");
    assertThat(List.of("cairn.example", "a.ops.example", "192.0.2.1")).allMatch(address::isNamed);
    assertThat(List.of("localhost", "ops.example", "a.b.ops.example", "0.0.0.0", ""))
        .noneMatch(address::isNamed);
  }

  @Test
  void refusesUnusableTlsFiles(@TempDir Path one, @TempDir Path other) throws Exception {
    identity(one, "ed25519", "DNS:cairn.example");
    Path certificate = one.resolve("cert.pem");
    assertThatThrownBy(() -> identity(other, "ed25519", "")).hasMessageContaining("subjectAltName");
    assertThatThrownBy(() -> TlsIdentity.read(certificate, other.resolve("key.pem")))
        .hasMessageContaining("is not the key of");
    assertThatThrownBy(() -> TlsIdentity.read(certificate, certificate))
        .hasMessageContaining("openssl pkey");
    assertThatThrownBy(() -> TlsIdentity.read(one.resolve("key.pem"), certificate))
        .isInstanceOf(UserException.class);
    assertThatThrownBy(() -> TlsIdentity.read(one.resolve("missing"), certificate))
        .isInstanceOf(UserException.class);
  }
}
