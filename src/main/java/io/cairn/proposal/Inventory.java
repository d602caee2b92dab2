package io.cairn.proposal;

import java.util.List;
import java.util.stream.Collectors;

/** The disk inventory that is shown with a proposal. */
public final class Inventory {
  private Inventory() {}

  /** One line of details per disk. */
  public static String text(List<Server> servers) {
    int widest =
        servers.stream()
            .flatMap(server -> server.disks().stream())
            .mapToInt(disk -> disk.path().length())
            .max()
            .orElse(1);
    return servers.stream().map(server -> of(server, widest)).collect(Collectors.joining());
  }

  private static String of(Server server, int widest) {
    return server.name()
        + "\n"
        + server.disks().stream()
            .map(
                disk ->
                    "  %-5s  %-9s  %8s  %s%n"
                        .formatted(
                            disk.isFree() ? "free" : "taken",
                            disk.kernelName(),
                            disk.size(),
                            disk.taken().orElse(padded(disk, widest))))
            .collect(Collectors.joining());
  }

  private static String padded(ServerDisk disk, int widest) {
    return switch (disk.medium()) {
      case SOLID -> String.format("%-" + widest + "s  SSD", disk.path());
      case ROTATING -> disk.path();
    };
  }
}
