package io.cairn.provider.lab.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Trees of files. */
public final class Directories {
  private Directories() {}

  /** Creates a directory that only this user can enter; fails if another user created it first. */
  public static void createPrivate(Path directory) throws IOException {
    Files.createDirectories(directory.getParent());
    Files.createDirectory(
        directory,
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
  }

  /** Removes the directory recursively if it exists, without following symbolic links. */
  public static void remove(Path directory) throws IOException {
    if (!Files.exists(directory, LinkOption.NOFOLLOW_LINKS)) {
      return;
    }
    List<Path> deepestFirst;
    try (Stream<Path> tree = Files.walk(directory)) {
      deepestFirst = tree.sorted(Comparator.reverseOrder()).toList();
    }
    for (Path path : deepestFirst) {
      Files.deleteIfExists(path);
    }
  }

  /** The sorted names of the directory's entries; empty if it does not exist. */
  public static List<String> names(Path directory) {
    if (!Files.exists(directory)) {
      return List.of();
    }
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.map(path -> path.getFileName().toString()).sorted().toList();
    } catch (IOException e) {
      throw new LabFailure("Could not read " + directory, e);
    }
  }

  /** Copies the directory recursively, keeping files sparse. */
  public static void copy(Path directory, Path copy) {
    LocalCommand.of(
            "cp",
            "--archive",
            "--reflink=auto",
            "--no-target-directory",
            directory.toString(),
            copy.toString())
        .require("copy " + directory);
  }

  /** The directory's disk usage in bytes. */
  public static long bytes(Path directory) {
    String said =
        LocalCommand.of("du", "--summarize", "--block-size=1", directory.toString())
            .require("measure " + directory);
    return Long.parseLong(said.substring(0, said.indexOf('\t')));
  }
}
