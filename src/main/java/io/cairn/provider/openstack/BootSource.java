package io.cairn.provider.openstack;

import io.cairn.graph.node.Node;
import io.cairn.graph.node.Provider;
import io.cairn.graph.node.VolumeSpec;
import io.cairn.graph.unit.Size;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * The image and flavors of the instances that do not exist yet.
 *
 * @param image the output of {@code image show}; missing if all instances exist
 * @param flavors the output of {@code flavor show}, by the name or ID in the cluster file
 */
record BootSource(Provider.OpenStack cloud, JsonNode image, Map<String, JsonNode> flavors) {
  /** The size of a root volume that the file does not declare. */
  private static final long ROOT_GIB = 20;

  /** No flavor has an empty name. */
  private static final String IMAGE = "";

  BootSource {
    flavors = Map.copyOf(flavors);
  }

  /** Throws {@link CloudFailure} if the cloud lacks the image or a flavor of these nodes. */
  static BootSource ask(Client client, Provider.OpenStack cloud, List<Node> absent) {
    Map<String, List<String>> queries = new LinkedHashMap<>();
    for (Node node : absent) {
      queries.put(IMAGE, List.of("image", "show", cloud.image()));
      queries.put(cloud.flavorOf(node), List.of("flavor", "show", cloud.flavorOf(node)));
    }
    Map<String, JsonNode> shown = client.askAll(queries);
    JsonNode image = Objects.requireNonNullElse(shown.remove(IMAGE), MissingNode.getInstance());
    return new BootSource(cloud, image, shown);
  }

  JsonNode flavor(String name) {
    return Objects.requireNonNull(flavors.get(name));
  }

  /**
   * The root volume of a new instance; empty if it boots from its flavor's disk. Nova refuses that
   * for a disk of 0 GiB (exception.py, BootFromVolumeRequiredForZeroDiskFlavor).
   */
  Optional<VolumeSpec> rootVolume(Node node) {
    cloud.rootDisk().ifPresent(this::requireHoldsImage);
    boolean lacksDisk = flavor(cloud.flavorOf(node)).path("disk").asInt(1) == 0;
    Size size = new Size(Math.max(ROOT_GIB, leastGibibytes()) * Volumes.GIB);
    return cloud
        .rootDisk()
        .or(() -> Optional.of(new VolumeSpec(size, Optional.empty())).filter(_ -> lacksDisk));
  }

  private void requireHoldsImage(VolumeSpec root) {
    if (Volumes.gibibytes(root.size()) < leastGibibytes()) {
      throw new CloudFailure(
          "the image %s needs a root-disk of at least %dG. Nothing was changed."
              .formatted(cloud.image(), leastGibibytes()));
    }
  }

  /** Glance has min_disk in GiB, and the sizes in bytes. */
  private long leastGibibytes() {
    long bytes = Math.max(image.path("size").asLong(0), image.path("virtual_size").asLong(0));
    return Math.max(image.path("min_disk").asLong(0), Math.ceilDiv(bytes, Volumes.GIB));
  }
}
