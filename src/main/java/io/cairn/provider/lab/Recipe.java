package io.cairn.provider.lab;

import io.cairn.graph.Sha256;
import io.cairn.provider.lab.local.LabFailure;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/**
 * The recipe for building images: the resource files next to this class.
 *
 * @param files contents by file name
 */
record Recipe(SequencedMap<String, String> files) {
  private static final List<String> NAMES =
      List.of(
          "build-image.sh",
          "packages",
          "container-packages",
          "customize",
          "customize-container",
          "customize-machine",
          "cards");

  Recipe {
    files = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(files));
  }

  /** Loads the recipe that ships with this program. */
  static Recipe load() {
    SequencedMap<String, String> files = new LinkedHashMap<>();
    for (String name : NAMES) {
      try (InputStream in = Recipe.class.getResourceAsStream(name)) {
        if (in == null) {
          throw new LabFailure("The resource " + name + " is missing. This is a bug in the build.");
        }
        files.put(name, new String(in.readAllBytes(), StandardCharsets.UTF_8));
      } catch (IOException e) {
        throw new LabFailure("Could not read the resource " + name, e);
      }
    }
    return new Recipe(files);
  }

  /** The image name for that release; it changes with the recipe. */
  String id(Release release) {
    return release.word().replace('/', '-') + "-" + Sha256.hex(files.toString()).substring(0, 12);
  }

  /** Writes the files into that directory. */
  void unpack(Path directory) throws IOException {
    Files.createDirectories(directory);
    for (Map.Entry<String, String> file : files.entrySet()) {
      Files.writeString(directory.resolve(file.getKey()), file.getValue());
    }
  }
}
