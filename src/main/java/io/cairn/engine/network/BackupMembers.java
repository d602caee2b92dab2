package io.cairn.engine.network;

import io.cairn.contract.step.Command;
import io.cairn.contract.step.Guard;
import io.cairn.engine.network.change.DesiredNetwork;
import io.cairn.engine.network.change.NetworkRollback;
import io.cairn.shell.Script;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The test of the backup members of a new active-backup bond, before the change is confirmed.
 *
 * <p>The link monitor sees only the carrier, and at boot any member can become the active one. A
 * member on the wrong switch port would then cut the node off, with no rollback left.
 */
final class BackupMembers {
  // the time for a NIC's autonegotiation; a member without a link is reported by BondHealth
  private static final int LINK_SECONDS = 10;

  private BackupMembers() {}

  /**
   * Makes each backup member the active one in turn (Linux, Documentation/networking/bonding.rst,
   * "active_slave"). A failure is recorded, so that a later run cannot confirm the change.
   *
   * @param network a network on the bond
   * @param tests those that have passed over the active member
   */
  static Command test(DesiredNetwork network, List<Guard> tests) {
    return Command.script(
        Script.resource(BackupMembers.class, "backup-members.sh")
            .withoutFinalNewline()
            .withShell(
                "tests",
                tests.stream().map(test -> test.test().toShell()).collect(Collectors.joining("\n")))
            .withShell("bond", network.nic())
            .withShell("members", String.join(" ", network.members()))
            .withShell("seconds", LINK_SECONDS)
            .withShell("timer", NetworkRollback.TIMER)
            .withShell("result", NetworkRollback.RESULT)
            .text());
  }
}
