package io.cairn.app;

import io.cairn.app.file.ClusterSource;
import io.cairn.app.port.UserException;
import io.cairn.proposal.HeartbeatProposal;
import io.cairn.proposal.audit.Audit;
import io.cairn.proposal.foreign.DrbdConf;
import io.cairn.proposal.foreign.HeartbeatFiles;
import io.cairn.shell.Printable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;

/** {@code cairn import heartbeat}: writes a cluster file from ha.cf, haresources and drbd.conf. */
public final class ImportHeartbeat {
  /** Far more than any hand-written configuration. */
  private static final long MOST_BYTES = 1_000_000;

  private ImportHeartbeat() {}

  /** Converts the files in the directory of ha.cf, and DRBD's there or in its parent. */
  public static Conversion run(Path directory, ClusterSource target) {
    target.requireNew();
    HeartbeatFiles files =
        HeartbeatFiles.parse(
            read(directory.resolve("ha.cf")),
            read(directory.resolve("haresources")),
            matches(directory, "resource.d/*").stream()
                .map(script -> script.getFileName().toString())
                .collect(Collectors.toSet()));
    DrbdConf drbd = DrbdConf.parse(drbd(directory.toAbsolutePath().normalize()));
    HeartbeatProposal proposal = new HeartbeatProposal(files, drbd);
    if (!proposal.contradictions().isEmpty()) {
      throw new UserException(String.join("\n       ", proposal.contradictions()));
    }
    // only root can read authkeys, and a copy of the files may lack it
    Path authkeys = directory.resolve("authkeys");
    return new Conversion(
        Audit.of(files, Files.isReadable(authkeys) ? read(authkeys) : "", drbd),
        Optional.of(Conversion.Written.to(target, proposal.file())));
  }

  private static String drbd(Path directory) {
    Map<Path, String> texts = new LinkedHashMap<>();
    for (Path etc : List.of(directory, directory.resolve("..").normalize())) {
      for (String pattern : List.of("drbd.conf", "drbd.d/*.res")) {
        matches(etc, pattern).forEach(file -> include(file, etc, texts));
      }
    }
    return String.join("\n", texts.values());
  }

  /**
   * Reads a file and those that it includes, each once. A relative pattern starts at the including
   * file (drbd.conf(5)); one in /etc starts at {@code etc}, which may be a copy.
   */
  private static void include(Path file, Path etc, Map<Path, String> texts) {
    if (texts.containsKey(file)) {
      return;
    }
    String text = read(file);
    texts.put(file, text);
    for (String pattern : DrbdConf.includes(text)) {
      (pattern.startsWith("/etc/")
              ? matches(etc, pattern.substring("/etc/".length()))
              : matches(file.resolveSibling("."), pattern))
          .forEach(included -> include(included, etc, texts));
    }
  }

  /** The files whose name matches the glob at the end of the pattern, sorted. */
  private static List<Path> matches(Path base, String pattern) {
    int slash = pattern.lastIndexOf('/') + 1;
    try {
      Path directory = base.resolve(pattern.substring(0, slash));
      if (!Files.isDirectory(directory)) {
        return List.of();
      }
      try (DirectoryStream<Path> files =
          Files.newDirectoryStream(directory.toRealPath(), pattern.substring(slash))) {
        return StreamSupport.stream(files.spliterator(), false)
            .filter(Files::isRegularFile)
            .sorted()
            .toList();
      }
    } catch (IOException | IllegalArgumentException e) {
      throw new UserException(
          Printable.line(pattern + " in " + base + " cannot be read: " + e.getMessage()), e);
    }
  }

  private static String read(Path file) {
    try {
      if (Files.size(file) > MOST_BYTES) {
        throw new UserException(file + " is larger than any such file: more than 1 MB.");
      }
      // old comments are often not UTF-8, and everything else is ASCII
      return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UserException(file + " cannot be read: " + e.getMessage(), e);
    }
  }
}
