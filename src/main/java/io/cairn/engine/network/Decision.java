package io.cairn.engine.network;

import io.cairn.diagnostic.Finding;
import io.cairn.engine.step.Effect;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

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
   * @param formerMtus the MTU to restore at a rollback, by interface
   * @param why the observation that requires the change
   */
  record Change(
      DesiredNetwork wanted,
      Configuration config,
      List<String> down,
      List<String> up,
      List<String> made,
      SequencedMap<String, Integer> formerMtus,
      Effect effect,
      String why)
      implements Decision {
    public Change {
      down = List.copyOf(down);
      up = List.copyOf(up);
      made = List.copyOf(made);
      formerMtus = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(formerMtus));
    }
  }

  /** A refusal: the user has to decide. */
  record Refuse(Finding finding) implements Decision {}
}
