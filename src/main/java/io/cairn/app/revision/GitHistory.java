package io.cairn.app.revision;

import io.cairn.cluster.yaml.FileText;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The commits that lead to HEAD, in the repository that tracks a cluster file.
 *
 * @param prefix the file's directory, relative to the top of the repository
 */
record GitHistory(Path clusterFile, String prefix, String head) {
  private static final int MOST_COMMITS = 1000;

  /** Empty unless git is installed, and HEAD has the file. */
  static Optional<GitHistory> of(Path clusterFile) {
    List<String> lines =
        lines(
            clusterFile,
            "rev-parse",
            "--show-prefix",
            "HEAD",
            "HEAD:./" + clusterFile.getFileName());
    return lines.size() == 3
        ? Optional.of(new GitHistory(clusterFile, lines.get(0), lines.get(1)))
        : Optional.empty();
  }

  /**
   * Whether one commit has all these inputs.
   *
   * @param local stands in for the files that git does not track
   */
  boolean contains(Inputs inputs, Inputs local) {
    String name = String.valueOf(clusterFile.getFileName());
    List<String> arguments =
        new ArrayList<>(
            List.of("rev-list", "--full-history", "--max-count=" + MOST_COMMITS, head, "--"));
    Stream.concat(Stream.of(name), inputs.files().keySet().stream())
        .flatMap(path -> tracked(path).stream())
        .forEach(path -> arguments.add(":(top,literal)" + path));
    List<String> commits = lines(clusterFile, arguments.toArray(String[]::new));
    try {
      Process objects = start(clusterFile, "cat-file", "--batch");
      try {
        return commits.stream()
            .anyMatch(
                commit ->
                    text(objects, commit, name)
                        .filter(
                            text ->
                                inputs.areIn(
                                    text,
                                    path ->
                                        text(objects, commit, path)
                                            .map(Inputs::digest)
                                            .or(() -> local.digestOf(path))))
                        .isPresent());
      } finally {
        objects.destroy();
      }
    } catch (IOException | UncheckedIOException _) {
      return false;
    }
  }

  /** The path from the top of the repository; empty if it leads outside. */
  private Optional<String> tracked(String path) {
    if (path.matches("(?s)(/|~/).*|.*\\p{Cc}.*")) {
      return Optional.empty();
    }
    try {
      Path normal = Path.of(prefix + path).normalize();
      return normal.startsWith("..") ? Optional.empty() : Optional.of(normal.toString());
    } catch (InvalidPathException _) {
      return Optional.empty();
    }
  }

  /** One request to git-cat-file(1), which answers {@code ID TYPE SIZE} or {@code NAME missing}. */
  private Optional<String> text(Process objects, String commit, String path) {
    Optional<String> tracked = tracked(path);
    if (tracked.isEmpty()) {
      return Optional.empty();
    }
    try {
      objects
          .getOutputStream()
          .write((commit + ":" + tracked.get() + "\n").getBytes(StandardCharsets.UTF_8));
      objects.getOutputStream().flush();
      InputStream reply = objects.getInputStream();
      StringBuilder header = new StringBuilder();
      for (int next = reply.read(); next != '\n'; next = reply.read()) {
        if (next < 0) {
          throw new IOException("git has ended");
        }
        header.append((char) next);
      }
      if (!header.toString().matches("\\w+ \\w+ \\d{1,18}")) {
        return Optional.empty();
      }
      long size = Long.parseLong(header.substring(header.lastIndexOf(" ") + 1));
      byte[] bytes = reply.readNBytes((int) Math.min(size, FileText.LARGEST));
      reply.skipNBytes(size - bytes.length + 1);
      return Optional.of(FileText.of(bytes).text());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The output of git; none if it fails. */
  private static List<String> lines(Path clusterFile, String... arguments) {
    try {
      Process git = start(clusterFile, arguments);
      String output = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return git.onExit().join().exitValue() == 0 ? output.lines().toList() : List.of();
    } catch (IOException _) {
      return List.of();
    }
  }

  private static Process start(Path clusterFile, String... arguments) throws IOException {
    String directory = clusterFile.toAbsolutePath().resolveSibling("").toString();
    List<String> argv = new ArrayList<>(List.of("timeout", "10", "git", "-C", directory));
    argv.addAll(List.of(arguments));
    ProcessBuilder git = new ProcessBuilder(argv).redirectError(ProcessBuilder.Redirect.DISCARD);
    // a hook's variables would name another repository
    git.environment().keySet().removeAll(Set.of("GIT_DIR", "GIT_WORK_TREE"));
    git.environment().put("GIT_NO_LAZY_FETCH", "1");
    return git.start();
  }
}
