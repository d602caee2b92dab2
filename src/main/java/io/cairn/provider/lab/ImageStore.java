package io.cairn.provider.lab;

import io.cairn.graph.unit.Size;
import io.cairn.provider.lab.local.Directories;
import io.cairn.provider.lab.local.DiskSpace;
import io.cairn.provider.lab.local.FileLock;
import io.cairn.provider.lab.local.LabFailure;
import io.cairn.provider.lab.local.LocalCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;

/** The images in the user's cache; each is built once. */
final class ImageStore {
  static final String MIRROR = "http://deb.debian.org/debian";

  /** The measured peak disk usage of an image build: packed files, unpacked files, and the disk. */
  private static final Size NEEDED = Size.mebibytes(3 * 1024);

  private final Path directory;
  private final Recipe recipe;
  private final Consumer<String> progress;

  ImageStore(Path directory, Recipe recipe, Consumer<String> progress) {
    this.directory = directory;
    this.recipe = recipe;
    this.progress = progress;
  }

  /** The image of that release, built if it is missing; about two minutes on two cores. */
  NodeImage image(Release release) {
    NodeImage image = new NodeImage(release, directory.resolve(recipe.id(release)));
    try (FileLock _ =
        FileLock.hold(
            AbandonedBuilds.lock(directory),
            () -> progress.accept("waiting for another lab that is building an image"))) {
      if (!Files.exists(image.directory())) {
        build(image);
      }
      return image;
    } catch (IOException e) {
      throw new LabFailure("Could not build the node image in " + directory, e);
    }
  }

  private void build(NodeImage image) throws IOException {
    AbandonedBuilds.remove(directory);
    DiskSpace.require(directory, NEEDED, "build the node image");
    Path building =
        Files.createDirectories(directory.resolve("building-" + image.directory().getFileName()));
    Path out = Files.createDirectories(building.resolve("image"));
    recipe.unpack(building.resolve("recipe"));
    Instant start = Instant.now();
    progress.accept(
        "building the node image of %s, once, into %s"
            .formatted(image.release().word(), image.directory()));
    LocalCommand command =
        LocalCommand.of(
            "sh",
            building.resolve("recipe/build-image.sh").toString(),
            image.release().suite(),
            Release.DEBIAN_13.suite(),
            MIRROR,
            building.resolve("recipe").toString(),
            out.toString());
    LocalCommand.Result result = command.run(line -> progress.accept("  " + line));
    if (result.status() != 0) {
      throw new LabFailure(
          """
          Could not build the node image of %s (exit status %d). The last lines:
          %s
          It needs %s and about %s in %s. The unfinished image is removed at the next attempt."""
              .formatted(
                  image.release().word(),
                  result.status(),
                  LocalCommand.lastLines(result.output()),
                  MIRROR,
                  NEEDED,
                  directory));
    }
    Files.move(out, image.directory(), StandardCopyOption.ATOMIC_MOVE);
    Directories.remove(building);
    progress.accept(
        "built the node image in %d s"
            .formatted(Duration.between(start, Instant.now()).toSeconds()));
  }
}
