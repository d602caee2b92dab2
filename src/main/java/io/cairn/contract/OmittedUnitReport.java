package io.cairn.contract;

import io.cairn.contract.fact.InstalledUnit;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The faults that omitted-probe.sh has found in the {@link OmittedLayers} of one node. */
public record OmittedUnitReport(List<String> lines) {
  private static final String PREFIX = "undeclared-";

  public OmittedUnitReport {
    lines = List.copyOf(lines);
  }

  /** The words of omitted-unit-probe.sh. */
  public enum Fault {
    DOWN,
    UNSYNCED,
    INACTIVE,
    DAMAGED
  }

  /** An engine that can tell more about a unit of its own than whether the unit is active. */
  public interface Source extends Engine {
    /** Shell that prints a sentence for each fault of the unit {@code $wanted}. */
    String omittedUnitCheck();
  }

  /** Empty if the node did not answer. */
  public static OmittedUnitReport on(NodeName node, Context context) {
    return new OmittedUnitReport(
        context.facts(node).flatMap(facts -> facts.reply(NotifyMarker.PROBE)).stream()
            .flatMap(reply -> reply.out().lines())
            .filter(line -> line.startsWith(PREFIX))
            .toList());
  }

  /** Whether the probe has exceeded its time, so that some units have no verdict. */
  public boolean isIncomplete() {
    return lines.contains(PREFIX + "unchecked");
  }

  public boolean has(Fault fault, InstalledUnit unit) {
    return detail(fault, unit).isPresent();
  }

  /** The rest of the first line for that fault; only {@link Fault#DAMAGED} has any. */
  public Optional<String> detail(Fault fault, InstalledUnit unit) {
    String start = PREFIX + fault.name().toLowerCase(Locale.ROOT) + " " + unit.name();
    return lines.stream()
        .filter(line -> line.equals(start) || line.startsWith(start + " "))
        .map(line -> line.substring(start.length()).strip())
        .findFirst();
  }
}
