package io.cairn.contract.step;

import io.cairn.graph.name.NodeName;
import java.util.List;

/** The action of a step. */
public sealed interface Action {
  /** Commands on the step's node, in order; the first failure ends the step. */
  record Run(List<Command> commands) implements Action {
    public Run {
      commands = List.copyOf(commands);
    }
  }

  /**
   * Data copied from another node to the step's node through Cairn's two connections: the output of
   * {@code read} there is the standard input of {@code write} here. It may be secret, so it is
   * never shown, logged or journalled.
   */
  record Carry(NodeName from, Command read, Command write) implements Action {}

  /** A secret of the workstation, which is the standard input of {@code write}. */
  record Upload(Payload secret, Command write) implements Action {}
}
