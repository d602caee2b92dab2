package io.cairn.provider.lab;

import io.cairn.provider.lab.local.LabFailure;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import tools.jackson.databind.JsonNode;

/**
 * The saving of a paused VM's state to a file, and its loading (QEMU, docs/devel/migration.rst).
 */
final class Migration {
  /** Starts a QEMU that waits for {@link #load}, and stays paused after it. */
  static final List<String> INCOMING = List.of("-incoming", "defer", "-S");

  private static final Duration LIMIT = Duration.ofMinutes(3);
  private static final long BYTES_PER_SECOND = 10L << 30;

  /** The location of the VM's memory. */
  enum Memory {
    /** In the file that backs it; the state holds only the devices. */
    IN_ITS_FILE,
    /** In the state. */
    INCLUDED
  }

  private Migration() {}

  /** The VM's disks are flushed and closed for writing until it is continued. */
  static void save(Qmp qmp, Path file, Memory memory) {
    keep(qmp, memory);
    qmp.execute("migrate-set-parameters", Map.of("max-bandwidth", BYTES_PER_SECOND));
    qmp.execute("migrate", Map.of("uri", "exec:cat > " + quoted(file)));
    await(() -> isSaved(qmp), "save a node to " + file);
  }

  static void load(Qmp qmp, Path file, Memory memory) {
    keep(qmp, memory);
    qmp.execute("migrate-incoming", Map.of("uri", "exec:cat " + quoted(file)));
    await(
        () ->
            !qmp.execute("query-status", Map.of()).path("status").asString("").equals("inmigrate"),
        "load " + file);
  }

  private static String quoted(Path file) {
    return "'" + file.toString().replace("'", "'\\''") + "'";
  }

  private static void keep(Qmp qmp, Memory memory) {
    Map<String, Object> ignoreShared =
        Map.of("capability", "x-ignore-shared", "state", memory == Memory.IN_ITS_FILE);
    qmp.execute("migrate-set-capabilities", Map.of("capabilities", List.of(ignoreShared)));
  }

  private static boolean isSaved(Qmp qmp) {
    JsonNode answer = qmp.execute("query-migrate", Map.of());
    String status = answer.path("status").asString("");
    if (status.equals("failed")) {
      throw new LabFailure("QEMU could not save a node: " + answer);
    }
    return status.equals("completed");
  }

  private static void await(BooleanSupplier isDone, String purpose) {
    Instant end = Instant.now().plus(LIMIT);
    while (!isDone.getAsBoolean()) {
      if (Instant.now().isAfter(end)) {
        throw new LabFailure("QEMU did not %s within %d s".formatted(purpose, LIMIT.toSeconds()));
      }
      Qemu.pause(Duration.ofMillis(10));
    }
  }
}
