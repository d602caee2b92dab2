package io.cairn.engine.machine;

import io.cairn.graph.Cluster;
import io.cairn.graph.Firmware;
import io.cairn.graph.GuestNic;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.VmHardware;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.LayerName;
import io.cairn.shell.Script;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The libvirt definition of a VM (its documentation, "Domain XML format").
 *
 * <p>Only the paths of CDs are escaped: the other types allow no character that has a meaning in
 * XML.
 *
 * @param disk the VM's boot disk on that node
 * @param devices the device of each volume on that node
 * @param hasKvm whether that node has KVM; otherwise QEMU emulates the CPU
 */
record DomainXml(
    VirtualMachine layer,
    Cluster cluster,
    VmDisk disk,
    List<FurtherDisk> further,
    Function<LayerName, DevicePath> devices,
    boolean hasKvm) {
  /**
   * Needed even for a headless VM: Debian 13's cloud image uses GRUB's terminal gfxterm (package
   * grub-cloud-amd64), and without a video device it hangs at "Booting Debian GNU/Linux".
   */
  static final String VIDEO =
      """
          <video>
            <model type='vga'/>
          </video>
      """;

  /** VNC listens on a socket, because any user of the node could connect to a port. */
  static final String SCREEN =
      """
          <graphics type='vnc'>
            <listen type='socket'/>
          </graphics>
      """;

  /** libvirt's name for the drive with that index, as in {@code vda} or {@code sdaa}. */
  static String target(VmHardware.Bus bus, int index) {
    return (bus == VmHardware.Bus.SATA ? "sd" : "vd")
        + (index < 26 ? "" : "a")
        + (char) ('a' + index % 26);
  }

  static String word(VmHardware.Bus bus) {
    return bus.name().toLowerCase(Locale.ROOT);
  }

  // cache none: data that the VM has flushed is on the disk, and on the other replica
  String text() {
    return Script.of(
            """
            <!-- Managed by Cairn. Changes here are overwritten; change the cluster file. -->
            <!-- What cloud-init reads: @seedDigest@ -->
            <domain type='@type@'>
              <name>@name@</name>
              <uuid>@uuid@</uuid>
              <description>Defined by Cairn, which defines it anew when the cluster file changes.</description>
              <memory unit='b'>@memory@</memory>
              <vcpu>@cpus@</vcpu>
              <os>
                <type arch='x86_64' machine='q35'>hvm</type>
            @loader@    <boot dev='hd'/>
            @bootCd@  </os>
              <features>
                <acpi/>
                <apic/>
            @features@  </features>
            @cpu@@clock@  <devices>
                @disk@
                  <target dev='@target@' bus='@bus@'/>
                </disk>
            @seed@@further@@cdroms@@display@@nic@@tpm@    <serial type='pty'/>
                <console type='pty'/>
                <channel type='unix'>
                  <target type='virtio' name='org.qemu.guest_agent.0'/>
                </channel>
                <rng model='virtio'>
                  <backend model='random'>/dev/urandom</backend>
                </rng>
              </devices>
            </domain>
            """)
        .withShell("type", hasKvm ? "kvm" : "qemu")
        .withShell("name", layer.name())
        .withShell("uuid", new VmPaths(layer).id(cluster))
        .withShell("memory", layer.memory().bytes())
        .withShell("cpus", layer.cpus())
        .withShell("features", features())
        .withShell("cpu", cpu())
        .withShell("clock", isForWindows() ? WindowsXml.clock(hasKvm) : "  <clock offset='utc'/>\n")
        .withShell("disk", disk.source())
        .withShell("target", target(bus(), 0))
        .withShell("bus", word(bus()))
        .withShell("loader", Ovmf.elements(layer, layer.volumes().nvram().map(devices)))
        .withShell(
            "further",
            further.stream().map(each -> each.element(bus())).collect(Collectors.joining()))
        .withShell("seed", layer.cloudInit().isPresent() ? seed() : "")
        .withShell("nic", layer.nics().stream().map(this::nic).collect(Collectors.joining()))
        .withShell("seedDigest", new CloudInitSeed(layer, cluster).digest())
        .withShell("bootCd", hasInstaller() ? "    <boot dev='cdrom'/>\n" : "")
        .withShell("cdroms", cdroms())
        .withShell(
            "display",
            SCREEN + VIDEO + (hasTablet() ? "    <input type='tablet' bus='usb'/>\n" : ""))
        .withShell("tpm", layer.hardware().hasTpm() ? tpm() : "")
        .text();
  }

  private VmHardware.Bus bus() {
    return layer.hardware().bus();
  }

  private boolean isForWindows() {
    return layer.hardware().isForWindows();
  }

  private boolean hasInstaller() {
    return VirtualMachine.isInstaller(layer.image());
  }

  /** Without a tablet, the pointer of a graphical desktop does not follow that of the viewer. */
  private boolean hasTablet() {
    return hasInstaller() || layer.cloudInit().isEmpty() || isForWindows();
  }

  /** Only in System Management Mode may the guest write to the variables of Secure Boot. */
  private String features() {
    return (isForWindows() && hasKvm ? WindowsXml.HYPERV : "")
        + (layer.hardware().firmware() == Firmware.SECURE_BOOT ? "    <smm state='on'/>\n" : "");
  }

  private String cpu() {
    String mode = hasKvm ? " mode='host-passthrough'" : "";
    if (isForWindows()) {
      return "  <cpu%s>\n%s  </cpu>\n".formatted(mode, WindowsXml.topology(layer.cpus()));
    }
    return hasKvm ? "  <cpu%s/>\n".formatted(mode) : "";
  }

  // a disk, because cloud kernels have no CD-ROM driver; on virtio, because a SATA disk cannot be
  // read-only
  private String seed() {
    return """
            <disk type='file' device='disk'>
              <driver name='qemu' type='raw'/>
              <source file='%s'/>
              <target dev='vdb' bus='virtio'/>
              <readonly/>
            </disk>
        """
        .formatted(new VmPaths(layer).seed());
  }

  // the disk is first in the boot order: it is not bootable until the installer has finished. The
  // VM also starts without a CD
  private String cdroms() {
    List<String> images =
        Stream.concat(
                Stream.of(layer.image()).filter(VirtualMachine::isInstaller),
                layer.hardware().cdroms().stream())
            .toList();
    int first = bus() == VmHardware.Bus.SATA ? further.size() + 2 : 0;
    return IntStream.range(0, images.size())
        .mapToObj(
            index ->
                """
                    <disk type='file' device='cdrom'>
                      <driver name='qemu' type='raw'/>
                      <source file='%s' startupPolicy='optional'/>
                      <target dev='%s' bus='sata'/>
                      <readonly/>
                    </disk>
                """
                    .formatted(
                        escaped(images.get(index)), target(VmHardware.Bus.SATA, first + index)))
        .collect(Collectors.joining());
  }

  private static String escaped(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;").replace("'", "&apos;");
  }

  /**
   * machine.sh reads the processing instruction, and mounts that volume where libvirt keeps the
   * state. A comment could not hold a name with two hyphens.
   */
  private String tpm() {
    return """
            <?cairn-tpm %s %s ?>
            <tpm model='tpm-crb'>
              <backend type='emulator' version='2.0' persistent_state='yes'/>
            </tpm>
        """
        .formatted(
            devices.apply(layer.volumes().tpm().orElseThrow()), new VmPaths(layer).tpm(cluster));
  }

  private String nic(GuestNic nic) {
    return """
            <interface type='bridge'>
              <mac address='%s'/>
              <source bridge='%s'/>
              <model type='%s'/>
            </interface>
        """
        .formatted(
            nic.mac(layer.name(), cluster),
            cluster.network(nic.network()).bridge().orElseThrow(),
            layer.hardware().nicModel());
  }
}
