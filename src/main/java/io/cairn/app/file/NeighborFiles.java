package io.cairn.app.file;

import io.cairn.app.port.Result;
import io.cairn.cluster.grammar.LocalFiles;
import io.cairn.graph.ServiceFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** The files that a cluster file names with {@code from}, relative to its own directory. */
record NeighborFiles(Path clusterFile) implements LocalFiles {
  @Override
  public Result read(String name) {
    try {
      Path file =
          name.startsWith("~/")
              ? Path.of(System.getProperty("user.home"), name.substring(2))
              : clusterFile.resolveSibling(name);
      // a pipe would block, and give its text only once
      if (Files.exists(file) && !Files.isRegularFile(file)) {
        return new Unreadable("it is not a regular file");
      }
      try (InputStream input = Files.newInputStream(file)) {
        return new Bytes(ByteBuffer.wrap(input.readNBytes(ServiceFile.LARGEST + 1)));
      }
    } catch (NoSuchFileException e) {
      return new Unreadable("there is no file " + e.getFile());
    } catch (AccessDeniedException _) {
      return new Unreadable("this user may not read it");
    } catch (IOException | InvalidPathException e) {
      return new Unreadable(String.valueOf(e.getMessage()));
    }
  }
}
