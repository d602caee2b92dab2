package io.cairn.provider.openstack;

import io.cairn.graph.name.DevicePath;
import io.cairn.graph.node.InstanceSpec;
import tools.jackson.databind.JsonNode;

/** The bus of an instance's volumes, which decides their names in /dev/disk/by-id. */
enum DiskBus {
  VIRTIO,
  SCSI;

  /** The instance's property for SCSI. Its image may be replaced or deleted, but its bus stays. */
  static final String PROPERTY = "cairn-disk-bus";

  /** The length of a virtio disk's serial number (Linux, virtio_blk.h, VIRTIO_BLK_ID_BYTES). */
  private static final int SERIAL = 20;

  /**
   * The bus that the image asks for (Glance, "Useful image properties"); throws {@link
   * CloudFailure} for an unsupported one.
   */
  static DiskBus ofImage(JsonNode image) {
    String bus = image.path("properties").path("hw_disk_bus").asString("virtio");
    return switch (bus) {
      case "virtio" -> VIRTIO;
      case "scsi" -> SCSI;
      default ->
          throw new CloudFailure(
              "the image %s attaches disks by %s, and Cairn finds only virtio and SCSI disks. Use an image with another hw_disk_bus. Nothing was changed."
                  .formatted(CloudFacts.text(image, "name"), bus));
    };
  }

  /** The bus of an instance in {@code server list --long}. */
  static DiskBus ofInstance(JsonNode server) {
    return server.path("Properties").path(PROPERTY).asString("").equals("scsi") ? SCSI : VIRTIO;
  }

  /**
   * The path of a volume, whose ID Nova uses as the serial number. libvirt passes all of it as a
   * SCSI disk's device_id (src/qemu/qemu_command.c, scsiVPDDeviceId).
   */
  DevicePath path(String id) {
    return new DevicePath(
        switch (this) {
          case VIRTIO -> InstanceSpec.path(id.substring(0, Math.min(SERIAL, id.length())));
          case SCSI -> "/dev/disk/by-id/scsi-0QEMU_QEMU_HARDDISK_" + id;
        });
  }
}
