package io.cairn.provider.lab;

import io.cairn.provider.lab.local.LabFailure;
import io.cairn.provider.lab.local.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/** The lab's read-only container registry: a process on this computer, on a Unix socket. */
record LabRegistry(LabDirectory lab) {
  /** Where the nodes reach it. */
  static final String ADDRESS = "169.254.77.5:5000";

  private static final Duration START_LIMIT = Duration.ofSeconds(60);

  /** Gives the lab a registry that serves the directory of a {@link RegistryStore}. */
  void create(Path built) throws IOException {
    Files.createDirectories(lab.registry());
    // docs/configuration.md of distribution 2.8; JSON is YAML
    Map<String, Object> storage =
        Map.of(
            "filesystem", Map.of("rootdirectory", built.resolve("storage").toString()),
            "maintenance", Map.of("readonly", Map.of("enabled", true)));
    Map<String, Object> http = Map.of("net", "unix", "addr", lab.registrySocket().toString());
    Files.writeString(
        configuration(),
        QemuJson.write(Map.of("version", "0.1", "storage", storage, "http", http)));
    Files.deleteIfExists(program());
    Files.createSymbolicLink(program(), built.resolve("program"));
  }

  boolean exists() {
    return Files.exists(program());
  }

  boolean isRunning() {
    return Processes.of(lab.registry()).any();
  }

  /** Starts it unless it runs, in its own session so that Ctrl-C does not reach it. */
  void start() throws IOException {
    if (isRunning()) {
      return;
    }
    Files.deleteIfExists(lab.registrySocket());
    Path log = lab.registry().resolve("log");
    // It runs with Debian 13's libraries, and ignores the arguments after its configuration.
    new ProcessBuilder(
            "setsid",
            "env",
            "--ignore-environment",
            program().resolve("lib64/ld-linux-x86-64.so.2").toString(),
            "--library-path",
            program().resolve("lib/x86_64-linux-gnu").toString(),
            program().resolve("usr/bin/docker-registry").toString(),
            "serve",
            "--",
            configuration().toString(),
            Processes.MARK,
            lab.registry().resolve("pid").toString())
        .redirectInput(Path.of("/dev/null").toFile())
        .redirectErrorStream(true)
        .redirectOutput(log.toFile())
        .start();
    Instant end = Instant.now().plus(START_LIMIT);
    while (!Files.exists(lab.registrySocket())) {
      if (Instant.now().isAfter(end)) {
        throw new LabFailure("The lab's registry did not start. Output:\n" + Qemu.tail(log));
      }
      Qemu.pause(Duration.ofMillis(20));
    }
  }

  void stop() {
    Processes.of(lab.registry()).end();
  }

  private Path configuration() {
    return lab.registry().resolve("config.yml");
  }

  private Path program() {
    return lab.registry().resolve("program");
  }
}
