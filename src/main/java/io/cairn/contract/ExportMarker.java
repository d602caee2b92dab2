package io.cairn.contract;

import io.cairn.contract.fact.NodeFacts;
import java.util.stream.Stream;

/**
 * The export servers whose removal was interrupted: the script exists, and no target starts the
 * server. The cluster file no longer names them, so the probe runs on every node.
 */
public final class ExportMarker {
  private static final String WORD = "unlisted-export ";

  /** A part of {@link NotifyMarker#PROBE}. Without an export it starts no program. */
  public static final String SCRIPT =
      """
      for each in /usr/local/lib/cairn/export-*.sh; do
        [ -e "$each" ] || continue
        server=${each##*/export-}
        server=${server%%.sh}.service
        case $server in iscsi-*) server=cairn-$server ;; esac
        grep -q -s -x -F "Wants=$server" /etc/systemd/system/cairn-*.target || echo "%s$server"
      done"""
          .formatted(WORD);

  private ExportMarker() {}

  /** The units of these servers. */
  public static Stream<String> unlisted(NodeFacts facts) {
    return facts.reply(NotifyMarker.PROBE).stream()
        .flatMap(reply -> reply.out().lines())
        .filter(line -> line.matches(WORD + "[\\w.-]+"))
        .map(line -> line.substring(WORD.length()));
  }
}
