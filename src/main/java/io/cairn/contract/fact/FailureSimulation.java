package io.cairn.contract.fact;

import io.cairn.shell.Shell;

/** The question to Pacemaker's scheduler that both the survey and the watcher ask. */
public final class FailureSimulation {
  /** Prints the XML of crm_simulate(8) for a failure of this node, and may exit. */
  public static final String SCRIPT = Shell.resource(FailureSimulation.class, "simulate-probe.sh");

  private FailureSimulation() {}
}
