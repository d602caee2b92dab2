package io.cairn.proposal.foreign;

import java.util.List;
import java.util.Optional;

/**
 * The resources that run on the same node, in start order.
 *
 * @param node the preferred node
 * @param source their definition, for a comment
 */
public record ResourceGroup(Optional<String> node, List<ManagedResource> resources, String source) {
  public ResourceGroup {
    resources = List.copyOf(resources);
  }

  /** Whether it promotes that DRBD resource; drbddisk without a name promotes all. */
  public boolean manages(String resource) {
    return all(ManagedResource.DrbdPrimary.class).stream()
        .anyMatch(drbd -> drbd.name().isEmpty() || drbd.name().equals(resource));
  }

  public <T extends ManagedResource> List<T> all(Class<T> kind) {
    return resources.stream().filter(kind::isInstance).map(kind::cast).toList();
  }
}
