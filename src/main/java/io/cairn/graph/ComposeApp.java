package io.cairn.graph;

import io.cairn.graph.name.LayerName;
import io.cairn.graph.policy.Rehearsal;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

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
    Optional<Readiness> ready,
    Timeouts timeouts,
    Optional<Rehearsal> rehearsal)
    implements Application {
  public ComposeApp {
    jobs = List.copyOf(jobs);
  }

  @Override
  public String unit() {
    return "cairn-compose-" + name + ".service";
  }

  /** The ports that are published for clients; none if the project is unknown. */
  public Stream<ComposeProject.Published> clientPorts() {
    return project.stream()
        .flatMap(known -> known.ports().stream())
        .filter(port -> !port.isLoopback());
  }

  @Override
  public Optional<Integer> port() {
    return Application.super
        .port()
        .filter(port -> project.isEmpty() || clientPorts().anyMatch(each -> each.hasTcp(port)));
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
