package io.cairn.provider.lab;

import io.cairn.provider.lab.local.FileLock;
import io.cairn.provider.lab.local.LocalCommand;
import io.cairn.provider.lab.local.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The files and running processes that a killed Cairn has left in the image cache. */
final class AbandonedBuilds {
  private AbandonedBuilds() {}

  /** The lock for building images and saving states in that directory. */
  static Path lock(Path images) {
    return images.resolve("lock");
  }

  /** Removes the leftovers, unless another Cairn holds the lock. */
  static void removeIfAbandoned(Path images) throws IOException {
    if (!Files.exists(images)) {
      return;
    }
    Optional<FileLock> lock = FileLock.ifFree(lock(images));
    if (lock.isPresent()) {
      try (FileLock _ = lock.get()) {
        remove(images);
      }
    }
  }

  /** Removes the leftovers; the caller holds the lock. */
  static void remove(Path images) throws IOException {
    for (Path building : entries(images, "building-")) {
      Processes.naming(building).endTrees();
      LocalCommand remove = LocalCommand.of("rm", "-rf", "--", building.toString());
      if (remove.run(_ -> {}).status() != 0) {
        // In an unprivileged build, the files belong to subordinate IDs, which need a user
        // namespace.
        List<String> inside =
            new ArrayList<>(List.of("unshare", "--user", "--map-root-user", "--map-auto", "--"));
        inside.addAll(remove.argv());
        new LocalCommand(inside).require("remove an unfinished image");
      }
    }
    for (Path image : entries(images, "debian-")) {
      SavedState.removeUnfinished(image);
    }
  }

  private static List<Path> entries(Path directory, String prefix) throws IOException {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.filter(e -> e.getFileName().toString().startsWith(prefix)).toList();
    }
  }
}
