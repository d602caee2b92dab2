package io.cairn.graph;

import java.time.Duration;
import java.util.List;

/**
 * The commands that direct a floating IP's clients to the node that holds it.
 *
 * @param check exits with 0 if clients are sent to this node, with 1 if not, and otherwise if that
 *     is unknown
 * @param timeout for each run of a command
 * @param every the time between two checks
 */
public record RouteHook(
    String run,
    String check,
    Duration timeout,
    Duration every,
    List<String> packages,
    List<ServiceFile> files) {
  public RouteHook {
    packages = List.copyOf(packages);
    files = List.copyOf(files);
  }
}
