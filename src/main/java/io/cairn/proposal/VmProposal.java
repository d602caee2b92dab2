package io.cairn.proposal;

import io.cairn.graph.Firmware;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Extents;
import io.cairn.graph.unit.Plural;
import io.cairn.graph.unit.Size;
import io.cairn.proposal.foreign.ForeignVm;
import io.cairn.proposal.foreign.PartitionHints;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The entry of the cluster file for an imported VM.
 *
 * @param disks those of the VM, measured
 * @param over the volume group or thin pool for its storage
 * @param networks one for each NIC that is carried over
 * @param prefer the node that has the images
 */
public record VmProposal(
    String name,
    ForeignVm vm,
    List<Disk> disks,
    PartitionHints hints,
    String over,
    List<String> networks,
    NodeName prefer) {
  public VmProposal {
    disks = List.copyOf(disks);
    networks = List.copyOf(networks);
  }

  /**
   * A disk of the VM.
   *
   * @param image its path on the node; empty if the disk starts empty
   * @param format as qemu-img names it
   */
  public record Disk(Optional<String> image, String format, Size size) {}

  /** A layer name from the VM's name in another product. */
  public static String nameFor(ForeignVm vm) {
    String plain =
        Normalizer.normalize(vm.name(), Normalizer.Form.NFD)
            .replaceAll("\\p{M}", "")
            .toLowerCase(Locale.ROOT)
            .replaceAll("[^a-z0-9]+", "-");
    String name = (plain.matches("-?[a-z].*") ? plain : "vm-" + plain).replaceAll("-+", "-");
    return name.substring(0, Math.min(name.length(), 30)).replaceAll("^-|-$", "");
  }

  /** The lines of the entry, with the name at the margin. */
  public List<String> lines() {
    List<String> keys = new ArrayList<>(List.of("type: kvm", storage()));
    keys.add("image: " + YamlScalars.text(disks.getFirst().image().orElseThrow()));
    List<String> images =
        IntStream.range(1, disks.size())
            .boxed()
            .flatMap(
                index ->
                    disks
                        .get(index)
                        .image()
                        .map(
                            image ->
                                "  %s-%s: %s"
                                    .formatted(name, diskName(index), YamlScalars.text(image)))
                        .stream())
            .toList();
    if (!images.isEmpty()) {
      keys.add("images:");
      keys.addAll(images);
    }
    keys.add("memory: " + wholeMebibytes(vm.memory().orElse(Size.mebibytes(4096))));
    keys.add("cpus: " + vm.cpus().orElse(2));
    keys.addAll(hardware());
    keys.addAll(nics());
    keys.add("cloud-init: false");
    return Stream.concat(
            Stream.of(YamlScalars.text(name) + ":"), keys.stream().map(key -> "  " + key))
        .toList();
  }

  /** The values that the source does not state. */
  public List<String> guesses() {
    List<String> guesses = new ArrayList<>();
    if (vm.memory().isEmpty() || vm.cpus().isEmpty()) {
      guesses.add("memory and CPUs");
    }
    if (vm.firmware().isEmpty()) {
      guesses.add("the firmware, %s, from the partition table".formatted(firmware()));
    }
    if (isWindows() && !vm.isWindows()) {
      guesses.add("Windows, from the partition table");
    }
    return guesses;
  }

  /** What the VM had, and does not get. */
  public List<String> left() {
    List<String> left = new ArrayList<>(vm.left());
    if (vm.nics().size() > networks.size()) {
      left.add(
          "%d of %s: give --network once for each"
              .formatted(vm.nics().size() - networks.size(), Plural.of(vm.nics().size(), "NIC")));
    }
    if (vm.nics().stream().limit(networks.size()).anyMatch(nic -> nic.mac().isEmpty())) {
      left.add(
          "a MAC address, which the source does not state: add 'mac' if DHCP or a license depends on it");
    }
    if (firmware() != Firmware.BIOS) {
      left.add(
          "the UEFI variables: the disk needs the boot loader EFI/BOOT/BOOTX64.EFI, as Windows has it");
    }
    return left;
  }

  private Firmware firmware() {
    return vm.firmware().orElse(hints.needsUefi() ? Firmware.UEFI : Firmware.BIOS);
  }

  private boolean isWindows() {
    return vm.isWindows() || hints.isWindows();
  }

  /** Only QEMU's own format shows that the guest has had virtio devices. */
  private boolean hasVirtio() {
    return !isWindows() && disks.getFirst().format().equals("qcow2");
  }

  /** A single disk with BIOS needs no volume group, and can then be rehearsed. */
  private String storage() {
    String size =
        disks.size() == 1 && firmware() == Firmware.BIOS && !vm.hasTpm()
            ? "size: " + withMetadata(disks.getFirst().size()).exactText()
            : IntStream.range(0, disks.size())
                .mapToObj(
                    index ->
                        diskName(index)
                            + ": "
                            + Extents.holding(disks.get(index).size()).size().exactText())
                .collect(Collectors.joining(", ", "disks: { ", " }"));
    return "storage: { over: %s, prefer: %s, %s }"
        .formatted(YamlScalars.text(over), YamlScalars.text(prefer.text()), size);
  }

  /** DRBD's metadata takes 32 KiB for each GiB, plus 36 KiB (DRBD User's Guide 8.4). */
  private static Size withMetadata(Size disk) {
    Extents data = Extents.holding(disk);
    return data.plus(new Extents(data.count() / 16384 + 1)).size();
  }

  private static String diskName(int index) {
    return index == 0 ? "system" : "data" + index;
  }

  private static String wholeMebibytes(Size size) {
    return Size.mebibytes(Math.ceilDiv(size.bytes(), 1 << 20)).exactText();
  }

  /** Every system has a driver for SATA, whichever SCSI controller it had. */
  private List<String> hardware() {
    List<String> keys = new ArrayList<>();
    if (isWindows()) {
      keys.add("os: windows");
    }
    if (firmware() != Firmware.BIOS) {
      keys.add("firmware: uefi");
    }
    if (firmware() == Firmware.SECURE_BOOT) {
      keys.add("secure-boot: true");
    }
    if (vm.hasTpm()) {
      keys.add("tpm: true");
    }
    keys.add("bus: " + (hasVirtio() ? "virtio" : "sata"));
    vm.uuid().ifPresent(uuid -> keys.add("uuid: " + uuid));
    return keys;
  }

  private List<String> nics() {
    if (networks.isEmpty()) {
      return List.of();
    }
    List<String> keys =
        new ArrayList<>(List.of("network: " + YamlScalars.text(networks.getFirst())));
    mac(0).ifPresent(keys::add);
    keys.add("nic-model: " + nicModel());
    if (networks.size() > 1) {
      keys.add("nics:");
      for (int index = 1; index < networks.size(); index++) {
        keys.add(
            "  - { network: %s%s }"
                .formatted(
                    YamlScalars.text(networks.get(index)),
                    mac(index).map(mac -> ", " + mac).orElse("")));
      }
    }
    return keys;
  }

  private Optional<String> mac(int index) {
    return vm.nics().stream()
        .skip(index)
        .findFirst()
        .flatMap(ForeignVm.Nic::mac)
        .map(mac -> "mac: \"" + mac + "\"");
  }

  /** A system with a NIC of before 2010 may be too old for e1000e. 8254x is VirtualBox's e1000. */
  private String nicModel() {
    String model =
        vm.nics().stream()
            .findFirst()
            .map(ForeignVm.Nic::model)
            .orElse("")
            .toLowerCase(Locale.ROOT);
    if (model.equals("virtio") || hasVirtio()) {
      return "virtio";
    }
    return model.matches("e1000|8254.*|pcnet.*|am79.*") ? "e1000" : "e1000e";
  }
}
