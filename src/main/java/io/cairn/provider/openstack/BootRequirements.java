package io.cairn.provider.openstack;

import com.fasterxml.jackson.databind.JsonNode;

/** The refusal of images and flavors that would fail only after resources were created. */
final class BootRequirements {
  private BootRequirements() {}

  /**
   * Throws {@link CloudFailure} for an unsupported combination.
   *
   * @param image the output of {@code image show}
   * @param flavor the output of {@code flavor show}
   */
  static void require(JsonNode image, JsonNode flavor) {
    // the bus decides the name in /dev/disk/by-id (Glance, "Useful image properties")
    String bus = image.path("properties").path("hw_disk_bus").asText("virtio");
    if (!bus.equals("virtio")) {
      throw new CloudFailure(
          "the image %s attaches disks by %s, and Cairn finds only virtio disks. Use an image without the property hw_disk_bus. Nothing was changed."
              .formatted(CloudFacts.text(image, "name"), bus));
    }
    // Nova, exception.py, BootFromVolumeRequiredForZeroDiskFlavor
    if (flavor.path("disk").asInt(1) == 0) {
      throw new CloudFailure(
          "the flavor %s has no root disk, and Cairn does not boot instances from volumes. Choose another flavor. Nothing was changed."
              .formatted(CloudFacts.text(flavor, "name")));
    }
  }
}
