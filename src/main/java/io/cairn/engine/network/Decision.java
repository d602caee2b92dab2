package io.cairn.engine.network;

import io.cairn.diagnostic.Finding;
import io.cairn.engine.step.Effect;
import java.util.List;

/** The decision about one network on one node. */
sealed interface Decision {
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
   * @param made the new bridges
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
  }

  /** A refusal: the user has to decide. */
  record Refuse(Finding finding) implements Decision {}
}
