package io.cairn.lab;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** What build.sh makes from Debian's packages, cached until its scripts change. */
public final class GuestImages {
  static final Path SCRIPTS = Path.of("src/test/resources/guest").toAbsolutePath();

  private GuestImages() {}

  /** A disk like Debian 13's genericcloud image, with the guest agent. */
  static Path disk() throws IOException {
    return built("guest", "trixie", "linux-image-cloud-amd64").resolve("disk.qcow2");
  }

  /** A disk like Debian 13's generic cloud image, for the instances of the test cloud. */
  public static Path instance() throws IOException {
    return built("instance", "trixie", "linux-image-amd64").resolve("disk.qcow2");
  }

  /** A root file system with Debian 13's libvirt and QEMU. */
  static Path node() throws IOException {
    return built("node", "trixie").resolve("root");
  }

  /** Three servers as Debian 13's installer leaves them, and their router. */
  public static Path servers() throws IOException {
    Path scripts = Path.of("src/test/servers").toAbsolutePath();
    return built("servers", scripts, List.of("install.sh", "machine.sh"), List.of());
  }

  private static Path built(String... arguments) throws IOException {
    return built(arguments[0], SCRIPTS, List.of("instance.sh"), List.of(arguments));
  }

  private static Path built(String name, Path scripts, List<String> parts, List<String> arguments)
      throws IOException {
    Path script = scripts.resolve("build.sh");
    StringBuilder recipe = new StringBuilder(Files.readString(script));
    for (String part : parts) {
      recipe.append(Files.readString(scripts.resolve(part)));
    }
    recipe.append(String.join(" ", arguments));
    Path cache =
        Optional.ofNullable(System.getenv("XDG_CACHE_HOME"))
            .map(Path::of)
            .orElse(Path.of(System.getProperty("user.home"), ".cache"))
            .resolve("cairn/guests");
    Path done =
        cache.resolve(
            name
                + "-"
                + UUID.nameUUIDFromBytes(recipe.toString().getBytes(StandardCharsets.UTF_8)));
    if (!Files.exists(done)) {
      Path building = cache.resolve("building-" + name);
      Program shell = new Program(SCRIPTS, "");
      shell.run(List.of("rm", "-r", "-f", "--one-file-system", building.toString())).exits(0);
      List<String> argv = new ArrayList<>(List.of("sh", script.toString()));
      argv.addAll(arguments);
      argv.add(Files.createDirectories(building).toString());
      shell.run(argv).exits(0);
      Files.move(building, done);
    }
    return done;
  }
}
