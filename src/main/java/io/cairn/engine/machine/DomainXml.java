package io.cairn.engine.machine;

import io.cairn.graph.Cluster;
import io.cairn.graph.GuestNic;
import io.cairn.graph.VirtualMachine;
import io.cairn.shell.Script;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The libvirt definition of a VM (its documentation, "Domain XML format").
 *
 * <p>Names, paths and interfaces are not escaped: their types allow no character that has a meaning
 * in XML.
 *
 * @param disk the VM's boot disk on that node
 * @param hasKvm whether that node has KVM; otherwise QEMU emulates the CPU
 */
record DomainXml(
    VirtualMachine layer, Cluster cluster, VmDisk disk, List<FurtherDisk> further, boolean hasKvm) {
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

  // cache none: data that the VM has flushed is on the disk, and on the other replica. The seed is
  // a disk as well, because cloud kernels have no CD-ROM driver.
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
              </features>
            @cpuMode@  <clock offset='utc'/>
              <devices>
                @disk@
                  <target dev='vda' bus='virtio'/>
                </disk>
                <disk type='file' device='disk'>
                  <driver name='qemu' type='raw'/>
                  <source file='@seed@'/>
                  <target dev='vdb' bus='virtio'/>
                  <readonly/>
                </disk>
            @further@@display@@nic@    <serial type='pty'/>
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
        .withShell("cpuMode", hasKvm ? "  <cpu mode='host-passthrough'/>\n" : "")
        .withShell("disk", disk.source())
        .withShell("loader", Ovmf.elements(layer))
        .withShell(
            "further", further.stream().map(FurtherDisk::element).collect(Collectors.joining()))
        .withShell("seed", new VmPaths(layer).seed())
        .withShell("nic", layer.nics().stream().map(this::nic).collect(Collectors.joining()))
        .withShell("seedDigest", new CloudInitSeed(layer, cluster).digest())
        .withShell("bootCd", hasInstaller() ? "    <boot dev='cdrom'/>\n" : "")
        .withShell("display", hasInstaller() ? installer() : SCREEN + VIDEO)
        .text();
  }

  private boolean hasInstaller() {
    return VmImage.of(layer.image()) instanceof VmImage.Installer;
  }

  // the disk is first in the boot order: it is not bootable until the installer has finished. The
  // VM also starts without the CD
  private String installer() {
    return """
            <disk type='file' device='cdrom'>
              <driver name='qemu' type='raw'/>
              <source file='%s' startupPolicy='optional'/>
              <target dev='sda' bus='sata'/>
              <readonly/>
            </disk>
        %s    <input type='tablet' bus='usb'/>
        """
        .formatted(layer.image(), SCREEN + VIDEO);
  }

  private String nic(GuestNic nic) {
    return """
            <interface type='bridge'>
              <mac address='%s'/>
              <source bridge='%s'/>
              <model type='virtio'/>
            </interface>
        """
        .formatted(
            nic.mac(layer.name(), cluster), cluster.network(nic.network()).bridge().orElseThrow());
  }
}
