package io.cairn.engine.machine;

import io.cairn.graph.VmType;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The source of the initial content of a VM's disk. */
sealed interface VmImage {
  /** The directory for a node's own images, such as {@code debian-13.qcow2}. */
  String DIRECTORY = "/usr/share/cairn/images";

  /** The cache of downloaded images. */
  String CACHE = "/var/cache/cairn/images";

  /** The suffix of an installer's CD image. */
  String INSTALLER = ".iso";

  Map<String, String> SUITES = Map.of("debian/12", "bookworm", "debian/13", "trixie");

  /** A file on the node. */
  record File(String path) implements VmImage {}

  /** An installer's CD: the disk is empty at first, and the VM boots from the CD. */
  record Installer(String path) implements VmImage {}

  /** A Debian cloud image; a file of that name in {@link #DIRECTORY} takes precedence. */
  record Debian(String release) implements VmImage {}

  /** Parses the value of {@code image} in the cluster file. */
  static VmImage of(String word) {
    if (word.endsWith(INSTALLER)) {
      return new Installer(word);
    }
    return word.startsWith("/") ? new File(word) : new Debian(word);
  }

  /** False if the image's kernel is known to need PVH; see {@link XenMode}. */
  default boolean mayBootAsPv() {
    return !(this instanceof Debian(var release)) || release.equals("debian/12");
  }

  /** The local files that replace a download; the first that exists is used. */
  default List<String> localFiles() {
    return this instanceof Debian(var release)
        ? Stream.of(".qcow2", ".raw", ".img")
            .map(ending -> DIRECTORY + "/" + release.replace('/', '-') + ending)
            .toList()
        : List.of();
  }

  /**
   * Shell that sets {@code image} to the path, and {@code format} and {@code size} as qemu-img(1)
   * reports them; it downloads the image first if needed.
   */
  default String find(VmType by) {
    String path =
        switch (this) {
          case File(var file) -> "image=" + Shell.quote(file);
          case Installer _ -> throw new IllegalStateException("a CD is never written onto a disk");
          case Debian(var release) -> fetch(release, variant(by));
        };
    return path + "\n" + MEASURE;
  }

  // only keys indented by four spaces describe the image itself, not its child nodes
  String MEASURE =
      """
      told() { qemu-img info --output=json -- "$image" | sed -n "s/^    \\"$1\\": \\"*\\([a-z0-9]*\\).*/\\1/p"; }
      format=$(told format)
      case $format in qcow2 | raw) ;; *) echo "$image is ${format:-of an unknown format}; expected qcow2 or raw" >&2; exit 1 ;; esac
      size=$(told virtual-size)""";

  /** "generic" has Debian's ordinary kernel, "genericcloud" its cloud kernel. */
  private String variant(VmType by) {
    return by == VmType.XEN && mayBootAsPv() ? "generic" : "genericcloud";
  }

  private String fetch(String release, String variant) {
    String name = release.replace('/', '-') + "-" + variant;
    return Script.resource(VmImage.class, "fetch-image.sh")
        .withShell("localFiles", Shell.join(localFiles()))
        .withShell("name", name)
        .withShell("suite", SUITES.getOrDefault(release, ""))
        .withShell("cache", CACHE)
        .text()
        .stripTrailing();
  }
}
