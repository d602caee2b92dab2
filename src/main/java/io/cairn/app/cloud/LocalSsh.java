package io.cairn.app.cloud;

import io.cairn.app.port.UserException;
import io.cairn.graph.net.HostKey;
import io.cairn.graph.net.SshTarget;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The administrator's OpenSSH client and known_hosts, for one host.
 *
 * @param client the program, with options of its own
 */
record LocalSsh(List<String> client, SshTarget target) {
  LocalSsh {
    client = List.copyOf(client);
  }

  LocalSsh(SshTarget target) {
    this(List.of("ssh"), target);
  }

  /** A program's result, with its stdout and stderr. */
  record Result(boolean ok, String output) {}

  /**
   * The command that runs a script on the host, with that StrictHostKeyChecking (ssh_config(5)).
   */
  List<String> login(String checking, String shell) {
    List<String> login = new ArrayList<>(client);
    login.addAll(List.of("-o", "BatchMode=yes", "-o", "ConnectTimeout=10"));
    login.addAll(
        List.of("-o", "StrictHostKeyChecking=" + checking, "--", target.toString(), shell));
    return login;
  }

  /** Replaces all of the host's keys in known_hosts. */
  void replaceKeys(List<HostKey> keys) {
    Entry entry = entry();
    run(List.of("ssh-keygen", "-R", entry.name(), "-f", entry.file().toString()));
    if (keys.isEmpty()) {
      return;
    }
    try {
      Files.createDirectories(entry.file().resolveSibling(""));
      // the file may not end with a line break
      Files.writeString(
          entry.file(),
          keys.stream()
              .map(key -> entry.name() + " " + key)
              .collect(Collectors.joining("\n", "\n", "\n")),
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UserException(entry.file() + " cannot be written: " + e.getMessage(), e);
    }
  }

  /** The fingerprint of the host's key in known_hosts. */
  String fingerprint() {
    Entry entry = entry();
    return run(List.of("ssh-keygen", "-l", "-F", entry.name(), "-f", entry.file().toString()))
        .output()
        .lines()
        .filter(line -> line.contains("SHA256:"))
        .findFirst()
        .orElse("it is not in " + entry.file());
  }

  /** The known_hosts file, and the host's name in it. */
  private record Entry(Path file, String name) {}

  /** The entry according to ssh(1) -G; the name's format is in sshd(8), "SSH_KNOWN_HOSTS". */
  private Entry entry() {
    List<String> argv = new ArrayList<>(client);
    argv.addAll(List.of("-G", "--", target.toString()));
    String config = run(argv).output();
    String host = setting(config, "hostname").orElse(target.host());
    String port = setting(config, "port").orElse("22");
    String file = setting(config, "userknownhostsfile").orElse("~/.ssh/known_hosts");
    return new Entry(
        Path.of(file.startsWith("~/") ? System.getProperty("user.home") + file.substring(1) : file),
        setting(config, "hostkeyalias")
            .orElse(port.equals("22") ? host : "[" + host + "]:" + port));
  }

  /** The first value of a setting. */
  private static Optional<String> setting(String config, String name) {
    return config
        .lines()
        .filter(line -> line.startsWith(name + " "))
        .map(line -> line.split(" ", -1)[1])
        .findFirst();
  }

  static Result run(List<String> argv) {
    try {
      // a file, not a pipe: a ControlPersist master would keep that open
      Path output = Files.createTempFile("cairn-ssh", ".txt");
      try {
        int status =
            new ProcessBuilder(argv)
                .redirectInput(Path.of("/dev/null").toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start()
                .waitFor();
        return new Result(
            status == 0, new String(Files.readAllBytes(output), StandardCharsets.UTF_8));
      } finally {
        Files.delete(output);
      }
    } catch (IOException e) {
      throw new UserException(argv.getFirst() + " cannot be run: " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UserException("interrupted", e);
    }
  }

  /** Waits between two attempts. */
  static void pause() {
    try {
      Thread.sleep(Duration.ofSeconds(3));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UserException("interrupted", e);
    }
  }
}
