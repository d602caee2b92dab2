package io.cairn.drill;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The result of a sequence.
 *
 * @param stoppedFor why the sequence ended before the cluster was healthy
 */
public record SequenceResult(
    Sequence sequence, DrillResult.Client client, Samples samples, Optional<String> stoppedFor) {
  /** The violations, in sentences; none if the sequence passed. */
  public List<String> wrong() {
    List<String> wrong = new ArrayList<>(stoppedFor.stream().toList());
    if (samples.hadTwoPrimaries()) {
      wrong.add("Both nodes were primary at the same time.");
    }
    if (client.lost() > 0) {
      wrong.add("Acknowledged writes that are lost: " + client.lost() + ".");
    }
    if (stoppedFor.isEmpty() && client.kept().isEmpty()) {
      wrong.add("The records on " + client.layer() + " cannot be read.");
    }
    return wrong;
  }
}
