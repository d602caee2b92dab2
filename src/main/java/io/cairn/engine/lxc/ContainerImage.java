package io.cairn.engine.lxc;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The source of a container's initial root file system. */
sealed interface ContainerImage {
  /** The directory for a node's local images, such as {@code debian-13.tar.zst}. */
  String DIRECTORY = "/usr/share/cairn/images";

  /** The file name extensions of tarballs that GNU tar can unpack, in order of preference. */
  List<String> ENDINGS = List.of(".tar.zst", ".tar.xz", ".tar.gz", ".tgz", ".tar.bz2", ".tar");

  /** A tarball on the node. */
  record Tarball(String path) implements ContainerImage {
    /** The tar(1) option for its compression, which tar cannot detect on standard input. */
    Optional<String> unpacker() {
      if (path.endsWith(".zst")) {
        return Optional.of("--zstd");
      } else if (path.endsWith(".xz")) {
        return Optional.of("--xz");
      } else if (path.endsWith("gz")) {
        return Optional.of("--gzip");
      }
      return path.endsWith(".bz2") ? Optional.of("--bzip2") : Optional.empty();
    }
  }

  /** An image of the public server, fetched and verified by LXC's {@code download} template. */
  record Download(String distribution, String release) implements ContainerImage {}

  /** The code names under which the image server lists releases. */
  Map<String, String> NAMES =
      Map.ofEntries(
          Map.entry("debian/11", "bullseye"),
          Map.entry("debian/12", "bookworm"),
          Map.entry("debian/13", "trixie"),
          Map.entry("debian/14", "forky"),
          Map.entry("ubuntu/22.04", "jammy"),
          Map.entry("ubuntu/24.04", "noble"),
          Map.entry("ubuntu/26.04", "resolute"),
          Map.entry("devuan/4", "chimaera"),
          Map.entry("devuan/5", "daedalus"),
          Map.entry("devuan/6", "excalibur"));

  /**
   * Resolves the image name of the cluster file on a node.
   *
   * @param local names of the files in {@link #DIRECTORY} there
   */
  static ContainerImage of(String word, Collection<String> local) {
    if (word.startsWith("/")) {
      return new Tarball(word);
    }
    String file = word.replace('/', '-');
    return ENDINGS.stream()
        .map(ending -> file + ending)
        .filter(local::contains)
        .findFirst()
        .<ContainerImage>map(name -> new Tarball(DIRECTORY + "/" + name))
        .orElseGet(() -> download(word));
  }

  private static ContainerImage download(String word) {
    int slash = word.indexOf('/');
    return new Download(
        word.substring(0, slash), NAMES.getOrDefault(word, word.substring(slash + 1)));
  }
}
