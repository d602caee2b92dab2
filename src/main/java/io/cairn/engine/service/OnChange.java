package io.cairn.engine.service;

import io.cairn.graph.Service;
import io.cairn.graph.ServiceFile;
import io.cairn.shell.Shell;
import java.util.List;

/**
 * The {@code on-change} commands of a service's files. A marker lists the files whose command has
 * yet to succeed; they count as changed, also after a reboot.
 */
record OnChange(Service layer) {
  private static final String DIRECTORY = "/var/lib/cairn/on-change";
  private static final String PREFIX = "on-change ";

  private String marker() {
    return Shell.quote(DIRECTORY + "/" + layer.unit());
  }

  String probe() {
    return "[ ! -e %1$s ] || sed 's/^/%2$s/' %1$s\n".formatted(marker(), PREFIX);
  }

  static boolean isOwed(ServiceFile file, List<String> reply) {
    return file.onChange().isPresent()
        && file.text().isPresent()
        && reply.contains(PREFIX + file.path());
  }

  /** Shell for write-files.sh that runs each command once, up to the first failure. */
  static String commands(List<ServiceFile> changed) {
    List<String> calls =
        changed.stream()
            .flatMap(file -> file.onChange().stream())
            .distinct()
            .map(command -> "run_command " + Shell.quote(command))
            .toList();
    return calls.isEmpty() ? ":" : String.join(" && ", calls);
  }

  /** Shell that keeps the marker from before that call until it has succeeded. */
  String around(String commit, List<ServiceFile> changed) {
    List<String> paths =
        changed.stream()
            .filter(file -> file.onChange().isPresent())
            .map(ServiceFile::path)
            .toList();
    return paths.isEmpty()
        ? commit
        : """
        mkdir -p %1$s
        printf '%%s\\n' %3$s >> %2$s
        sync --file-system %2$s
        %4$s
        sync --file-system /etc %2$s
        rm %2$s"""
            .formatted(DIRECTORY, marker(), Shell.join(paths), commit);
  }
}
