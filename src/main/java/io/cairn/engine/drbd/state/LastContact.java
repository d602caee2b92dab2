package io.cairn.engine.drbd.state;

import io.cairn.engine.fact.Probe;
import io.cairn.graph.LayerName;
import io.cairn.shell.Reply;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The time when a node was last connected to a resource's peer. The replica has the peer's writes
 * up to then. Later writes are only on the peer, although this replica calls itself up to date.
 *
 * @param at by the node's clock, in the journal's format
 * @param ago the time from then to the probe
 */
public record LastContact(String at, Duration ago) {
  private static final Pattern ANSWER = Pattern.compile("(\\S+) (\\d+)");

  /** journalctl prints the offset with or without a colon, depending on its version. */
  private static final DateTimeFormatter SHORT_ISO =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss[XXX][XX]", Locale.ROOT);

  /**
   * Searches the kernel log of this boot; prints nothing without a match. DRBD takes some seconds
   * to notice a silent peer, and until then the log shows an earlier loss or none.
   */
  public static Probe question(LayerName resource) {
    return new Probe(
        "drbd:contact:" + resource,
        """
        begun=$(date +%%s)
        while :; do
          case $(drbdadm cstate %1$s 2>/dev/null) in
            Connected | Ahead | Behind | WFBitMap* | *Sync* | Verify*) ;;
            *) break ;;
          esac
          [ $(($(date +%%s) - begun)) -lt 60 ] || exit 0
          sleep 1
        done
        last=$(journalctl --dmesg --no-pager --quiet --output=short-iso \\
          --grep='drbd %1$s: .*%2$s' | tail -n 1 | cut -d ' ' -f 1)
        [ -z "$last" ] || echo "$last $(($(date +%%s) - $(date -d "$last" +%%s)))\""""
            .formatted(resource, KernelLog.LOSS));
  }

  /** The time of {@link #at}. */
  public Instant time() {
    return OffsetDateTime.parse(at, SHORT_ISO).toInstant();
  }

  /** Parses the reply; empty if the log has no lost connection. */
  public static Optional<LastContact> parse(Reply reply) {
    Matcher answer = ANSWER.matcher(reply.out().strip());
    return answer.matches()
        ? Optional.of(
            new LastContact(answer.group(1), Duration.ofSeconds(Long.parseLong(answer.group(2)))))
        : Optional.empty();
  }
}
