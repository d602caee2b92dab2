package io.cairn.engine.machine;

import io.cairn.graph.VirtualMachine;
import io.cairn.graph.VmType;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The source of the initial content of a VM's disk. */
sealed interface VmImage {
  /** The directory for a node's own images, such as {@code debian-13.qcow2}. */
  String DIRECTORY = "/usr/share/cairn/images";

  /** The cache of downloaded images. */
  String CACHE = "/var/cache/cairn/images";

  /** The shell functions that inspect and convert images. */
  String FUNCTIONS = Script.resource(VmImage.class, "open-image.sh").text();

  Pattern IN_ARCHIVE = Pattern.compile("(/.+?\\.(?:ova|OVA))/(.+)");

  Map<String, String> SUITES = Map.of("debian/12", "bookworm", "debian/13", "trixie");

  /**
   * A file on the node.
   *
   * @param member the disk in that file, if it is an OVA archive; otherwise empty
   */
  record File(String path, String member) implements VmImage {}

  /** An installer's CD: the disk is empty at first, and the VM boots from the CD. */
  record Installer(String path) implements VmImage {}

  /** A Debian cloud image; a file of that name in {@link #DIRECTORY} takes precedence. */
  record Debian(String release) implements VmImage {}

  /** Parses the value of {@code image} in the cluster file. */
  static VmImage of(String word) {
    if (VirtualMachine.isInstaller(word)) {
      return new Installer(word);
    }
    Matcher inArchive = IN_ARCHIVE.matcher(word);
    if (inArchive.matches()) {
      return new File(inArchive.group(1), inArchive.group(2));
    }
    return word.startsWith("/") ? new File(word, "") : new Debian(word);
  }

  /** The file that must be on the node; none for a download. */
  default Optional<String> requiredFile() {
    return switch (this) {
      case File(var path, var _) -> Optional.of(path);
      case Installer(var path) -> Optional.of(path);
      case Debian _ -> Optional.empty();
    };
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
   * Shell that calls {@code open_image} of {@link #FUNCTIONS}; it downloads the image if needed.
   */
  default String open(VmType by) {
    return switch (this) {
      case File(var file, var member) -> "open_image " + Shell.join(List.of(file, member));
      case Installer _ -> throw new IllegalStateException("a CD is never written onto a disk");
      case Debian(var release) -> fetch(release, variant(by)) + "\nopen_image \"$image\" ''";
    };
  }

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
