package io.cairn.engine.drbd;

import io.cairn.contract.systemd.Units;
import io.cairn.engine.drbd.state.DrbdPaths;
import io.cairn.graph.name.LayerName;
import io.cairn.shell.Script;

/**
 * A shell fragment that lists the resources that a node is about to promote. Their boot service is
 * running, and checks for the peer every few seconds (see {@code NodeScript}).
 */
final class BootPromotion {
  // Without its peer the service may wait for days. It then counts only for as long as freshly
  // booted nodes need to connect, or a node that may start alone needs to promote.
  private static final int ALONE_SECONDS = 40;

  private BootPromotion() {}

  static String script() {
    LayerName any = new LayerName("X");
    return Script.of(
            """
            for mark in @markerPrefix@*; do
              [ -e "$mark" ] || continue
              resource=${mark##*/}
              unit=@unitPrefix@$resource.service
              since=$(systemctl show --property=ActiveState,ActiveEnterTimestampMonotonic -- "$unit" 2> /dev/null)
              case $since in *ActiveState=active*) ;; *) continue ;; esac
              since=${since##*Monotonic=}
              minor=$(sed -n 's/^ *device .* minor \\([0-9]*\\);$/\\1/p' "@resourceFile@" | head -n 1)
              case $(sed -n "s/^ *$minor: //p" /proc/drbd 2> /dev/null) in
                *' ro:Secondary/Secondary '* | *' ro:Secondary/Primary '*) echo "$unit" ;;
                *) [ $((${since%%[!0-9]*} / 1000000 + @aloneSeconds@)) -lt "$up" ] || echo "$unit" ;;
              esac
            done""")
        .withShell("markerPrefix", Units.holderMark(any).replaceAll("X$", ""))
        .withShell("unitPrefix", DrbdPaths.bootUnit(any).replaceAll("X\\.service$", ""))
        .withShell("resourceFile", DrbdPaths.resource(any).replace("/X.", "/$resource."))
        .withShell("aloneSeconds", ALONE_SECONDS)
        .text();
  }
}
