package io.cairn.graph;

import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NetworkName;
import io.cairn.graph.net.Subnet;
import io.cairn.graph.policy.Rehearsal;
import io.cairn.graph.policy.SnapshotSchedule;
import io.cairn.graph.unit.Plural;
import io.cairn.graph.unit.Size;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A system container.
 *
 * @param image {@code distribution/release}, or the absolute path of a root file system tarball on
 *     the node
 * @param network the network whose bridge it connects to
 * @param address its address with prefix length in that network
 * @param memory the memory limit
 * @param cpus the CPU limit, as a number of CPUs
 * @param privilege whether root inside is root outside
 * @param ready the readiness check, run inside the container; empty if running is enough
 */
public record Lxc(
    LayerName name,
    Below over,
    String image,
    Optional<NetworkName> network,
    Optional<Subnet> address,
    Optional<Size> memory,
    Optional<Integer> cpus,
    Privilege privilege,
    List<SnapshotSchedule> snapshots,
    Optional<Readiness> ready,
    Timeouts timeouts,
    Optional<LayerName> yields,
    ContainerContents contents,
    Optional<Rehearsal> rehearsal)
    implements Guest {
  public Lxc {
    snapshots = List.copyOf(snapshots);
  }

  @Override
  public List<String> properties() {
    List<String> made = new ArrayList<>(List.of(image));
    memory.ifPresent(size -> made.add(size + " of memory"));
    cpus.ifPresent(count -> made.add(Plural.of(count, "processor")));
    return made;
  }

  @Override
  public String type() {
    return "lxc";
  }
}
