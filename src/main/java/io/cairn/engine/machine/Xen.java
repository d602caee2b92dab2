package io.cairn.engine.machine;

import io.cairn.contract.Context;
import io.cairn.contract.fact.XenMemory;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.ManagedFile;
import io.cairn.graph.Cluster;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Size;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Xen, managed with xl(1): PV or PVH guests, see {@link XenMode}. The node must have been booted
 * under Xen, which Debian's boot loader does once the packages are installed.
 */
record Xen(VirtualMachine layer, Cluster cluster) implements Hypervisor {
  private VmPaths paths() {
    return new VmPaths(layer);
  }

  @Override
  public String keeper() {
    return "Xen";
  }

  @Override
  public ManagedFile script() {
    return XenScript.file();
  }

  /** The usual directory for Xen's configurations. */
  @Override
  public String path() {
    return "/etc/xen/" + layer.name() + ".cfg";
  }

  /**
   * The domain configuration (xl.cfg(5), xl-disk-configuration(5)). GRUB for Xen runs inside the
   * VM, and reads the menu on its disk.
   */
  @Override
  public ManagedFile definition(NodeName node, VmFacts seen, Context context) {
    return ManagedFile.whole(
        path(),
        """
        # What cloud-init reads: %s
        name = "%s"
        uuid = "%s"
        %s
        memory = %d
        vcpus = %d
        disk = [ "format=raw,vdev=xvda,access=rw,target=%s", "format=raw,vdev=xvdb,access=ro,target=%s" ]
        vif = [%s]
        on_poweroff = "destroy"
        on_reboot = "restart"
        on_crash = "restart"
        """
            .formatted(
                new CloudInitSeed(layer, cluster).digest(),
                layer.name(),
                paths().id(cluster),
                XenMode.of(layer, context).configuration(),
                layer.memory().bytes() / Size.mebibytes(1).bytes(),
                layer.cpus(),
                VmDisk.of(layer, node, context).path(),
                XenScript.seed(layer.name().text()),
                nics()));
  }

  private String nics() {
    return layer.nics().stream()
        .map(
            nic ->
                " \"mac=%s,bridge=%s\" "
                    .formatted(
                        nic.mac(layer.name(), cluster),
                        cluster.network(nic.network()).bridge().orElseThrow()))
        .collect(Collectors.joining(","));
  }

  @Override
  public List<Command> define() {
    return List.of();
  }

  @Override
  public Command startNothing() {
    return Command.exec("rm", "--force", "--", "/etc/xen/auto/" + layer.name() + ".cfg");
  }

  @Override
  public Guard isNoOther() {
    return Guard.that(
        "no other VM has the name " + layer.name(),
        """
        [ ! -e %1$s ] || grep --quiet --fixed-strings %2$s %1$s || { echo '%1$s belongs to another VM'; exit 1; }"""
            .formatted(path(), paths().id(cluster)));
  }

  @Override
  public String forget() {
    return "rm --force -- %1$s /etc/xen/auto/%2$s.cfg".formatted(path(), layer.name());
  }

  @Override
  public String renaming() {
    return "xl rename %1$s %1$s-old; mv /etc/xen/%1$s.cfg /etc/xen/%1$s-old.cfg"
        .formatted(layer.name());
  }

  @Override
  public String state() {
    return "state=$(sh %s state %s)\n".formatted(XenScript.PATH, layer.name());
  }

  // Xen hides VT-x and AMD-V from its own dom0, and lists hvm-3.0-... among its capabilities if it
  // can use them (Linux, Documentation/ABI/stable/sysfs-hypervisor-xen)
  @Override
  public String probe() {
    return Script.of(
            """
            [ ! -e @config@ ] || echo "defined $(sed -n 's/^uuid = "\\(.*\\)"$/\\1/p' @config@ | grep . || echo unknown)"
            [ ! -e /etc/xen/auto/@name@.cfg ] || echo 'autostart yes'
            if grep --quiet --no-messages control_d /proc/xen/capabilities; then
              @memory@
              echo 'processor yes'; grep --quiet hvm- /sys/hypervisor/properties/capabilities
            else grep --quiet --word-regexp -e vmx -e svm /proc/cpuinfo; fi
            [ $? != 1 ] || echo 'hvm no'
            for file in @localImages@; do [ ! -e "$file" ] || echo 'image local'; done
            state=$(sh @script@ state @name@ 2> /dev/null)
            [ -z "$state" ] || echo "state $state\"""")
        .withShell("config", path())
        .withShell("memory", XenMemory.PROBE)
        .withShell("name", layer.name())
        .withShell("script", XenScript.PATH)
        .withShell("localImages", Shell.join(VmImage.of(layer.image()).localFiles()))
        .text();
  }

  @Override
  public String unbooted() {
    return "[ -z \"$state\" ] || xen_unbooted %s %s".formatted(layer.name(), paths().id(cluster));
  }

  @Override
  public boolean isReady(VmFacts seen) {
    return seen.hasProcessor();
  }

  @Override
  public String withoutProcessor() {
    return "the node was booted without Xen";
  }

  /** Not needed: the disk driver checks the size on each request (xen-blkback, xen_vbd_resize). */
  @Override
  public Optional<String> enlarge(String target, String printSize) {
    return Optional.empty();
  }

  /**
   * At a node's shutdown the VM is stopped before xendomains.service. That service would save its
   * memory, and resume it at the next boot on a disk that has been active elsewhere.
   */
  @Override
  public List<String> after() {
    return List.of("xen.service", "xendomains.service");
  }

  @Override
  public String service() {
    return """
        Type=forking
        ExecStart=/bin/sh %1$s start %2$s
        """
        .formatted(XenScript.PATH, layer.name());
  }
}
