package io.cairn.provider.lab;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The QEMU definitions of a node's disks and NICs. The same objects go on the command line of a
 * cold boot and through the control socket into a running node (QEMU QAPI reference: blockdev-add,
 * netdev_add, device_add).
 */
final class Devices {
  private static final int EIO = 5;

  /** See {@link QemuMachine#arguments}. */
  private static final Map<String, Object> FLUSHED_TO_PAGE_CACHE = Map.of("no-flush", true);

  private Devices() {}

  /** The image file of a disk. */
  static Map<String, Object> image(String serial, Path image) {
    Map<String, Object> file = new LinkedHashMap<>();
    file.put("driver", "file");
    file.put("filename", image.toString());
    file.put("discard", "unmap");
    file.put("cache", FLUSHED_TO_PAGE_CACHE);
    Map<String, Object> format = new LinkedHashMap<>();
    format.put("driver", "qcow2");
    format.put("node-name", imageName(serial));
    format.put("discard", "unmap");
    // an array resyncs its blank members block by block; zeros must take no space in the file
    format.put("detect-zeroes", "unmap");
    format.put("cache", FLUSHED_TO_PAGE_CACHE);
    format.put("file", file);
    return format;
  }

  /**
   * The block node below the device; it passes everything to the image until it is switched to
   * another node.
   */
  static Map<String, Object> top(String serial) {
    return top(serial, imageName(serial));
  }

  /** The top block node, over the named one. */
  static Map<String, Object> top(String serial, String below) {
    Map<String, Object> top = new LinkedHashMap<>();
    top.put("driver", "raw");
    top.put("node-name", "disk-" + serial);
    top.put("file", below);
    return top;
  }

  /** A block node of that size that fails every request except a flush with an I/O error. */
  static Map<String, Object> failing(String serial, long bytes) {
    List<Map<String, Object>> faults = new ArrayList<>();
    // QEMU flushes the node that it replaces; if the flush failed, a failing disk could never be
    // healed.
    for (String request : List.of("read", "write", "write-zeroes", "discard")) {
      faults.add(Map.of("event", "none", "iotype", request, "errno", EIO, "once", false));
    }
    Map<String, Object> failing = new LinkedHashMap<>();
    failing.put("driver", "blkdebug");
    failing.put("node-name", failingName(serial));
    failing.put("image", Map.of("driver", "null-co", "size", bytes));
    failing.put("inject-error", faults);
    return failing;
  }

  static String imageName(String serial) {
    return "image-" + serial;
  }

  static String failingName(String serial) {
    return "failing-" + serial;
  }

  /** The device that the node sees. */
  static Map<String, Object> device(LabVmSpec.Disk disk, int slot) {
    Map<String, Object> device = new LinkedHashMap<>();
    device.put("driver", "virtio-blk-pci");
    device.put("id", "device-" + disk.serial());
    device.put("drive", disk.id());
    device.put("serial", disk.serial());
    // Report I/O errors to the guest, and never pause it.
    device.put("rerror", "report");
    device.put("werror", "report");
    device.put("bus", "pci.0");
    device.put("addr", Integer.toHexString(slot));
    return device;
  }

  /** The connection to the lab's switch. */
  static Map<String, Object> backEnd(LabVmSpec.Card nic, Path port) {
    Map<String, Object> address = new LinkedHashMap<>();
    address.put("type", "unix");
    address.put("path", port.toString());
    Map<String, Object> backEnd = new LinkedHashMap<>();
    backEnd.put("type", "stream");
    backEnd.put("id", nic.id());
    backEnd.put("server", false);
    backEnd.put("addr", address);
    return backEnd;
  }

  /** The NIC that the node sees. */
  static Map<String, Object> device(LabVmSpec.Card nic, int slot) {
    Map<String, Object> device = new LinkedHashMap<>();
    device.put("driver", "virtio-net-pci");
    device.put("id", "device-" + nic.id());
    device.put("netdev", nic.id());
    device.put("mac", nic.mac());
    device.put("bus", "pci.0");
    device.put("addr", Integer.toHexString(slot));
    return device;
  }
}
