package io.cairn.engine.drbd.plan;

import io.cairn.contract.Context;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.engine.drbd.command.DrbdCommands;

/**
 * The switch of a running, hand-built resource to Cairn's file and unit. If the file names the
 * backing disk by another path, {@code drbdadm adjust} detaches and attaches it (drbd-utils,
 * drbdadm_adjust.c). So the nodes take turns, the primary last.
 */
record ResourceAdoption(ResourceView view, Context context) {
  boolean isFor(ResourceView.OnNode on) {
    return context.isAdopting() && on.minor().isPresent() && !view.isBroughtUp(on);
  }

  /** Completes the step that provides {@link DrbdPlanner#up}. */
  Step step(ResourceView.OnNode on, Step.Builder step) {
    String adjust = DrbdCommands.adjust(view.declared()).toShell();
    // DRBD refuses a new csums-alg during the resync that follows the attach (drbd_nl.c,
    // ERR_CSUMS_RESYNC_RUNNING)
    Command script =
        Command.script(
            """
            in_sync() {
            %1$s
            }
            is_connected() { ! grep -q '^ *%2$d: .* ro:[A-Za-z]*/Unknown' /proc/drbd; }
            %4$s! is_connected || in_sync
            %3$s || { in_sync; %3$s; }
            ! is_connected || in_sync"""
                .formatted(
                    view.waits().sync().toShell(),
                    view.slot().minor(),
                    adjust,
                    on.isPrimary() ? reconnect(on) : ""));
    view.seen().stream()
        .filter(peer -> rank(peer) < rank(on))
        .forEach(peer -> step.needs(DrbdPlanner.up(view.name(), peer.node())));
    view.nodes()
        .forEach(
            node ->
                step.needs(ResourceSetup.configured(view.name(), node))
                    .provides(Condition.ready(view.name(), node)));
    return step.mark(PlanSymbol.CHANGE)
        .guard(view.guards().isTheOneMeant())
        .runs(script, DrbdCommands.adoptUp(view.name()))
        .check(view.guards().isUp())
        .build();
  }

  /**
   * A primary cannot detach without its peer (drbd_state.c, SS_NO_UP_TO_DATE_DISK), and the peer
   * has the new secret by now: so {@code adjust} would fail before it connects.
   */
  private String reconnect(ResourceView.OnNode on) {
    return """
        is_connected || {
        %s
        %s
        (%s) || { echo 'On %s: drbdadm connect %s. Then run apply again.' >&2; exit 1; }
        }
        """
        .formatted(
            DrbdCommands.disconnect(view.name()).toShell(),
            DrbdCommands.connect(view.name()).toShell(),
            view.waits().connection().toShell(),
            view.peerOf(on.node()),
            view.name());
  }

  private int rank(ResourceView.OnNode on) {
    if (!isFor(on)) {
      return -1;
    }
    return on.isPrimary() ? view.nodes().size() : view.nodes().indexOf(on.node());
  }
}
