package io.cairn.provider.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A built image; see build-image.sh for its content.
 *
 * @param directory its directory in the cache; immutable once it exists
 */
record NodeImage(Release release, Path directory) {
  /** The file system of a node: ext4 without partitions, raw and sparse. */
  Path system() {
    return directory.resolve("system.raw");
  }

  /** The kernel, unpacked. */
  Path kernel() {
    return directory.resolve("vmlinux");
  }

  /** /boot as the installer left it. */
  BootDisk boot() {
    return new BootDisk(directory);
  }

  /** The kernel's version, as in the names of the files in /boot. */
  String version() throws IOException {
    return Files.readString(directory.resolve("kernel")).strip();
  }

  /** The private key that root of every node accepts. */
  Path key() {
    return directory.resolve("key");
  }

  /** The public host key of VMs that are not configured as a particular node yet. */
  Path hostKey() {
    return directory.resolve("host-key.pub");
  }

  /** The names of the installed packages, without their architecture. */
  Set<String> packages() throws IOException {
    return Files.readAllLines(directory.resolve("packages.txt")).stream()
        .map(line -> line.split("[:\t]", 2)[0])
        .collect(Collectors.toSet());
  }
}
