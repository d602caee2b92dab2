package io.cairn.cluster.grammar;

import io.cairn.cluster.grammar.LayerType.ProvidedKind;
import io.cairn.cluster.yaml.Value;
import io.cairn.graph.Below;
import io.cairn.graph.FirstBoot;
import io.cairn.graph.GuestNic;
import io.cairn.graph.Layer;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.VmType;
import io.cairn.graph.VmVolumes;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NetworkName;
import io.cairn.graph.net.Subnet;
import io.cairn.graph.unit.Size;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The grammar of the virtual machine types. */
final class VmGrammar {
  /** The default memory of a VM: enough for a basic server. */
  static final String MEMORY = "1G";

  private static final String BEGINS =
      "The initial content of the VM's disk: Debian's official image of that release, or the absolute path of a disk image on the node.";

  private static final Key MEMORY_KEY =
      Key.optional("memory", new Shape.Text(TextRule.SIZE), MEMORY, "The memory size.", "2G");

  private static final Key CPUS =
      Key.optional("cpus", new Shape.Count(1, 255), "1", "The number of virtual CPUs.", "2");

  private static final Key NETWORK =
      Key.optional(
          "network",
          new Shape.Text(TextRule.NETWORK_NAME),
          "none; the VM has no NIC",
          "The network whose bridge it is attached to.",
          "lan");

  private static final Key ADDRESS =
      Key.optional(
          "address",
          new Shape.Text(TextRule.ADDRESS),
          "DHCP",
          "The VM's IP address in that network, passed to cloud-init; the prefix length is optional.",
          "10.1.0.40/24");

  private static final Key NICS =
      Key.optional(
          "nics",
          new Shape.OneOrMore(
              Form.of(
                  Key.required(
                      "network",
                      new Shape.Text(TextRule.NETWORK_NAME),
                      "The network whose bridge the NIC is attached to.",
                      "backup"),
                  Key.optional(
                      "address",
                      new Shape.Text(TextRule.ADDRESS),
                      "DHCP",
                      "The VM's IP address in that network.",
                      "10.2.0.40"),
                  VmHardwareGrammar.MAC),
              List.of()),
          "none",
          "Further NICs, each in another network. The default route stays on the NIC of `network`.",
          "[{ network: backup, address: 10.2.0.40 }]");

  private static final Key READY =
      ReadyGrammar.ready(
          "ready as soon as it is running",
          "The check runs on the node; without a host it connects to the VM's `address`.",
          "80");

  private static final Key IMAGES =
      Key.optional(
          "images",
          new Shape.Named(TextRule.LAYER_NAME, new Shape.Text(TextRule.DISK_FILE)),
          "the further disks start empty",
          "The initial content of further disks, by the names of their volumes. It is written together with `image`.",
          "{ web-data: /srv/import/web.ova/disk2.vmdk }");

  private static final Key NVRAM_VOLUME =
      Key.optional(
          "nvram-volume",
          new Shape.Text(TextRule.LAYER_NAME),
          "set by `disks` in `storage`",
          "The volume in `over` that holds the UEFI variables, and is no disk. It has 4M.",
          "web-nvram");

  private static final Key TPM_VOLUME =
      Key.optional(
          "tpm-volume",
          new Shape.Text(TextRule.LAYER_NAME),
          "set by `disks` in `storage`",
          "The volume in `over` that holds the TPM's state, and is no disk. It has 16M.",
          "web-tpm");

  private static final Key DEDICATED =
      Key.optional(
          "dedicated",
          new Shape.Flag(),
          "true with `disks` in `storage`",
          "Declares that the volumes in `over` are alone in a volume group over one DRBD resource. They are then snapshotted, backed up and destroyed as one.",
          "true");

  private static final Key CLOUD_INIT =
      Key.optional(
          "cloud-init",
          new Shape.Flag(),
          "true; false with `os: windows`",
          "With `false` the VM gets no seed, and so keeps its own host name, network configuration and SSH host keys.",
          "false");

  private static final Key SSH_KEYS =
      Key.optional(
          "ssh-keys",
          new Shape.ListOf(TextRule.USER_KEY),
          "only those of the node",
          "Further public keys that cloud-init authorizes at the first boot.",
          "[ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIOMqqnkVzrm0SdG6UOoqKLsabgH5C9okWi0dh2l9GKJl admin]");

  private static final Key USER_DATA =
      Key.optional(
          "user-data",
          new Shape.Text(TextRule.CONTENT),
          "none",
          "The [user data](../virtual-machines.md#images-and-cloud-init) for cloud-init, which applies it at the first boot.",
          "\"#cloud-config\\npackages: [nginx]\\n\"");

  static final LayerType KVM =
      new LayerType(
          "kvm",
          ProvidedKind.MACHINE,
          List.of(
              ProvidedKind.VOLUME,
              ProvidedKind.THIN,
              ProvidedKind.REPLICA,
              ProvidedKind.FILE_SYSTEM),
          "A VM's disk is a dedicated block device or an image file.",
          Form.of(
                  LayerGrammar.typeKey("kvm"),
                  LayerGrammar.overSeveral(
                      "The volume or DRBD resource that is the VM's disk, or the file system that holds its image file. A list of volumes gives the VM several disks, and it boots from the first.",
                      "r0"),
                  ShortFormGrammar.storageWithDisks(),
                  Key.required(
                      "image",
                      new Shape.Text(TextRule.DISK_OR_INSTALLER),
                      BEGINS + " With an installer ISO (.iso) the disk starts empty.",
                      "debian/13"),
                  Key.optional(
                      "size",
                      new Shape.Text(TextRule.SIZE),
                      "the size of the image",
                      "Over a file system: the virtual size of the disk. The image file is sparse, and cannot shrink.",
                      "20G"),
                  IMAGES,
                  VmHardwareGrammar.OS,
                  VmHardwareGrammar.FIRMWARE,
                  VmHardwareGrammar.SECURE_BOOT,
                  VmHardwareGrammar.TPM,
                  VmHardwareGrammar.BUS,
                  VmHardwareGrammar.CDROMS,
                  VmHardwareGrammar.UUID,
                  MEMORY_KEY,
                  CPUS,
                  NETWORK,
                  ADDRESS,
                  VmHardwareGrammar.MAC,
                  VmHardwareGrammar.NIC_MODEL,
                  NICS,
                  CLOUD_INIT,
                  SSH_KEYS,
                  USER_DATA,
                  DEDICATED,
                  NVRAM_VOLUME,
                  TPM_VOLUME,
                  READY,
                  ReadyGrammar.timeout(),
                  TimeoutGrammar.start("5m"),
                  TimeoutGrammar.stop("2m"),
                  LayerGrammar.yields(),
                  BackupGrammar.trial(),
                  RehearsalGrammar.keyWithoutCheck(),
                  BackupGrammar.ofLayer())
              .instead("over", ShortFormGrammar.STORAGE),
          new LayerPage(
              "Virtual machine",
              """
              A QEMU/KVM virtual machine, managed through libvirt: `virsh` lists it under the layer's
              name. The VM's disk is the layer below, and the VM runs where that layer is active.""",
              List.of(
                  "Writes the image only to a provably blank device, and the first blocks last, so that a bootable disk is always complete.",
                  "Downloads Debian's image over HTTPS, and verifies it against the published checksum.",
                  "Passes the host name, the IP address and the authorized SSH keys of the node's root to cloud-init.",
                  "Defines the VM in libvirt on each node that may run it; a systemd unit starts it where its disk is active.",
                  "Stops the VM with an ACPI shutdown, and waits for `stop-timeout`."),
              List.of(
                  "A local volume that exists on several nodes: the VM would run twice.",
                  "A `size` for a disk that is a block device.",
                  "Several disks, unless they are volumes that are all local, or all over one DRBD resource.",
                  "A device that holds anything other than a partitioned disk.",
                  "An image that is larger than the device, or that refers to a file in another directory.",
                  "An existing VM of the same name that Cairn did not define."),
              """
              r0:  { type: drbd, over: /dev/disk/by-id/virtio-store1, nodes: [node1, node2], prefer: node1 }
              web: { type: kvm, over: r0, image: debian/13, memory: 2G, cpus: 2, network: lan, address: 10.1.0.40/24 }
              """),
          (name, over, layer) -> machine(name, over, VmType.KVM, layer));

  static final LayerType XEN =
      new LayerType(
          "xen",
          ProvidedKind.MACHINE,
          List.of(ProvidedKind.VOLUME, ProvidedKind.THIN, ProvidedKind.REPLICA),
          "A Xen VM's disk is a dedicated block device.",
          Form.of(
                  LayerGrammar.typeKey("xen"),
                  LayerGrammar.over("The volume or DRBD resource that is the VM's disk.", "r0"),
                  ShortFormGrammar.blockStorage(),
                  Key.required("image", new Shape.Text(TextRule.DISK_IMAGE), BEGINS, "debian/13"),
                  MEMORY_KEY,
                  CPUS,
                  NETWORK,
                  ADDRESS,
                  NICS,
                  READY,
                  ReadyGrammar.timeout(),
                  TimeoutGrammar.start("5m"),
                  TimeoutGrammar.stop("2m"),
                  LayerGrammar.yields(),
                  BackupGrammar.ofLayer())
              .instead("over", ShortFormGrammar.STORAGE),
          new LayerPage(
              "Xen virtual machine",
              """
              A VM that Xen runs: `xl` shows it under the layer's name. It is a PV guest, or for `debian/13` a PVH
              guest, which needs VT-x or AMD-V. The server must be booted into Xen.""",
              List.of(
                  "Handles the image, the disk and the cloud-init data like [`type: kvm`](kvm.md).",
                  "Writes /etc/xen/NAME.cfg on each node that may run the VM; a systemd unit starts it where its disk is active.",
                  "Boots the VM with GRUB for Xen, which reads the boot menu from the VM's disk.",
                  "Reports when a server must be rebooted into Xen, but never reboots it."),
              List.of(
                  "A local volume that exists on several nodes: the VM would run twice.",
                  "A device that holds anything other than a partitioned disk.",
                  "An image that is larger than the device.",
                  "An existing VM of the same name that Cairn did not define."),
              """
              r0:  { type: drbd, over: /dev/disk/by-id/virtio-store1, nodes: [node1, node2], prefer: node1 }
              web: { type: xen, over: r0, image: debian/13, memory: 2G, cpus: 2, network: lan, address: 10.1.0.40/24 }
              """),
          (name, over, layer) -> machine(name, over, VmType.XEN, layer));

  static final List<LayerType> TYPES = List.of(KVM, XEN);

  private VmGrammar() {}

  private static Layer machine(LayerName name, Below over, VmType by, Value.Fields layer) {
    return new VirtualMachine(
        name,
        over,
        by,
        VmHardwareGrammar.read(layer),
        FieldValues.text(layer, "image"),
        volumes(layer),
        cloudInit(layer),
        FieldValues.size(layer, "size"),
        FieldValues.size(layer, "memory").orElseGet(() -> Size.parse(MEMORY).orElseThrow()),
        layer.word("cpus").map(word -> Integer.parseInt(word.text())).orElse(1),
        layer.word("network").map(word -> new NetworkName(word.text())),
        address(layer),
        layer.several("nics").stream()
            .map(
                nic ->
                    new GuestNic(
                        new NetworkName(FieldValues.text(nic, "network")),
                        address(nic),
                        VmHardwareGrammar.mac(nic),
                        false))
            .toList(),
        ReadyGrammar.read(layer),
        TimeoutGrammar.read(layer),
        FieldValues.layer(layer, LayerGrammar.YIELDS),
        RehearsalGrammar.read(layer));
  }

  private static VmVolumes volumes(Value.Fields layer) {
    Map<LayerName, String> images = new HashMap<>();
    layer
        .fields(IMAGES.name())
        .ifPresent(
            all ->
                all.byKey()
                    .keySet()
                    .forEach(
                        volume ->
                            images.put(new LayerName(volume), FieldValues.text(all, volume))));
    return new VmVolumes(
        images,
        FieldValues.layer(layer, NVRAM_VOLUME.name()),
        FieldValues.layer(layer, TPM_VOLUME.name()),
        FieldValues.isSet(layer, DEDICATED.name()));
  }

  private static Optional<FirstBoot> cloudInit(Value.Fields layer) {
    return Optional.of(
            new FirstBoot(
                FieldValues.texts(layer, SSH_KEYS.name()).stream().map(String::strip).toList(),
                layer.word(USER_DATA.name()).map(Value.Word::text)))
        .filter(_ -> VmHardwareGrammar.hasCloudInit(layer));
  }

  private static Optional<Subnet> address(Value.Fields nic) {
    return nic.word("address").flatMap(word -> Subnet.parse(word.text()));
  }
}
