package io.cairn.engine.network;

import io.cairn.engine.step.Command;
import io.cairn.engine.step.Guard;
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
        Script.of(
                """
                reaches() (
                @tests@
                )
                active=/sys/class/net/@bond@/bonding/active_slave
                first=$(cat "$active")
                set -- @members@
                for member; do
                  [ "$member" != "$first" ] || continue
                  seconds=0
                  until grep -q -s -x up "/sys/class/net/$member/bonding_slave/mii_status"; do
                    seconds=$((seconds + 1))
                    [ "$seconds" -le @seconds@ ] || continue 2
                    sleep 1
                  done
                  systemctl restart -- @timer@
                  echo 'failed' > @result@
                  echo "$member" > "$active"
                  status=0
                  silent=$(reaches) || status=$?
                  echo "$first" > "$active" || true
                  if [ "$status" != 0 ]; then
                    echo "@bond@ does not work over its member $member: $silent" >&2
                    echo 'All members must lead to one network. For direct cables between two nodes, use the mode 802.3ad.' >&2
                    exit 1
                  fi
                  echo 'done' > @result@
                done""")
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
