package io.cairn.provider.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.provider.lab.local.LocalCommand;
import io.cairn.provider.lab.local.Processes;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Needs Debian's archive, but no VM. */
@Tag("lab")
@Tag("lab-vms")
class LabRegistryTest {
  @Test
  void servesWhileItIsOnAndEndsWithTheLab(@TempDir Path directory) throws IOException {
    LabDirectory lab = new LabDirectory(directory.resolve("lab"), directory);
    LabRegistry registry = new LabRegistry(lab);
    registry.create(new RegistryStore(directory.resolve("images"), _ -> {}).directory());
    try {
      registry.start();
      assertThat(catalog(lab)).contains("library/adminer", "library/busybox", "library/postgres");
      registry.stop();
      assertThat(catalog(lab)).contains("Connection refused");
      registry.start();
      assertThat(catalog(lab)).contains("200 OK");
    } finally {
      Processes.of(lab.path()).end();
    }
    assertThat(catalog(lab)).contains("Connection refused");
  }

  private static String catalog(LabDirectory lab) {
    String request =
        "printf 'GET /v2/_catalog HTTP/1.0\\r\\n\\r\\n' | socat -t 30 - UNIX-CONNECT:\"$0\",shut-none";
    return LocalCommand.of("sh", "-c", request, lab.registrySocket().toString())
        .run(_ -> {})
        .output();
  }
}
