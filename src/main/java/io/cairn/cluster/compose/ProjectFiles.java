package io.cairn.cluster.compose;

import io.cairn.cluster.grammar.LocalFiles;
import io.cairn.cluster.yaml.FileText;
import io.cairn.diagnostic.ProblemCode;
import io.cairn.graph.ComposeProject;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The collected files of a project. Paths are normalized, and relative to its directory. */
final class ProjectFiles {
  private static final int MOST = 500;
  private static final int LARGEST = 4 << 20;
  private static final Pattern UNUSABLE = Pattern.compile("[\\p{Cc}\\\\]");

  private final LocalFiles local;
  private final String directory;
  private final Map<String, ComposeProject.Member> members = new TreeMap<>();
  private final Set<String> directories = new HashSet<>();
  private int size;

  /** The directory is empty, or ends with a slash. */
  ProjectFiles(LocalFiles local, String directory) {
    this.local = local;
    this.directory = directory;
  }

  List<ComposeProject.Member> startingWith(String first) {
    return Stream.concat(
            Stream.ofNullable(members.get(first)),
            members.values().stream().filter(member -> !member.path().equals(first)))
        .toList();
  }

  boolean exists(String path) {
    return !(local.entry(directory, path) instanceof LocalFiles.Missing);
  }

  boolean expectsSecrets() {
    return local.expectsSecrets();
  }

  List<String> namesIn(String path) {
    return local.entry(directory, path) instanceof LocalFiles.Directory(var names)
        ? names
        : List.of();
  }

  boolean isDirectory(String path) {
    return local.entry(directory, path) instanceof LocalFiles.Directory;
  }

  /** Adds a file as UTF-8 with LF line ends, and returns its text. */
  String addText(String path, String place) {
    if (!(entry(path, place) instanceof LocalFiles.RegularFile)) {
      throw ReadFailure.unreadable(place + " is not a regular file", "");
    }
    String text = FileText.of(bytes(path, place)).text().replace("\r\n", "\n");
    put(path, false, text.getBytes(StandardCharsets.UTF_8));
    return text;
  }

  /** Adds a file as it is, or a directory with all its files. Sockets and pipes are left out. */
  void add(String path, String place) {
    LocalFiles.Entry entry = entry(path, place);
    if (entry instanceof LocalFiles.RegularFile(var isExecutable) && !members.containsKey(path)) {
      put(path, isExecutable, bytes(path, place));
    } else if (entry instanceof LocalFiles.Directory(var names) && directories.add(path)) {
      if (names.size() > 2 * MOST || directories.size() > 2 * MOST) {
        throw tooLarge(place, MOST + " files");
      }
      names.stream()
          .filter(name -> !name.equals(".git"))
          .forEach(name -> add(path.isEmpty() ? name : path + "/" + name, place));
    }
  }

  private LocalFiles.Entry entry(String path, String place) {
    if (UNUSABLE.matcher(path).find()) {
      throw new ReadFailure(
          new Remark(
              ProblemCode.COMPOSE_UNSUPPORTED,
              place + " has a file name with a backslash or a control character",
              "",
              "rename the file; separate directories with /"));
    }
    LocalFiles.Entry entry = local.entry(directory, path);
    return switch (entry) {
      case LocalFiles.Missing _ -> throw ReadFailure.unreadable(place + " does not exist", "");
      case LocalFiles.Unreadable(var why) ->
          throw ReadFailure.unreadable(place + " cannot be read: " + why, "");
      case LocalFiles.Outside _ ->
          throw new ReadFailure(
              new Remark(
                  ProblemCode.COMPOSE_PATH_OUTSIDE,
                  place + " is or contains a symbolic link that leaves the directory",
                  "Cairn copies only files from the Compose file's directory.",
                  "replace the link with a copy; 'find . -type l' lists the links"));
      case LocalFiles.RegularFile _, LocalFiles.Directory _, LocalFiles.Special _ -> entry;
    };
  }

  private byte[] bytes(String path, String place) {
    if (!(local.read(directory + path, LARGEST) instanceof LocalFiles.Bytes(var buffer))) {
      throw ReadFailure.unreadable(place + " is or contains a file that this user cannot read", "");
    }
    if (!members.containsKey(path)) {
      size += buffer.remaining();
      if (size > LARGEST || members.size() == MOST) {
        throw tooLarge(place, size > LARGEST ? "4 MiB" : MOST + " files");
      }
    }
    byte[] bytes = new byte[buffer.remaining()];
    buffer.duplicate().get(bytes);
    return bytes;
  }

  private void put(String path, boolean isExecutable, byte[] bytes) {
    members.put(
        path,
        new ComposeProject.Member(path, isExecutable, Base64.getEncoder().encodeToString(bytes)));
  }

  private static ReadFailure tooLarge(String place, String limit) {
    return new ReadFailure(
        new Remark(
            ProblemCode.COMPOSE_TOO_LARGE,
            place + " brings the project to more than " + limit,
            "This is probably data from a local run; Cairn copies only configuration to the nodes.",
            "move the data out of the directory; for a large build context, publish an image"));
  }
}
