package io.cairn.engine.service;

import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.systemd.Units;
import io.cairn.graph.Cluster;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Service;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The drop-in for a package's own unit. */
final class ServiceUnit {
  private ServiceUnit() {}

  /** The drop-in, the same on every node. */
  static ManagedFile file(Service layer, Cluster cluster) {
    String below = below(layer, cluster);
    StringBuilder text = new StringBuilder("[Unit]\n");
    text.append(below.isEmpty() ? "" : "Requires=%1$s\nAfter=%1$s\n".formatted(below));
    text.append(Units.partOf(layer, cluster));
    mounts(layer, cluster)
        .forEach(mount -> text.append("AssertPathIsMountPoint=" + mount.mount() + "\n"));
    String settings =
        Units.unlessYielding(layer, cluster)
            + MariadbGuard.setting(layer, cluster)
            + timeout("Start", layer.timeouts().start())
            + timeout("Stop", layer.timeouts().stop());
    text.append(settings.isEmpty() ? "" : "\n[Service]\n" + settings);
    return ManagedFile.whole(path(layer), text.toString());
  }

  private static String timeout(String phase, Optional<Duration> limit) {
    return limit.map(time -> "Timeout%sSec=%d\n".formatted(phase, time.toSeconds())).orElse("");
  }

  /** The units that the service depends on, separated by spaces. */
  static String below(Service layer, Cluster cluster) {
    return cluster.lowerLayers(layer).stream()
        .flatMap(
            lower -> Units.active(lower, cluster).or(() -> Units.below(lower, cluster)).stream())
        .distinct()
        .collect(Collectors.joining(" "));
  }

  static String path(Service layer) {
    return Units.path(layer.unit()) + ".d/cairn.conf";
  }

  /** The file systems that hold the service's data. */
  static List<FileSystem> mounts(Service layer, Cluster cluster) {
    return cluster.lowerLayers(layer).stream()
        .filter(FileSystem.class::isInstance)
        .map(FileSystem.class::cast)
        .toList();
  }

  /** Whether the service has a file system that a standby does not mount. */
  static boolean hasMovingData(Service layer, Cluster cluster) {
    return !Units.startsAtBoot(layer, cluster) && !mounts(layer, cluster).isEmpty();
  }
}
