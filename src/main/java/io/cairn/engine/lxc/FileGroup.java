package io.cairn.engine.lxc;

import io.cairn.graph.Lxc;
import io.cairn.graph.ServiceFile;
import java.util.List;

/** The files of a container that are written together, before or after its packages. */
enum FileGroup {
  /** The files with which apt finds its archive. */
  APT("apt-files"),
  /** The others, whose owners and directories may come from a package. */
  OTHER("files");

  private final String word;

  FileGroup(String word) {
    this.word = word;
  }

  /** The name of its step, and of its directories in the container. */
  String word() {
    return word;
  }

  List<ServiceFile> of(Lxc layer) {
    return layer.contents().files().stream()
        .filter(file -> isForApt(file) == (this == APT))
        .toList();
  }

  private static boolean isForApt(ServiceFile file) {
    return file.path().startsWith("/etc/apt/") || file.path().equals("/etc/resolv.conf");
  }

  /** Not below /run: a restart of the container does not replace an {@code on-change} command. */
  String marker() {
    return "/var/lib/cairn/" + word + ".owed";
  }

  /** The directory of the versions that a rollback restores. */
  String previous() {
    return "/var/lib/cairn/" + word + ".previous";
  }
}
