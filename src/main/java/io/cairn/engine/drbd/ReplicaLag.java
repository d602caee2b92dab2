package io.cairn.engine.drbd;

import io.cairn.contract.Alerting;
import io.cairn.contract.LayerState;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Drbd;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.storage.NearPair;
import io.cairn.graph.unit.Size;
import io.cairn.shell.Script;
import java.time.Duration;
import java.util.Optional;

/** The lag between the sites of a stacked resource. The survey and the alerts both use lag.sh. */
record ReplicaLag(Drbd resource) {
  private String function() {
    return Script.resource(ReplicaLag.class, "lag.sh").with("resource", resource.name()).text();
  }

  private Optional<Duration> limit() {
    return resource.pair().flatMap(NearPair::maxLag);
  }

  /** A part of the resource's probe. It opens no device. */
  String probe() {
    return resource.pair().isPresent() ? function() + "replica_lag || true\n" : "";
  }

  static Optional<LayerState.Lag> parse(String reply, NodeName peer) {
    return reply
        .lines()
        .filter(line -> line.startsWith("lag "))
        .map(line -> line.split(" ", -1))
        .filter(words -> words.length == 4)
        .findFirst()
        .map(
            words ->
                new LayerState.Lag(
                    peer,
                    words[1].equals("replicating"),
                    number(words[2]).map(Size::new),
                    number(words[3]).map(Duration::ofSeconds)));
  }

  private static Optional<Long> number(String word) {
    return Optional.of(word).filter(text -> text.matches("\\d{1,18}")).map(Long::valueOf);
  }

  Optional<Finding> finding(LayerState.Lag lag, NodeName node) {
    Location at = Location.on(node, resource.name());
    return limit()
        .filter(limit -> lag.age().stream().allMatch(age -> age.compareTo(limit) > 0))
        .map(limit -> "at most " + limit.toSeconds() + " s")
        .map(
            wanted ->
                lag.age().isPresent()
                    ? Finding.warning(Code.DRBD_LAG)
                        .at(at)
                        .saw(lag.words(), wanted)
                        .because(
                            "The loss of this site would lose any writes of that time.",
                            "Check the link between the sites, its bandwidth, and 'rate'.")
                    : Finding.warning(Code.DRBD_LAG_UNKNOWN)
                        .at(at)
                        .saw(lag.words(), wanted)
                        .because(
                            "The node has no record of when that replica was up to date, or cannot read /sys/kernel/debug/drbd.",
                            "Let the resync finish. If the replicas are in sync, check that debugfs is mounted and not locked down, or leave 'max-lag' out."));
  }

  /** A replica that is behind for an unknown time counts as past the limit. */
  Optional<Alerting.Alert> alert(NodeName node) {
    return limit()
        .map(
            limit ->
                new Alerting.Alert(
                    resource.name(),
                    "warning",
                    new Alerting.Notice(
                        "replica-lagging", resource.name() + " is behind at the other site"),
                    new Alerting.Notice(
                        "replica-lag-ended",
                        node + " no longer sees " + resource.name() + " past its lag limit"),
                    function()
                        + """
    replica_lag | while read -r _ state _ seconds; do
      case $state$seconds in
        replicating-) ;;
        behind-) echo 'It has been behind for an unknown time; the limit is %1$d s.' ;;
        *) [ "$seconds" -le %1$d ] || echo "It is $seconds s behind; the limit is %1$d s." ;;
      esac
    done"""
                            .formatted(limit.toSeconds()),
                    Duration.ofSeconds(30)));
  }
}
