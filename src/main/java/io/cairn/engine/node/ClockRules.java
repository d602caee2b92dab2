package io.cairn.engine.node;

import io.cairn.contract.Context;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.name.NodeName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** The rules for clock skew between nodes. */
final class ClockRules {
  private ClockRules() {}

  static List<Finding> check(Context context) {
    Clocks clocks = Clocks.of(context);
    List<NodeName> order =
        context.cluster().nodes().keySet().stream()
            .filter(clocks.all()::containsKey)
            .sorted(Comparator.comparing(node -> ahead(clocks, node)))
            .toList();
    List<Finding> findings = new ArrayList<>();
    for (NodeName node : order) {
      if (clocks.adjustment(node).orElse(null) instanceof Clocks.Adjustment.Step(var jump)) {
        findings.add(turning(node, jump));
      }
      if (context.facts(node).filter(TimeFacts::awaitsTimesyncd).isPresent()) {
        findings.add(withoutServer(node));
      }
    }
    if (order.size() > 1) {
      NodeName behind = order.getFirst();
      NodeName ahead = order.getLast();
      Duration apart = ahead(clocks, ahead).minus(ahead(clocks, behind));
      if (apart.compareTo(Clocks.NOTICEABLE) > 0) {
        findings.add(apart(clocks, behind, ahead, apart));
      }
    }
    return findings;
  }

  private static Finding withoutServer(NodeName node) {
    return Finding.warning(Code.NODE_NO_TIME_SERVER)
        .at(Location.of(node))
        .saw("the clock has not been synchronized since the boot", "")
        .because(
            "The nodes' clocks can drift apart.",
            "Check 'timedatectl timesync-status' on the node. To let the nodes follow each other instead, install chrony on each, and then:\n  cairn apply");
  }

  private static Duration ahead(Clocks clocks, NodeName node) {
    Clocks.Clock clock = clocks.all().get(node);
    if (clock == null) {
      throw new IllegalStateException("This is a bug in Cairn: no clock of " + node);
    }
    return clock.ahead();
  }

  private static Finding apart(Clocks clocks, NodeName behind, NodeName ahead, Duration apart) {
    String here =
        "compared with this computer, %s is %s and %s is %s"
            .formatted(behind, off(ahead(clocks, behind)), ahead, off(ahead(clocks, ahead)));
    boolean isAdjusted =
        clocks.all().keySet().stream().anyMatch(node -> clocks.adjustment(node).isPresent());
    return Finding.warning(Code.NODE_CLOCK_SKEW)
        .at(Location.of(behind + ", " + ahead))
        .saw(
            "%s is %s s behind %s; %s".formatted(behind, seconds(apart), ahead, here),
            "at most " + Clocks.NOTICEABLE.toSeconds() + " s")
        .because(
            "After a failover, services would see the time jump by that amount.",
            fix(apart, isAdjusted));
  }

  private static String fix(Duration apart, boolean isAdjusted) {
    if (isAdjusted) {
      return "Set the wrong clock:\n  cairn apply";
    }
    return apart.compareTo(Clocks.TOO_MUCH) > 0
        ? "The nodes' time servers disagree. Find the wrong one, and remove it from /etc/chrony:\n  chronyc sources"
        : "If chrony is running, no action is needed: it slews the clock gradually. If no time service is running, set"
            + " up chrony:\n  cairn apply";
  }

  private static String off(Duration ahead) {
    return seconds(ahead.abs()) + (ahead.isNegative() ? " s behind" : " s ahead");
  }

  static String seconds(Duration duration) {
    return String.format(Locale.ROOT, "%.1f", duration.toMillis() / 1000.0);
  }

  private static Finding turning(NodeName node, Duration jump) {
    return Finding.warning(Code.NODE_CLOCK_UNSYNCHRONIZED)
        .at(Location.of(node))
        .saw(
            "chrony reports it " + off(jump.negated()),
            "within " + Clocks.NOTICEABLE.toSeconds() + " s")
        .because(
            "chrony steps the clock only right after it starts. Later it slews the clock gradually.",
            "Step the clock now:\n  cairn apply");
  }
}
