package io.cairn.provider.lab.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.Consumer;

/** The programs that the lab needs on this computer. */
public final class LabRequirements {
  private static final SequencedMap<String, String> PACKAGES_BY_PROGRAM = packages();
  private static final Path KEYRING = Path.of("/usr/share/keyrings/debian-archive-keyring.gpg");

  /** The time to wait for another installer, such as unattended-upgrades. */
  private static final int LOCK_SECONDS = 600;

  private LabRequirements() {}

  private static SequencedMap<String, String> packages() {
    SequencedMap<String, String> packages = new LinkedHashMap<>();
    packages.put("qemu-system-x86_64", "qemu-system-x86");
    packages.put("qemu-img", "qemu-utils");
    packages.put("mmdebstrap", "mmdebstrap");
    packages.put("mke2fs", "e2fsprogs");
    packages.put("ssh", "openssh-client");
    packages.put("zstd", "zstd");
    packages.put("xz", "xz-utils");
    packages.put("setsid", "util-linux");
    packages.put("socat", "socat");
    return packages;
  }

  /**
   * Installs the missing packages, as root or with sudo. If it cannot, it fails with the command to
   * run.
   *
   * @param locks the user's lock directory, so that only one of two concurrent labs installs
   * @param further the programs that only this lab needs, each in a package of its name
   */
  public static void require(Path locks, List<String> further, Consumer<String> progress) {
    if (!isRoot()) {
      requireIds();
    }
    if (missing(further).isEmpty()) {
      return;
    }
    boolean canInstall = LocalCommand.exists("apt-get") && (isRoot() || canSudo(progress));
    if (!canInstall) {
      throw new LabFailure(
          "The lab needs packages that are not installed: %1$s.\nInstall them, on Debian and Ubuntu with:\n  sudo apt-get install --no-install-recommends %1$s"
              .formatted(String.join(" ", missing(further))));
    }
    try (FileLock _ =
        FileLock.hold(
            locks.resolve("install.lock"),
            () -> progress.accept("waiting for another lab that is installing packages"))) {
      List<String> missing = missing(further);
      if (!missing.isEmpty()) {
        install(missing, progress);
      }
    }
  }

  private static void install(List<String> packages, Consumer<String> progress) {
    progress.accept("installing " + String.join(" ", packages));
    asRoot(List.of("apt-get", "update", "--quiet")).require("update the list of packages");
    List<String> install =
        new ArrayList<>(
            List.of(
                "env",
                "DEBIAN_FRONTEND=noninteractive",
                "apt-get",
                "install",
                "--option=DPkg::Lock::Timeout=" + LOCK_SECONDS,
                "--yes",
                "--no-install-recommends"));
    install.addAll(packages);
    asRoot(install).require("install the lab's packages");
  }

  /** sudo prompts on the controlling terminal, and fails if it needs a password without one. */
  private static boolean canSudo(Consumer<String> progress) {
    if (!LocalCommand.exists("sudo")) {
      return false;
    }
    progress.accept("using sudo to install the lab's packages");
    return LocalCommand.of("sudo", "true").run(_ -> {}).status() == 0;
  }

  private static LocalCommand asRoot(List<String> command) {
    List<String> argv = new ArrayList<>(isRoot() ? List.of() : List.of("sudo"));
    argv.addAll(command);
    return new LocalCommand(argv);
  }

  private static List<String> missing(List<String> further) {
    List<String> missing = new ArrayList<>(further);
    missing.removeIf(LocalCommand::exists);
    for (Map.Entry<String, String> need : PACKAGES_BY_PROGRAM.entrySet()) {
      if (!LocalCommand.exists(need.getKey())) {
        missing.add(need.getValue());
      }
    }
    if (!isRoot() && !LocalCommand.exists("newuidmap")) {
      missing.add("uidmap");
    }
    if (!Files.exists(KEYRING)) {
      missing.add("debian-archive-keyring");
    }
    return missing;
  }

  /** A plain user builds the image in a namespace, whose ids come from these files (subuid(5)). */
  private static void requireIds() {
    String user = LocalCommand.of("id", "-un").require("determine the current user").strip();
    for (Path file : List.of(Path.of("/etc/subuid"), Path.of("/etc/subgid"))) {
      if (!hasRange(file, user)) {
        throw new LabFailure(
            """
            %s has no subordinate ID range for %s; without one only root can build the node image.
            Add one with:
              sudo usermod --add-subuids 100000-165535 --add-subgids 100000-165535 %s"""
                .formatted(file, user, user));
      }
    }
  }

  private static boolean hasRange(Path file, String user) {
    try {
      return Files.exists(file)
          && Files.readAllLines(file).stream().anyMatch(line -> line.startsWith(user + ":"));
    } catch (IOException e) {
      throw new LabFailure("Could not read " + file, e);
    }
  }

  public static boolean isRoot() {
    return LocalCommand.of("id", "-u").require("determine the current user").strip().equals("0");
  }
}
