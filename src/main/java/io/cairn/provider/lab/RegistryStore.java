package io.cairn.provider.lab;

import io.cairn.graph.Sha256;
import io.cairn.graph.unit.Size;
import io.cairn.provider.lab.local.DiskSpace;
import io.cairn.provider.lab.local.FileLock;
import io.cairn.provider.lab.local.LabRequirements;
import io.cairn.provider.lab.local.LocalCommand;
import io.cairn.shell.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The registry's program and container images in the user's cache; see build-registry.sh.
 *
 * @param images the directory of all images
 */
record RegistryStore(Path images, Consumer<String> progress) {
  private static final String BUILD = Shell.resource(RegistryStore.class, "build-registry.sh");

  /** The packages, packed and unpacked, and the images. */
  private static final Size NEEDED = Size.mebibytes(1024);

  /** Their directory, built if it is missing. */
  Path directory() throws IOException {
    Path directory = images.resolve("registry-" + Sha256.hex(BUILD).substring(0, 12));
    try (FileLock _ =
        FileLock.hold(
            AbandonedBuilds.lock(images),
            () -> progress.accept("waiting for another lab that is building an image"))) {
      if (!Files.exists(directory)) {
        build(directory);
      }
    }
    return directory;
  }

  private void build(Path directory) throws IOException {
    AbandonedBuilds.remove(images);
    DiskSpace.require(images, NEEDED, "build the lab's registry");
    progress.accept("building the registry and its stand-in images, once, into " + directory);
    Path work = Files.createDirectories(images.resolve("building-registry/work")).toAbsolutePath();
    Path script = Files.writeString(work.resolveSibling("build-registry.sh"), BUILD);
    List<String> argv = new ArrayList<>();
    if (!LabRequirements.isRoot()) {
      argv.addAll(List.of("unshare", "--user", "--map-root-user", "--map-auto", "--"));
    }
    argv.addAll(List.of("sh", script.toString(), ImageStore.MIRROR, work.toString()));
    new LocalCommand(argv).require("build the lab's registry");
    Files.move(work.resolve("registry"), directory, StandardCopyOption.ATOMIC_MOVE);
    AbandonedBuilds.remove(images);
  }
}
