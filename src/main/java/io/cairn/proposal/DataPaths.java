package io.cairn.proposal;

import io.cairn.graph.storage.SystemDirectories;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The paths that can be protected, on any server. */
public final class DataPaths {
  private static final String BELOW = "; name the directories that have the services' data";

  private DataPaths() {}

  /** The reasons why these paths cannot be protected. */
  public static List<String> obstacles(List<String> paths) {
    return Stream.concat(paths.stream().flatMap(path -> obstacle(path).stream()), overlaps(paths))
        .toList();
  }

  private static Optional<String> obstacle(String path) {
    if (path.equals("/")) {
      return Optional.of("each server needs its own root file system" + BELOW);
    }
    if (!path.matches("(/\\w[\\w.-]*)+")) {
      return Optional.of(
          "'%s' must be an absolute path with only letters, digits, '_', '.' and '-'"
              .formatted(path));
    }
    return SystemDirectories.hiddenBy(path).map(own -> "each server needs its own " + own + BELOW);
  }

  private static Stream<String> overlaps(List<String> paths) {
    return IntStream.range(0, paths.size())
        .boxed()
        .flatMap(
            i ->
                paths.subList(0, i).stream()
                    .filter(other -> contains(other, paths.get(i)) || contains(paths.get(i), other))
                    .map(other -> "%s and %s overlap".formatted(other, paths.get(i))));
  }

  private static boolean contains(String directory, String path) {
    return (path + "/").startsWith(directory + "/");
  }
}
