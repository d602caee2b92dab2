package io.cairn.engine.network.change;

import io.cairn.contract.step.Effect;
import io.cairn.diagnostic.Finding;
import java.util.List;
import java.util.stream.Stream;

/** The decision about one network on one node. */
public sealed interface Decision {
  /** No change: the network is as declared, whoever configured it. */
  record Fits() implements Decision {}

  /**
   * A write of the configuration only: the network is as declared, but would not be after a reboot.
   */
  record Persist(Configuration config) implements Decision {}

  /**
   * A change of the running network.
   *
   * @param config the configuration afterwards
   * @param down the interfaces to take down first, with their current configuration
   * @param up the interfaces to bring up afterwards
   * @param made the new bonds, VLANs and bridges
   * @param adjustments the changes of existing interfaces, lower ones first
   * @param why the observation that requires the change
   */
  record Change(
      DesiredNetwork wanted,
      Configuration config,
      List<String> down,
      List<String> up,
      List<String> made,
      List<Adjustment> adjustments,
      Effect effect,
      String why)
      implements Decision {
    public Change {
      down = List.copyOf(down);
      up = List.copyOf(up);
      made = List.copyOf(made);
      adjustments = List.copyOf(adjustments);
    }

    /** This change together with a later one for the same network. */
    public Change then(Change later) {
      return new Change(
          wanted,
          later.config,
          both(later.down, down),
          both(up, later.up),
          both(made, later.made),
          both(adjustments, later.adjustments),
          later.effect == Effect.DISRUPTIVE ? later.effect : effect,
          why + "; " + later.why);
    }

    private static <T> List<T> both(List<T> first, List<T> second) {
      return Stream.concat(first.stream(), second.stream()).distinct().toList();
    }
  }

  /** A refusal: the user has to decide. */
  record Refuse(Finding finding) implements Decision {}
}
