package io.cairn.drill;

import io.cairn.graph.NodeName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What the two nodes of a resource have shown so far.
 *
 * @param all in the order of their times
 */
public record Samples(List<Sample> all) {
  /** A node that has not been heard of for longer is off, or boots. */
  private static final long RECENT = Duration.ofSeconds(10).toNanos();

  public Samples {
    all = List.copyOf(all);
  }

  /** Empty for a node that does not answer, or has its resource down. */
  public Optional<Sample> present(NodeName node, long now) {
    return all.reversed().stream()
        .filter(sample -> sample.node().equals(node))
        .findFirst()
        .filter(sample -> now - sample.at() < RECENT);
  }

  /**
   * Whether the node has quorum and proof that its replica is current. Only DRBD's metadata keep
   * such a proof across a boot.
   */
  public boolean mustServe(NodeName node, long now) {
    return present(node, now)
        .filter(sample -> sample.isQuorate() && sample.isUpToDate() && !isStale(node))
        .filter(
            sample ->
                sample.knowsPeerIsOlder()
                    || lastInSync(node)
                        .filter(last -> last.boot().equals(sample.boot()))
                        .isPresent())
        .isPresent();
  }

  /** Whether the peer has written alone, or the node was resynchronized, since they were equal. */
  public boolean isStale(NodeName node) {
    long since = lastInSync(node).map(Sample::at).orElse(Long.MIN_VALUE);
    return all.stream()
        .filter(sample -> sample.at() > since)
        .anyMatch(
            sample ->
                sample.node().equals(node)
                    ? sample.state().contains(" ds:Inconsistent/")
                    : sample.writesAlone());
  }

  private Optional<Sample> lastInSync(NodeName node) {
    return all.reversed().stream()
        .filter(sample -> sample.node().equals(node) && sample.isConnected() && sample.isUpToDate())
        .findFirst();
  }

  /** Whether a node was seen as primary between two samples in a row in which its peer was. */
  public boolean hadTwoPrimaries() {
    return all.stream()
        .filter(Sample::isPrimary)
        .anyMatch(
            sample -> isPeerPrimary(sample, all.reversed(), -1) && isPeerPrimary(sample, all, 1));
  }

  private static boolean isPeerPrimary(Sample own, List<Sample> ordered, int direction) {
    return ordered.stream()
        .filter(other -> !other.node().equals(own.node()))
        .filter(other -> Long.signum(other.at() - own.at()) == direction)
        .findFirst()
        .filter(other -> other.isPrimary() && Math.abs(other.at() - own.at()) < RECENT)
        .isPresent();
  }
}
