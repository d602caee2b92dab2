package io.cairn.app.revision;

import io.cairn.app.port.UserException;
import io.cairn.cluster.yaml.FileText;
import io.cairn.shell.Printable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The files of a revision, at their places on this computer.
 *
 * @param texts the cluster file last, so that it appears only with its inputs
 * @param omitted the named files that have no text, or no safe place
 */
public record PulledFiles(Map<Path, String> texts, List<String> omitted) {
  /** Below the directory, and not hidden: that rules out {@code ..}, {@code .git} and the like. */
  private static final Pattern SAFE =
      Pattern.compile("(?:\\./)*[^./~\\p{Cc}][^/\\p{Cc}]*(?:/[^./\\p{Cc}][^/\\p{Cc}]*)*");

  public static PulledFiles of(Inputs inputs, Path clusterFile) {
    Map<Path, String> texts = new LinkedHashMap<>();
    List<String> omitted = new ArrayList<>();
    inputs
        .files()
        .forEach(
            (name, input) -> {
              Optional<Path> place = place(name, clusterFile);
              if (place.isPresent() && input.text().isPresent()) {
                texts.put(place.get(), input.text().get());
              } else {
                omitted.add(Printable.line(name));
              }
            });
    texts.put(clusterFile, inputs.text());
    return new PulledFiles(texts, omitted);
  }

  private static Optional<Path> place(String name, Path clusterFile) {
    try {
      Path relative = Path.of(name).normalize();
      if (!SAFE.matcher(name).matches()
          || (relative.getName(0) + ".").startsWith(clusterFile.getFileName() + ".")) {
        return Optional.empty();
      }
      for (Path part = relative; part != null; part = part.getParent()) {
        if (Files.isSymbolicLink(clusterFile.resolveSibling(part))) {
          return Optional.empty();
        }
      }
      return Optional.of(clusterFile.resolveSibling(relative));
    } catch (InvalidPathException _) {
      return Optional.empty();
    }
  }

  /** Creates the files that are missing; none, if another one differs. */
  public void write() {
    List<String> differing =
        texts.entrySet().stream()
            .filter(file -> exists(file.getKey()) && !has(file.getKey(), file.getValue()))
            .map(file -> file.getKey().toString())
            .toList();
    if (!differing.isEmpty()) {
      throw UserException.refused(
          "these files exist, and differ from the node's: " + String.join(", ", differing),
          "Pull into an empty directory, and compare there.");
    }
    texts.forEach(PulledFiles::create);
  }

  private static boolean exists(Path file) {
    return Files.exists(file, LinkOption.NOFOLLOW_LINKS);
  }

  private static boolean has(Path file, String text) {
    try {
      return Files.isRegularFile(file)
          && Inputs.digest(FileText.of(Files.readAllBytes(file)).text())
              .equals(Inputs.digest(text));
    } catch (IOException e) {
      throw new UserException(file + " cannot be read: " + e.getMessage(), e);
    }
  }

  private static void create(Path file, String text) {
    try {
      if (!exists(file)) {
        Files.createDirectories(file.toAbsolutePath().resolveSibling(""));
        Files.writeString(file, text, StandardOpenOption.CREATE_NEW);
      }
    } catch (IOException e) {
      throw new UserException(file + " cannot be written: " + e.getMessage(), e);
    }
  }
}
