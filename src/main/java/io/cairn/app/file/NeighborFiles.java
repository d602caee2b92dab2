package io.cairn.app.file;

import io.cairn.app.port.Result;
import io.cairn.cluster.grammar.LocalFiles;
import io.cairn.graph.ServiceFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The files that a cluster file names, relative to its own directory. */
public record NeighborFiles(Path clusterFile, boolean expectsSecrets) implements LocalFiles {
  private static final int MOST_NAMES = 5000;

  public NeighborFiles(Path clusterFile) {
    this(clusterFile, true);
  }

  @Override
  public Result read(String name) {
    return read(name, ServiceFile.LARGEST);
  }

  @Override
  public Result read(String name, int limit) {
    try {
      Path file = resolve(name);
      // a pipe would block, and give its text only once
      if (Files.exists(file) && !Files.isRegularFile(file)) {
        return new Unreadable("it is not a regular file");
      }
      try (InputStream input = Files.newInputStream(file)) {
        return new Bytes(ByteBuffer.wrap(input.readNBytes(limit + 1)));
      }
    } catch (NoSuchFileException e) {
      return new Unreadable("there is no file " + e.getFile());
    } catch (AccessDeniedException _) {
      return new Unreadable("this user may not read it");
    } catch (IOException | InvalidPathException e) {
      return new Unreadable(String.valueOf(e.getMessage()));
    }
  }

  @Override
  public Entry entry(String directory, String path) {
    try {
      Path root = resolve(directory).toRealPath();
      Path named = root.resolve(path);
      if (Files.isSymbolicLink(named) && !Files.exists(named)) {
        return new Unreadable("a symbolic link is broken or circular");
      }
      Path real = named.toRealPath();
      return real.startsWith(root) ? entry(real) : new Outside();
    } catch (NoSuchFileException _) {
      return new Missing();
    } catch (AccessDeniedException _) {
      return new Unreadable("this user may not read it");
    } catch (IOException | UncheckedIOException | InvalidPathException _) {
      return new Unreadable("the path cannot be followed");
    }
  }

  private Entry entry(Path real) throws IOException {
    if (!Files.isDirectory(real)) {
      return Files.isRegularFile(real) ? new RegularFile(Files.isExecutable(real)) : new Special();
    }
    boolean isOwn = Files.isSameFile(real, clusterFile.resolveSibling("."));
    try (Stream<Path> all = Files.list(real)) {
      return new Directory(
          all.limit(MOST_NAMES)
              .map(each -> String.valueOf(each.getFileName()))
              .filter(name -> !(isOwn && isOfCairn(name)))
              .sorted()
              .toList());
    }
  }

  /**
   * The cluster file, its copies and its journal: in a build context, each run would be an update.
   */
  private boolean isOfCairn(String name) {
    return (name + ".").startsWith(clusterFile.getFileName() + ".");
  }

  private Path resolve(String name) {
    return name.startsWith("~/")
        ? Path.of(System.getProperty("user.home"), name.substring(2))
        : clusterFile.resolveSibling(name);
  }
}
