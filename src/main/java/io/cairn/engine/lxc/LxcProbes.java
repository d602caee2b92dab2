package io.cairn.engine.lxc;

import io.cairn.contract.fact.Probe;
import io.cairn.contract.readiness.ReadyState;
import io.cairn.contract.systemd.Units;
import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.graph.Lxc;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;

/** The probes for containers. */
final class LxcProbes {
  static final String IMAGES = "lxc:images";

  private LxcProbes() {}

  static List<Probe> of(Cluster cluster, NodeName node) {
    List<Probe> probes = new ArrayList<>();
    for (Lxc layer : on(cluster, node)) {
      ContainerPaths place = ContainerPaths.of(layer, cluster);
      probes.add(
          new Probe(IMAGES, "ls -1 -- " + ContainerImage.DIRECTORY + " 2>/dev/null || true"));
      SubIdAllocation.FILES.forEach(file -> probes.add(Probe.file(file)));
      probes.add(Probe.file(Units.path(ContainerUnit.name(layer))));
      probes.add(Probe.file(place.config()));
      probes.add(Probe.file(place.started()));
      probes.add(
          new Probe(
                  container(layer.name()), script(layer, place), List.of(ContainerUnit.name(layer)))
              .withPreview(ReadyState.preview(layer.name().text(), ContainerUnit.name(layer))));
      if (!layer.contents().isEmpty()) {
        probes.add(ContentFacts.probe(layer));
      }
      if (layer.image().startsWith("/")) {
        probes.add(new Probe(image(layer.image()), "[ -r " + Shell.quote(layer.image()) + " ]"));
      }
    }
    if (LxcEngine.hasTrials(cluster, node)) {
      probes.add(ContainerRestoreCheck.file().probe());
    }
    probes.addAll(SnapshotFacts.probes(cluster, node));
    SubvolumeSchedule.on(node, cluster).forEach(schedule -> probes.addAll(schedule.probes()));
    return List.copyOf(probes);
  }

  static String container(LayerName layer) {
    return "lxc:container:" + layer;
  }

  static String image(String path) {
    return "lxc:image:" + path;
  }

  // one line for each existing object: a keyword and its value
  private static String script(Lxc layer, ContainerPaths place) {
    String answers = LxcShell.ready(layer).map(ReadyState::probe).orElse("");
    return Script.of(
            """
            [ ! -L @link@ ] || echo "link $(readlink -- @link@)"
            [ -L @link@ ] || [ ! -e @link@ ] || echo 'link something else'
            unit @unit@; printf 'enabled %s\\nunit %s\\nresult %s\\n' "$enabled" "$active" "$result"
            for path in home:@home@ rootfs:@rootfs@ restored:@restored@ replaced:@replaced@ condemned:@condemned@ unfinished:@unfinished@; do
              [ ! -d "${path#*:}" ] || echo "has ${path%%:*}"
            done
            @permissions@
            @lxcInfo@ --state --ips 2>/dev/null | sed 's/^State: */state /; s/^IP: */ip /'
            memory=/sys/fs/cgroup/lxc.payload.@name@/memory.current
            { read -r used < $memory; } 2>/dev/null && echo "memory $used"
            @readiness@exit 0""")
        .with("link", place.link())
        .with("unit", ContainerUnit.name(layer))
        .with("home", place.home())
        .with("rootfs", place.rootfs())
        .with("restored", place.restored())
        .with("replaced", place.replaced())
        .with("condemned", place.condemned())
        .with("unfinished", place.unfinished())
        .withShell("lxcInfo", LxcShell.info(layer, "").strip())
        .withShell("name", layer.name())
        .withShell("readiness", answers)
        .withShell("permissions", permissions(place))
        .text();
  }

  // nothing can be repaired safely in a directory that root does not own
  private static String permissions(ContainerPaths place) {
    return """
        %1$s
        [ -z "$(find %2$s -maxdepth 0 -type d -perm /007 2> /dev/null)" ] || ! %3$s || echo 'open yes'"""
        .formatted(
            place.containers().probe(), Shell.quote(place.home()), place.containers().isRoots());
  }

  static List<Lxc> on(Cluster cluster, NodeName node) {
    return only(cluster.bottomUpOn(node));
  }

  static List<Lxc> all(Cluster cluster) {
    return only(cluster.bottomUp());
  }

  private static List<Lxc> only(List<Layer> layers) {
    return layers.stream().filter(Lxc.class::isInstance).map(Lxc.class::cast).toList();
  }
}
