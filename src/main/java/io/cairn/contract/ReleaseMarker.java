package io.cairn.contract;

import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.name.NodeName;
import java.util.Optional;

/**
 * Whether a node is between two Debian releases; known on every node, like {@link NotifyMarker}.
 */
public final class ReleaseMarker {
  /** Holds {@code begun}, and later {@code installed} with the boot ID of that moment. */
  public static final String DIRECTORY = "/var/lib/cairn-release-upgrade";

  private static final String LINE = "release unfinished";

  public static final String SCRIPT =
      """
      if [ -e %1$s/begun ]; then
        case $(cat %1$s/installed 2> /dev/null) in '' | "$(cat /proc/sys/kernel/random/boot_id)") echo '%2$s' ;; esac
      fi"""
          .formatted(DIRECTORY, LINE);

  private ReleaseMarker() {}

  /** Present from the start of the installation until the reboot that follows its end. */
  public static Optional<Finding> unfinished(Context context, NodeName node) {
    return context
        .facts(node)
        .flatMap(facts -> facts.reply(NotifyMarker.PROBE))
        .filter(reply -> reply.out().lines().anyMatch(LINE::equals))
        .map(
            _ ->
                Finding.warning(Code.NODE_UPGRADE_UNFINISHED)
                    .at(Location.of(node))
                    .saw(node + " has begun its upgrade to Debian 13", "a finished upgrade")
                    .because(
                        "Until the node has installed all packages and has rebooted, its services may not start.",
                        "Unless that command is still running:\n  cairn upgrade --release 13"));
  }
}
