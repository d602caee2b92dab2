package io.cairn.view.explain;

import io.cairn.contract.Context;
import io.cairn.contract.Engines;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.GlusterVolume;
import io.cairn.graph.Layer;
import io.cairn.graph.name.ClusterName;
import io.cairn.view.explain.Consequence.Outcome;
import io.cairn.view.status.LiveState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The predicted effects of each single failure, for {@code cairn explain --risks} and the web page.
 *
 * @param isLive whether they start from a survey, or else from a healthy cluster as declared
 */
public record Risks(ClusterName cluster, boolean isLive, List<Scenario> scenarios) {
  public Risks {
    scenarios = List.copyOf(scenarios);
  }

  /** A failure with its effects, worst first. */
  public record Scenario(Fault fault, List<Consequence> consequences) {
    public Scenario {
      consequences =
          consequences.stream()
              .sorted(Comparator.comparing(Consequence::outcome).reversed())
              .toList();
    }

    public Outcome outcome() {
      return consequences.isEmpty() ? Outcome.CONTINUES : consequences.getFirst().outcome();
    }
  }

  /** The risks of the healthy cluster, with each resource on its preferred node. */
  public static Risks of(Cluster cluster, Engines engines) {
    return of(Baseline.declared(cluster, engines));
  }

  /** The risks in the state of that context's survey. */
  public static Risks of(LiveState live, Context context) {
    return of(Baseline.surveyed(live, context));
  }

  private static Risks of(Baseline baseline) {
    PacemakerPrediction pacemaker = PacemakerPrediction.of(baseline);
    return new Risks(
        baseline.cluster().name(),
        baseline.isLive(),
        Fault.allIn(baseline.cluster()).stream()
            .map(fault -> new Scenario(fault, consequences(fault, baseline, pacemaker)))
            .toList());
  }

  private static List<Consequence> consequences(
      Fault fault, Baseline baseline, PacemakerPrediction pacemaker) {
    if (fault instanceof Fault.Link link && link.isBond() && baseline.isHealthy(link)) {
      return List.of(
          new Consequence(
              List.of(), Outcome.NO_REDUNDANCY, "The bond continues on its other members."));
    }
    Cluster cluster = baseline.cluster();
    List<Consequence> all = new ArrayList<>(new LocalOutage(baseline, fault).all().toList());
    for (Layer layer : cluster.layers().values()) {
      if (layer instanceof GlusterVolume volume) {
        new GlusterOutage(baseline, volume).of(fault).ifPresent(all::add);
      } else if (ActiveActiveOutage.isBase(layer, cluster)) {
        new ActiveActiveOutage(baseline, layer).of(fault).ifPresent(all::add);
      } else if (layer instanceof Drbd resource
          && cluster.nodesOf(resource).size() > 1
          && cluster.groupOf(resource).first().equals(resource)
          && cluster.thirdCopyOf(resource).isEmpty()) {
        new ResourceOutage(baseline, pacemaker, resource).of(fault).ifPresent(all::add);
      }
    }
    String assumption = fault instanceof Fault.Disk disk ? assumption(disk, baseline) : "";
    return all.stream()
        .map(it -> new Consequence(it.layers(), it.outcome(), assumption + it.text()))
        .toList();
  }

  /** A layer's state does not say which members of an array remain. */
  private static String assumption(Fault.Disk disk, Baseline baseline) {
    return baseline.impact(disk).fails().stream()
        .filter(
            layer ->
                FailureImpact.level(layer).isPresent() && baseline.isIncomplete(layer, disk.node()))
        .map(
            array ->
                array.name()
                    + " is not known to be complete, and is assumed to fail with this disk. ")
        .collect(Collectors.joining());
  }

  /** The failures that cause an outage which does not end automatically, or may do so. */
  public List<Scenario> singlePoints() {
    return scenarios.stream().filter(scenario -> scenario.outcome().isOutage()).toList();
  }
}
