package io.cairn.engine.machine;

import io.cairn.contract.Context;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.ManagedFile;
import io.cairn.graph.Cluster;
import io.cairn.graph.Firmware;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.VmDisks;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** QEMU with KVM, run by libvirt. */
record Libvirt(VirtualMachine layer, Cluster cluster) implements Hypervisor {
  private static final String VIRSH = "virsh --quiet --connect=qemu:///system ";

  /** The packages that run the VM; socat carries a live migration. */
  static List<String> packages(VirtualMachine layer) {
    List<String> packages =
        new ArrayList<>(
            List.of("libvirt-daemon-system", "libvirt-clients", "qemu-system-x86", "socat"));
    if (layer.hardware().firmware() != Firmware.BIOS) {
      packages.add(Ovmf.PACKAGE);
    }
    if (layer.hardware().hasTpm()) {
      packages.addAll(List.of("swtpm", "swtpm-tools", "e2fsprogs"));
    }
    return List.copyOf(packages);
  }

  private VmPaths paths() {
    return new VmPaths(layer);
  }

  @Override
  public String keeper() {
    return "libvirt";
  }

  @Override
  public ManagedFile script() {
    return LibvirtScript.file();
  }

  @Override
  public String path() {
    return paths().directory() + "/domain.xml";
  }

  @Override
  public ManagedFile definition(NodeName node, VmFacts seen, Context context) {
    return new ManagedFile(
        path(),
        "0644",
        new ManagedFile.Content.Whole(
            new DomainXml(
                    layer,
                    cluster,
                    VmDisk.of(layer, node, context),
                    FurtherDisk.of(layer, node, context),
                    volume -> context.device(cluster.layer(volume), node),
                    seen.hasProcessor())
                .text()),
        List.of());
  }

  @Override
  public List<Command> define() {
    return List.of(
        Command.exec("virsh", "--quiet", "--connect=qemu:///system", "define", "--", path()));
  }

  @Override
  public Command startNothing() {
    return Command.exec(
        "virsh",
        "--quiet",
        "--connect=qemu:///system",
        "autostart",
        "--disable",
        "--",
        layer.name().text());
  }

  @Override
  public Guard isNoOther() {
    return Guard.that(
        "no other VM has the name " + layer.name(),
        """
        id=$(virsh --connect=qemu:///system domuuid -- %s 2> /dev/null | head -n 1)
        [ -z "$id" ] || [ "$id" = %s ] || { echo "a VM of that name has the UUID $id"; exit 1; }"""
            .formatted(layer.name(), paths().id(cluster)));
  }

  /** With {@code --nvram}, libvirt would unlink the path of the volume with the UEFI variables. */
  @Override
  public String forget() {
    return """
    if [ "$(virsh --connect=qemu:///system domuuid -- %1$s 2> /dev/null | head -n 1)" = %2$s ]; then
      %3$sundefine --keep-nvram --managed-save --snapshots-metadata --checkpoints-metadata -- %1$s
    fi
    { chattr -i %4$s; rmdir %4$s; } 2> /dev/null || true"""
        .formatted(layer.name(), paths().id(cluster), VIRSH, paths().tpm(cluster));
  }

  @Override
  public String renaming() {
    return "virsh domrename %1$s %1$s-old".formatted(layer.name());
  }

  @Override
  public String state() {
    return "state=$(LC_ALL=C %sdomstate -- %s 2> /dev/null | head -n 1)\n"
        .formatted(VIRSH, layer.name());
  }

  // /dev/kvm exists on every node, but opens only if the CPU supports virtualization. libvirt keeps
  // its state in files (its documentation, "QEMU driver"): querying the daemon would wake it each
  // time, and takes seconds on a slow node
  @Override
  public String probe() {
    return """
        sed -n 's/^ *<uuid>\\(.*\\)<.uuid>.*/defined \\1/p' /etc/libvirt/qemu/%1$s.xml 2> /dev/null
        [ ! -e /etc/libvirt/qemu/autostart/%1$s.xml ] || echo 'autostart yes'
        ! { true < /dev/kvm; } 2> /dev/null || echo 'processor yes'
        sed '/^$/q' /proc/cpuinfo | grep -E '^(vendor_id|cpu family|model|flags)[[:space:]]*:' | cksum | sed 's/^/cpu /'
        status=$(sed -n "s/^<domstatus state='\\([a-z]*\\)'.* pid='\\([0-9]*\\)'.*/\\1 \\2/p" /run/libvirt/qemu/%1$s.xml 2> /dev/null)
        [ -z "$status" ] || ! kill -0 "${status#* }" 2> /dev/null || echo "state ${status%%%% *}\""""
            .formatted(layer.name())
        + (VmDisks.further(layer, cluster).isEmpty() ? "" : probeFurtherDisks());
  }

  private String probeFurtherDisks() {
    return """

        sed -n 's/^ *<serial>\\(.*\\)<.serial>.*/serial \\1/p' /run/libvirt/qemu/%s.xml 2> /dev/null
        for file in %s-?d?; do size=$(cat "$file" 2> /dev/null) && echo "size-${file##*-} $size"; done"""
        .formatted(layer.name(), paths().size());
  }

  @Override
  public String unbooted() {
    return "[ -z \"$status\" ] || qemu_unbooted \"${status#* }\" /run/libvirt/qemu/%1$s.xml /run/cairn/machines/%1$s.written"
        .formatted(layer.name());
  }

  @Override
  public boolean isReady(VmFacts seen) {
    return true;
  }

  @Override
  public String withoutProcessor() {
    return "emulated: KVM is not available";
  }

  @Override
  public Optional<String> enlarge(String target, String printSize) {
    return Optional.of(
        Script.of(
                "@virsh@blockresize -- @name@ @target@ \"$(@printSize@)B\"\nsh @script@ measure @name@")
            .withShell("virsh", VIRSH)
            .withShell("name", layer.name())
            .withShell("target", target)
            .withShell("printSize", printSize)
            .withShell("script", LibvirtScript.PATH)
            .text());
  }

  /**
   * At a node's shutdown the VM is stopped before libvirt-guests.service, and before the target
   * that waits for all guests.
   */
  @Override
  public List<String> after() {
    return List.of(
        "libvirtd.service",
        "libvirtd.socket",
        "libvirt-guests.service",
        "virt-guest-shutdown.target");
  }

  @Override
  public String service() {
    return """
        Type=exec
        ExecStartPre=/bin/sh %1$s start %2$s
        ExecStart=/bin/sh %1$s follow %2$s
        """
        .formatted(LibvirtScript.PATH, Shell.quote(layer.name().text()));
  }
}
