package io.cairn.cluster.compose;

import io.cairn.graph.ComposeProject;
import java.util.List;

/**
 * A project that was read, with the details for the checks against the cluster file.
 *
 * @param services the names of all services, enabled or not
 */
public record ComposeFile(
    ComposeProject project, List<String> services, List<Port> ports, List<NodePath> nodePaths) {
  /** A published port; the place is its line and its text as written. */
  public record Port(String place, ComposeProject.Published published) {}

  /** A normalized absolute path that the application uses on its node. */
  public record NodePath(String place, String path, boolean isWritable) {}
}
