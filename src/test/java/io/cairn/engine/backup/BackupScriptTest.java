package io.cairn.engine.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The node's script with the real restic, on loop devices. Each case is a shell script whose first
 * line says what must happen; {@code node.sh} has the functions that it uses.
 */
@Tag("slow")
class BackupScriptTest {
  private static final Path CASES = Path.of("src/test/resources/cases/backup-script");
  private static final Path NODE = Path.of("src/test/resources/io/cairn/engine/backup/node.sh");

  private final Path folder;

  BackupScriptTest(@TempDir Path folder) {
    this.folder = folder;
  }

  /** The distribution's, and the one of another version that {@code ./test} names. */
  static List<String> restics() {
    return Stream.concat(
            Stream.of("/usr/bin/restic"), Stream.ofNullable(System.getenv("CAIRN_TEST_RESTIC")))
        .toList();
  }

  static List<Arguments> cases() throws IOException {
    try (Stream<Path> files = Files.list(CASES)) {
      return files
          .sorted()
          .flatMap(file -> restics().stream().map(each -> Arguments.of(file.getFileName(), each)))
          .toList();
    }
  }

  @ParameterizedTest(name = "{0} with {1}")
  @MethodSource("cases")
  void holds(Path name, String restic) throws Exception {
    assertThat(run(CASES.resolve(name), restic)).endsWith("end of the case\n");
  }

  @ParameterizedTest
  @MethodSource("restics")
  void anS3ServiceThatFailsHasNotLostTheBackups(String restic) throws Exception {
    assertThat(errorWithS3(416, restic))
        .contains("unable to open config file")
        .doesNotContain("gone");
  }

  @ParameterizedTest
  @MethodSource("restics")
  void anEmptyBucketHasLostTheBackups(String restic) throws Exception {
    assertThat(errorWithS3(404, restic)).contains("has disappeared");
  }

  @ParameterizedTest
  @MethodSource("restics")
  void aRestServerGetsItsPasswordAndNobodyElseDoes(String restic) throws Exception {
    String password = "s3cret @/:%+$'";
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    server.createContext("/", new RestServer("me:" + password));
    server.start();
    try {
      String scenario =
          """
          echo to=rest:http://127.0.0.1:%d/r >> $home/settings
          sed -i '1a echo "$*" >> /srv/arguments' bin/restic
          refused 'no login' node list
          echo me:s3cret-wrong | refused 'refuses the user or the password' node bucket
          absent $home/login
          printf %%s '%s' | node bucket
          same "$(stat --format=%%a $home/login)" 600
          # as on a new node
          mv $home/login $home/password .
          echo another > $home/password
          node bucket < login
          node adopt < password
          same "$(node list)" '[]'
          echo me:s3cret-wrong > $home/login
          node list || cat /srv/arguments
          """
              .formatted(server.getAddress().getPort(), BackupOperations.restLogin("me", password));
      assertThat(run(Files.writeString(folder.resolve("rest.sh"), scenario), restic))
          .contains("401", "snapshots --json")
          .doesNotContain("s3cret");
    } finally {
      server.stop(0);
    }
  }

  /** What is recorded for {@code status} when the service answers so for every object. */
  private String errorWithS3(int status, String restic) throws Exception {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    server.createContext("/", exchange -> answer(exchange, status));
    server.start();
    try {
      String scenario =
          """
          echo to=s3:http://127.0.0.1:%d/bucket >> $home/settings
          echo id:secret > $home/bucket
          : > $home/made
          refused '' node due data /srv
          cat $home/data.error
          """
              .formatted(server.getAddress().getPort());
      return run(Files.writeString(folder.resolve("s3.sh"), scenario), restic);
    } finally {
      server.stop(0);
    }
  }

  private static void answer(HttpExchange exchange, int status) throws IOException {
    try (exchange) {
      if (exchange.getRequestURI().toString().contains("location")) {
        byte[] region = "<LocationConstraint/>".getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(200, region.length);
        exchange.getResponseBody().write(region);
      } else {
        if (status == 416) {
          // restic 0.18 retries an outage for 15 minutes before it ends in the same way, but not
          // this error (internal/backend/s3/s3.go, IsPermanentError)
          exchange.getResponseHeaders().add("x-minio-error-code", "InvalidRange");
        }
        exchange.sendResponseHeaders(status, -1);
      }
    }
  }

  private String run(Path scenario, String restic) throws Exception {
    Files.writeString(folder.resolve("backup.sh"), BackupScript.TEXT);
    Path log = folder.resolve("log");
    ProcessBuilder node =
        new ProcessBuilder(
            "unshare",
            "--mount",
            "--pid",
            "--mount-proc",
            "--kill-child",
            "sh",
            NODE.toAbsolutePath().toString(),
            folder.toString(),
            restic,
            scenario.toAbsolutePath().toString());
    node.environment().keySet().retainAll(List.of("PATH"));
    Process process = node.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      boolean ended = process.waitFor(5, TimeUnit.MINUTES);
      String said = Files.readString(log);
      assertThat(ended && process.exitValue() == 0).as("%s", said).isTrue();
      return said;
    } finally {
      process.destroyForcibly();
    }
  }
}
