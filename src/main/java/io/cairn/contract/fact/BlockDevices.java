package io.cairn.contract.fact;

import io.cairn.graph.name.DevicePath;
import io.cairn.graph.unit.Size;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The block devices of a node as lsblk(8) shows them, with every symbolic link that leads to one.
 */
public final class BlockDevices {
  private final List<Device> devices;
  private final Map<String, String> aliases;
  private final Map<String, Device> byNode = new HashMap<>();
  private final Map<String, List<String>> links = new HashMap<>();

  /**
   * Indexes the devices of a node.
   *
   * @param devices by path, as in {@code /dev/vda}, {@code /dev/mapper/VG1-data}, in lsblk's order
   * @param aliases device node by link, as in {@code /dev/disk/by-id/virtio-store1 -> /dev/vda},
   *     {@code /dev/VG1/data -> /dev/dm-3}
   */
  public BlockDevices(List<Device> devices, Map<String, String> aliases) {
    this.devices = List.copyOf(devices);
    this.aliases = Map.copyOf(aliases);
    this.devices.forEach(device -> byNode.putIfAbsent(node(device.path()), device));
    aliases.forEach((link, to) -> links.computeIfAbsent(to, _ -> new ArrayList<>()).add(link));
  }

  /**
   * The same devices, with volumes that are not renamed yet also listed under their future paths.
   */
  public BlockDevices withNewNames(PreviousNames names) {
    Map<String, String> links = new HashMap<>(aliases);
    for (PreviousNames.Rename rename : names.all()) {
      if (at(rename.to()).isEmpty() && at(rename.from()).isPresent()) {
        links.put(rename.to().text(), node(rename.from().text()));
      }
    }
    return links.size() == aliases.size() ? this : new BlockDevices(devices, links);
  }

  /** The devices in lsblk's order. */
  public List<Device> devices() {
    return devices;
  }

  /** The device node behind each link. */
  public Map<String, String> aliases() {
    return aliases;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof BlockDevices blocks
        && devices.equals(blocks.devices)
        && aliases.equals(blocks.aliases);
  }

  @Override
  public int hashCode() {
    return Objects.hash(devices, aliases);
  }

  @Override
  public String toString() {
    return "BlockDevices[devices=%s, aliases=%s]".formatted(devices, aliases);
  }

  /**
   * One block device.
   *
   * @param path kernel path
   * @param type lsblk's TYPE: disk, part, lvm, raid1, ...
   * @param signature the file system or other signature that udev knows of (blkid's TYPE)
   * @param partitionTable gpt, dos, or empty
   * @param parents kernel paths of its backing devices
   * @param medium whether it is a rotational disk
   * @param start a partition's offset on its disk; empty if lsblk does not report it
   * @param sector the logical sector size, 512 bytes or 4 KiB; empty if it was not probed
   */
  public record Device(
      String path,
      Size size,
      String type,
      Optional<String> signature,
      Optional<String> uuid,
      Optional<String> partitionTable,
      Optional<String> partitionLabel,
      List<String> mountPoints,
      Optional<String> serial,
      List<String> parents,
      Access access,
      Medium medium,
      Optional<Size> start,
      Optional<Size> sector) {
    public Device {
      mountPoints = List.copyOf(mountPoints);
      parents = List.copyOf(parents);
    }

    boolean isDrbd() {
      return path.startsWith("/dev/drbd");
    }
  }

  /** The write access of a device. */
  public enum Access {
    READ_WRITE,
    READ_ONLY
  }

  /** The type of a disk's medium, as the kernel reports it. */
  public enum Medium {
    ROTATING,
    SOLID
  }

  /** The device at that path or behind that link. */
  public Optional<Device> at(DevicePath path) {
    return behind(path.text());
  }

  /**
   * The device that a mount or a tool refers to by that name; empty for a non-device such as {@code
   * tmpfs}.
   */
  public Optional<Device> behind(String name) {
    return Optional.ofNullable(byNode.get(node(name)));
  }

  /** Every path of the device: its own, its device node, and all links to that node. */
  public Set<String> paths(Device device) {
    String node = node(device.path());
    Set<String> paths = new TreeSet<>(List.of(device.path(), node));
    paths.addAll(links.getOrDefault(node, List.of()));
    return paths;
  }

  // lsblk names a mapped device by its link, /dev/mapper/NAME, all others by their node
  String node(String path) {
    return aliases.getOrDefault(path, path);
  }

  /** The device and all devices below it, down to the disks. */
  public List<Device> downFrom(Device device) {
    List<Device> all = new ArrayList<>(List.of(device));
    device.parents().forEach(parent -> behind(parent).map(this::downFrom).ifPresent(all::addAll));
    return all;
  }

  /** The DRBD device that the device is, or is backed by at any depth. */
  public Optional<Device> drbdBelow(Device device) {
    return downFrom(device).stream().filter(Device::isDrbd).findFirst();
  }

  /** The devices directly on that one: partitions, volumes, arrays. */
  public List<Device> over(Device below) {
    return devices.stream().filter(device -> device.parents().contains(below.path())).toList();
  }

  /**
   * The users of that device, as in {@code mounted at /srv} or {@code lvm /dev/mapper/vg-lv}. A
   * partition is content, not a user; a user of the partition is a user of the disk.
   */
  public List<String> users(Device below) {
    List<String> users = new ArrayList<>(mounted(below));
    over(below).forEach(upper -> users.addAll(usersBy(upper)));
    return users;
  }

  /** The uses of a lower device that are due to this upper device. */
  public List<String> usersBy(Device upper) {
    if (!upper.type().equals("part")) {
      return List.of(upper.type() + " " + upper.path());
    }
    return users(upper).stream().map(user -> upper.path() + " " + user).toList();
  }

  /** Those {@link #users} that are DRBD devices. */
  public List<String> drbdUsers(Device below) {
    List<String> users = new ArrayList<>();
    for (Device upper : over(below)) {
      if (upper.type().equals("part")) {
        drbdUsers(upper).forEach(user -> users.add(upper.path() + " " + user));
      } else if (upper.isDrbd()) {
        users.addAll(usersBy(upper));
      }
    }
    return users;
  }

  /** Where that device itself is mounted, in words. */
  public static List<String> mounted(Device device) {
    return device.mountPoints().stream()
        .map(point -> point.equals("[SWAP]") ? "used as swap" : "mounted at " + point)
        .toList();
  }
}
