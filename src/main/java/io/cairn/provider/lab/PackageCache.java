package io.cairn.provider.lab;

import io.cairn.graph.Sha256;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Size;
import io.cairn.provider.lab.local.FileLock;
import io.cairn.provider.lab.local.LabFailure;
import io.cairn.provider.lab.local.LabRequirements;
import io.cairn.provider.lab.local.LocalCommand;
import io.cairn.shell.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Sets of packages that are installed once, on this computer, and then unpacked on lab VMs. dpkg
 * takes many times as long on an emulated CPU.
 *
 * @param images the directory of all images
 */
record PackageCache(Path images, NodeImage image, Consumer<String> progress) {
  private static final String BUILD = Shell.resource(PackageCache.class, "build-packages.sh");

  /** The unpacked image, and the largest packages of its archive. */
  private static final Size NEEDED = Size.mebibytes(3 * 1024);

  // as in a package's own script, a daemon that does not start is no error
  private static final String UNPACK =
      "tar --extract --zstd --numeric-owner --directory=/ && { sh /run/lab-activate; sync; }";

  /** The archive for each node that needs one. A node without one gets its packages from apply. */
  Map<NodeName, Path> archives(Map<NodeName, NodePackages> wanted) throws IOException {
    Set<String> installed = image.packages();
    Map<NodePackages, Optional<Path>> tried = new HashMap<>();
    Map<NodeName, Path> archives = new LinkedHashMap<>();
    wanted.forEach(
        (node, packages) ->
            tried
                .computeIfAbsent(
                    packages.without(installed).without(EncryptedNodes.PACKAGES), this::archive)
                .ifPresent(archive -> archives.put(node, archive)));
    return archives;
  }

  static void unpack(Path archive, NodeName node, Path sshConfig) {
    LocalCommand.of(
            "sh",
            "-c",
            "exec timeout 900 ssh -F \"$1\" -- \"$2\" \"$3\" < \"$4\"",
            "sh",
            sshConfig.toString(),
            node.text(),
            UNPACK,
            archive.toString())
        .require("unpack the packages of " + node);
  }

  private Optional<Path> archive(NodePackages packages) {
    if (packages.equals(NodePackages.NONE)) {
      return Optional.empty();
    }
    String id = Sha256.hex(BUILD + packages).substring(0, 12);
    Path archive = image.directory().resolve("packages-" + id + ".tar.zst");
    try (FileLock _ =
        FileLock.hold(
            AbandonedBuilds.lock(images),
            () -> progress.accept("waiting for another lab that is preparing nodes"))) {
      if (!Files.exists(archive)) {
        build(packages, archive);
      }
      return Optional.of(archive).filter(Files::exists);
    } catch (IOException e) {
      throw new LabFailure("Could not build " + archive, e);
    }
  }

  private void build(NodePackages packages, Path archive) throws IOException {
    AbandonedBuilds.remove(images);
    if (Files.getFileStore(images).getUsableSpace() < NEEDED.bytes()) {
      progress.accept(
          "less than %s are free in %s, so apply installs the packages on the nodes"
              .formatted(NEEDED, images));
      return;
    }
    progress.accept("installing into the cache, once: " + packages.text());
    Path work = Files.createDirectories(images.resolve("building-packages/work")).toAbsolutePath();
    List<String> argv = new ArrayList<>(List.of("unshare"));
    if (!LabRequirements.isRoot()) {
      argv.addAll(List.of("--user", "--map-root-user", "--map-auto"));
    }
    argv.addAll(List.of("--mount", "--pid", "--net", "--ipc", "--uts", "--kill-child", "--"));
    argv.addAll(
        List.of(
            "sh", "-c", BUILD, "sh", image.system().toAbsolutePath().toString(), work.toString()));
    argv.add(String.join(" ", packages.engines()));
    argv.add(String.join(" ", packages.services()));
    LocalCommand.Result result = new LocalCommand(argv).run(_ -> {});
    if (result.status() == 0) {
      Files.move(work.resolve("packages.tar.zst"), archive, StandardCopyOption.ATOMIC_MOVE);
    } else {
      progress.accept(
          "the installation failed, so apply installs these packages on the nodes:\n"
              + LocalCommand.lastLines(result.output()));
    }
    AbandonedBuilds.remove(images);
  }
}
