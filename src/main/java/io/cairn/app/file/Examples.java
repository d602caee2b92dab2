package io.cairn.app.file;

import io.cairn.app.port.UserException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The example cluster files that ship with the program. */
public final class Examples {
  /** Their names, as help and completion show them. */
  public static final String NAMES =
      "alerts|backup|cloud|compose|container|database|encrypted|erp|erp-partitions|exports|files|gfs2|gluster|ha|machine|mariadb|services|single|sites|storage|vps|web|xen";

  private static final Map<String, List<String>> NEIGHBORS =
      Map.of("compose", List.of("notes/compose.yaml", "notes/.env", "notes/notes.php"));

  private Examples() {}

  /** The text of the named example. */
  public static Optional<String> text(String name) {
    if (!List.of(NAMES.split("\\|")).contains(name)) {
      return Optional.empty();
    }
    return Optional.of(resource(name + ".yaml"));
  }

  /**
   * Writes the files that the example needs beside its cluster file; none if one of them exists.
   *
   * @return the written files
   */
  public static List<Path> writeNeighbors(String name, Path clusterFile) {
    List<String> neighbors = NEIGHBORS.getOrDefault(name, List.of());
    List<Path> files = neighbors.stream().map(clusterFile::resolveSibling).toList();
    for (Path file : files) {
      if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
        throw new UserException(
            file + " already exists, so nothing was written. Use another directory.");
      }
    }
    for (String neighbor : neighbors) {
      Path file = clusterFile.resolveSibling(neighbor);
      try {
        Files.createDirectories(file.getParent());
        Files.writeString(file, resource(neighbor), StandardOpenOption.CREATE_NEW);
      } catch (IOException e) {
        throw new UserException(file + " cannot be written: " + e.getMessage(), e);
      }
    }
    return files;
  }

  private static String resource(String name) {
    try (InputStream in = Examples.class.getResourceAsStream("/examples/" + name)) {
      if (in == null) {
        throw new IllegalStateException("This is a bug in the build: no example " + name);
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
