package io.cairn.contract.fact;

import java.time.Duration;
import java.util.Map;

/**
 * The identity and operating system of a node.
 *
 * @param hostName what {@code uname -n} prints
 * @param kernel what {@code uname -r} prints
 * @param osRelease the keys of os-release(5), as in {@code ID}, {@code VERSION_ID}
 * @param userId the UID that Cairn runs as on the node; 0 is root
 * @param bootId changes with every boot
 * @param ahead how far the node's clock is ahead of this machine's; negative when it is behind. The
 *     value is too small by the latency from the node
 * @param memoryBytes the total memory
 * @param modules the kernel modules that are loaded, with their version where they have one
 * @param packages those of the queried Debian packages that are installed, with their version
 */
public record SystemFacts(
    String hostName,
    String kernel,
    Map<String, String> osRelease,
    int userId,
    String bootId,
    Duration ahead,
    long memoryBytes,
    Map<String, String> modules,
    Map<String, String> packages) {
  public SystemFacts {
    osRelease = Map.copyOf(osRelease);
    modules = Map.copyOf(modules);
    packages = Map.copyOf(packages);
  }

  /** As in {@code debian 12}. */
  public String system() {
    return osRelease.getOrDefault("ID", "unknown") + " " + osRelease.getOrDefault("VERSION_ID", "");
  }
}
