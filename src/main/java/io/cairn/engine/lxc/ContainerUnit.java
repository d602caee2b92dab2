package io.cairn.engine.lxc;

import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.systemd.Admission;
import io.cairn.contract.systemd.Units;
import io.cairn.contract.timeout.TimeLimits;
import io.cairn.graph.Cluster;
import io.cairn.graph.Lxc;
import io.cairn.graph.name.LayerName;
import io.cairn.shell.Script;

/** The service unit of a container. */
final class ContainerUnit {
  private ContainerUnit() {}

  static String name(Lxc layer) {
    return name(layer.name());
  }

  static String name(LayerName layer) {
    return Units.own("lxc", layer);
  }

  /**
   * The unit file, the same on every node.
   *
   * <p>The unit saves a copy of the configuration at start, to tell later whether a change needs a
   * restart. The container runs in the foreground, so that systemd notices its exit. {@code
   * lxc-stop} asks its init to shut down, and exits with 1 at the timeout, or with 2 if the
   * container does not run (lxc-stop(1)).
   */
  static ManagedFile file(Lxc layer, Cluster cluster) {
    ContainerPaths place = ContainerPaths.of(layer, cluster);
    StringBuilder text = new StringBuilder("[Unit]\n");
    text.append("Description=Container ").append(layer.name()).append(" (Cairn)\n");
    Units.below(layer, cluster)
        .ifPresent(unit -> text.append("Requires=" + unit + "\nAfter=" + unit + "\n"));
    text.append(Units.partOf(layer, cluster));
    text.append("After=network.target apparmor.service lxc.service\n");
    text.append("AssertPathIsMountPoint=").append(place.mount()).append('\n');
    text.append(service(layer, place));
    text.append(Units.unlessYielding(layer, cluster));
    text.append(Admission.condition(layer, cluster));
    text.append(Units.install(layer, cluster));
    return ManagedFile.whole(Units.path(name(layer)), text.toString());
  }

  private static String service(Lxc layer, ContainerPaths place) {
    return Script.of(
            """

            [Service]
            Type=simple
            ExecStartPre=/usr/bin/install -D --mode=0600 @config@ @startedConfig@
            ExecStart=/usr/bin/lxc-start --foreground --lxcpath=@lxcPath@ --name=@name@
            ExecStop=/bin/sh -c '"$$@" --nokill --timeout=@stop@; status=$$?; [ $$status = 1 ] || exit $$status; echo "<3>no shutdown within @stop@ s: killing the container"; "$$@" --kill' sh lxc-stop --lxcpath=@lxcPath@ --name=@name@
            TimeoutStopSec=@unitStop@
            KillMode=mixed
            Delegate=yes
            Restart=on-failure
            RestartSec=5
            """)
        .withShell("config", place.config())
        .withShell("startedConfig", place.started())
        .withShell("lxcPath", ContainerPaths.REGISTRY)
        .withShell("name", layer.name())
        .withShell("stop", TimeLimits.of(layer).stop())
        .withShell("unitStop", TimeLimits.of(layer).unitStop())
        .text();
  }
}
