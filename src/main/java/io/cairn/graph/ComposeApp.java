package io.cairn.graph;

import io.cairn.graph.name.LayerName;
import java.util.List;
import java.util.Optional;

/**
 * An application from a Compose file. The first file system below holds its images and volumes.
 *
 * @param file the Compose file on the workstation, as the cluster file names it
 * @param project empty if a file cannot be read; the nodes then keep their version
 * @param jobs the Compose services that may exit with status 0
 * @param revision one line of text; after a change, all tags are pulled again
 */
public record ComposeApp(
    LayerName name,
    Below over,
    String file,
    Optional<ComposeProject> project,
    List<String> jobs,
    Optional<String> revision,
    Optional<Readiness> ready)
    implements Application {
  public ComposeApp {
    jobs = List.copyOf(jobs);
  }

  @Override
  public String unit() {
    return "cairn-compose-" + name + ".service";
  }

  @Override
  public Optional<String> label() {
    return Optional.of(file);
  }

  @Override
  public String type() {
    return "compose";
  }
}
