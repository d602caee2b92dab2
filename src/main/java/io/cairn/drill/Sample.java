package io.cairn.drill;

import io.cairn.graph.LayerName;
import io.cairn.graph.NodeName;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One look at a node, straight at the kernel and Corosync: Cairn's resource agents are what a drill
 * tests, so they are not asked.
 *
 * @param at nanoseconds of a clock that only runs forward
 * @param boot differs after each boot
 * @param state the resource's line of /proc/drbd, from "cs:" on
 */
public record Sample(NodeName node, long at, String boot, boolean isQuorate, String state) {
  private static final Pattern LINE = Pattern.compile("(\\S+) (yes|no) (cs:.* ds:.*)");

  /** Reports some samples as progress; none while the resource is down. */
  public static String script(LayerName resource) {
    return """
        read -r boot < /proc/sys/kernel/random/boot_id
        minor=$(drbdadm sh-minor %s)
        for n in 1 2 3 4 5 6 7 8 9 10; do
          case $(corosync-quorumtool -s 2> /dev/null) in *'Quorate:          Yes'*) quorate=yes ;; *) quorate=no ;; esac
          [ ! -e /proc/drbd ] || while read -r key state; do
            [ "$key" != "$minor:" ] || progress "$boot $quorate $state"
          done < /proc/drbd
          sleep 1.5
        done"""
        .formatted(resource);
  }

  /** Empty for any other line. */
  public static Optional<Sample> parse(NodeName node, long at, String line) {
    Matcher parts = LINE.matcher(line);
    return parts.matches()
        ? Optional.of(
            new Sample(node, at, parts.group(1), parts.group(2).equals("yes"), parts.group(3)))
        : Optional.empty();
  }

  boolean isPrimary() {
    return state.contains(" ro:Primary/");
  }

  boolean isConnected() {
    return state.matches(".* ro:\\w+/(Primary|Secondary) .*");
  }

  boolean isUpToDate() {
    return state.contains(" ds:UpToDate/");
  }

  /** DRBD's metadata say that the peer is the older one. */
  boolean knowsPeerIsOlder() {
    return state.contains(" ds:UpToDate/Outdated ") || state.contains(" ds:UpToDate/Inconsistent ");
  }

  /** A primary without its peer does so once the fence-peer handler has marked that outdated. */
  boolean writesAlone() {
    return isPrimary() && !isConnected() && knowsPeerIsOlder();
  }
}
