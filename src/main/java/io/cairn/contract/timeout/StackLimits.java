package io.cairn.contract.timeout;

import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.Timed;
import java.util.List;
import java.util.stream.Stream;

/** The seconds in which a DRBD resource starts and stops, if its workloads take turns. */
public record StackLimits(long start, long stop) {
  /** The time for the storage, and for layers without limits of their own. */
  public static final StackLimits BASE = new StackLimits(600, 300);

  public static StackLimits of(Drbd resource, Cluster cluster) {
    List<TimeLimits> all = workloads(resource, cluster).map(TimeLimits::of).toList();
    return new StackLimits(
        BASE.start + all.stream().mapToLong(each -> each.start() + each.firstAnswer()).sum(),
        BASE.stop + all.stream().mapToLong(TimeLimits::unitStop).sum());
  }

  public static Stream<Timed> workloads(Drbd resource, Cluster cluster) {
    return cluster.upFrom(resource).stream().filter(Timed.class::isInstance).map(Timed.class::cast);
  }
}
