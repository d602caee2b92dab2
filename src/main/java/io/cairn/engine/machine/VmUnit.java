package io.cairn.engine.machine;

import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.systemd.Admission;
import io.cairn.contract.systemd.Units;
import io.cairn.contract.timeout.TimeLimits;
import io.cairn.graph.Cluster;
import io.cairn.graph.FileSystem;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.VmDisks;
import io.cairn.shell.Script;
import java.util.stream.Stream;

/** The service unit of a VM. */
final class VmUnit {

  private VmUnit() {}

  static String name(VirtualMachine layer, Cluster cluster) {
    return Units.active(layer, cluster).orElseThrow();
  }

  /** The unit file, the same on every node. */
  static ManagedFile file(VirtualMachine layer, Cluster cluster) {
    StringBuilder text = new StringBuilder("[Unit]\n");
    text.append("Description=Virtual machine ").append(layer.name()).append(" (Cairn)\n");
    unitsBelow(layer, cluster)
        .forEach(unit -> text.append("Requires=" + unit + "\nAfter=" + unit + "\n"));
    text.append(Units.partOf(layer, cluster));
    Hypervisor hypervisor = Hypervisor.of(layer, cluster);
    text.append("After=network.target ").append(String.join(" ", hypervisor.after())).append('\n');
    if (cluster.lowerLayers(layer).getFirst() instanceof FileSystem below) {
      text.append("AssertPathIsMountPoint=").append(below.mount()).append('\n');
    }
    text.append(service(layer, hypervisor));
    text.append(Units.unlessYielding(layer, cluster));
    text.append(Admission.condition(layer, cluster));
    text.append(Units.install(layer, cluster));
    return ManagedFile.whole(Units.path(name(layer, cluster)), text.toString());
  }

  /** The disks may be in several volume groups. */
  private static Stream<String> unitsBelow(VirtualMachine layer, Cluster cluster) {
    return Stream.concat(Stream.of(layer), VmDisks.further(layer, cluster).stream())
        .flatMap(each -> Units.below(each, cluster).stream())
        .distinct();
  }

  /**
   * Pacemaker's agent kills the unit of an unresponsive VM after 5 s, which ends ExecStop= but not
   * the guest. The first ExecStopPost= then shuts the guest down, within the default time. If the
   * agent kills that one too, its "-" lets the second power the guest off (systemd.service(5)).
   */
  private static String service(VirtualMachine layer, Hypervisor hypervisor) {
    TimeLimits limits = TimeLimits.of(layer);
    return Script.of(
            """

            [Service]
            ExecStartPre=/usr/bin/install -D --mode=0600 @definition@ @started@
            @start@ExecStop=/bin/sh @script@ stop @name@ @stop@
            ExecStopPost=-/bin/sh @script@ shut-down @name@
            ExecStopPost=/bin/sh @script@ end @name@
            TimeoutStartSec=@startTimeout@
            TimeoutStopSec=@timeout@
            KillMode=mixed
            Restart=on-failure
            RestartSec=5
            """)
        .withShell("definition", hypervisor.path())
        .withShell("started", new VmPaths(layer).started())
        .withShell("start", hypervisor.service())
        .withShell("script", hypervisor.script().path())
        .withShell("name", layer.name())
        .withShell("stop", limits.stop())
        .withShell("startTimeout", limits.start())
        .withShell("timeout", limits.unitStop())
        .text();
  }
}
