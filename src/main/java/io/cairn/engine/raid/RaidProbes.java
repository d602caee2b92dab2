package io.cairn.engine.raid;

import io.cairn.contract.fact.Probe;
import io.cairn.contract.step.BlankDevice;
import io.cairn.contract.step.CreationMarker;
import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.graph.Raid;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The RAID probes of a node. */
final class RaidProbes {
  /** Every array that the kernel knows, declared or not. */
  static final String ARRAYS = "raid:arrays";

  /** The content of the declared members. */
  static final String MEMBERS = "raid:members";

  /**
   * The marker that exists while an array is being created; members with superblocks were never
   * used meanwhile.
   */
  static String making(Raid array) {
    return "/var/lib/cairn/raid/" + array.name() + ".making";
  }

  /**
   * The marker that exists while members are wiped; their content without a signature is no user
   * data.
   */
  static CreationMarker wiping(Raid array) {
    return new CreationMarker("/var/lib/cairn/raid/" + array.name() + ".wiping");
  }

  /** mdadm's configuration file (mdadm.conf(5); Debian's default). */
  static final String CONFIG = "/etc/mdadm/mdadm.conf";

  // sysfs has the content of /proc/mdstat, one value to a file (Documentation/admin-guide/md.rst);
  // only the name and the UUID come from mdadm. A device mapper member gets the name that lsblk
  // shows.
  private static final String ARRAYS_SCRIPT =
      Script.resource(RaidProbes.class, "arrays-probe.sh").text().stripTrailing();

  private RaidProbes() {}

  static Probe arrays() {
    return new Probe(ARRAYS, ARRAYS_SCRIPT);
  }

  static List<Probe> of(Cluster cluster, NodeName node) {
    List<Raid> arrays = on(cluster, node);
    if (arrays.isEmpty()) {
      return List.of();
    }
    List<Probe> probes = new ArrayList<>();
    String paths =
        arrays.stream()
            .flatMap(array -> paths(array, node, cluster).stream())
            .map(Shell::quote)
            .collect(Collectors.joining(" "));
    probes.add(arrays());
    probes.add(new Probe(MEMBERS, membersScript(paths)));
    probes.add(Probe.file(CONFIG));
    probes.addAll(DegradedStart.probes());
    for (Raid array : arrays) {
      probes.add(Probe.file(making(array)));
      probes.add(wiping(array).probe());
    }
    for (Raid array : arrays) {
      cluster.allBelow(array, node).stream()
          .filter(backing -> BlankDevice.isToBeProven(backing, cluster))
          .forEach(backing -> probes.add(BlankDevice.probe(Probe.path(backing, node, cluster))));
    }
    return List.copyOf(probes);
  }

  // blkid also exits 2 if it cannot open the device, so that is tested first. The kernel's buffers
  // of a replaced disk are flushed before the read.
  private static String membersScript(String paths) {
    return """
    for path in %s; do
      echo "member $path"
      if [ ! -b "$path" ]; then echo absent
      elif { true < "$path"; } 2> /dev/null; then
        blockdev --flushbufs "$path" 2>/dev/null || :
        status=0; blkid --probe --output export -- "$path" 2>&1 || status=$?
        echo "exit $status"
      else echo "closed $( ( : < "$path" ) 2>&1 )"
      fi
    done\
    """
        .formatted(paths);
  }

  /** The paths at which the members are probed, in file order. */
  static List<String> paths(Raid array, NodeName node, Cluster cluster) {
    return cluster.allBelow(array, node).stream()
        .map(backing -> Probe.path(backing, node, cluster))
        .toList();
  }

  static List<Raid> on(Cluster cluster, NodeName node) {
    return only(cluster.bottomUpOn(node));
  }

  static List<Raid> all(Cluster cluster) {
    return only(cluster.bottomUp());
  }

  private static List<Raid> only(List<Layer> layers) {
    return layers.stream().filter(Raid.class::isInstance).map(Raid.class::cast).toList();
  }
}
