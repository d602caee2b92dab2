package io.cairn.contract.fact;

import io.cairn.graph.name.LayerName;
import io.cairn.shell.Reply;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A node's record that the administrator has stopped or paused a layer.
 *
 * @param isSameBoot whether the layer was paused while it was active on this node, which has not
 *     rebooted since. Only then can the administrator's work be in progress here
 * @param age by the node's clock
 */
public record AdminState(Kind kind, boolean isSameBoot, String who, Instant since, Duration age) {
  /** One file for each layer, with the line {@code KIND SECONDS WHO}. */
  public static final String MARKERS = "/var/lib/cairn/state/";

  /** One empty file for each layer with {@link #isSameBoot}. */
  public static final String BOOT_MARKERS = "/run/cairn/paused/";

  /**
   * The end of the probe {@code common:system}, so that the states of a node are known whenever
   * anything else is. {@code $now} is the node's time.
   */
  public static final String PROBE =
      """
      for marker in %s*; do
        [ -f "$marker" ] || continue
        line=; read -r line < "$marker"
        if [ -e "%s${marker##*/}" ]; then boot=same; else boot=other; fi
        echo "admin-state ${marker##*/} $boot ${now%%.*} $line"
      done"""
          .formatted(MARKERS, BOOT_MARKERS);

  // an unreadable marker counts as 'stopped': systemd only tests whether the file exists
  private static final Pattern LINE =
      Pattern.compile(
          "(?m)^admin-state (\\S+) (same|other) (\\d{1,12}) (?:(stopped|paused) (\\d{1,12}) (.*))?");

  /** The two states. */
  public enum Kind {
    STOPPED,
    PAUSED;

    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** The command that ends the state. */
    public String undo(LayerName layer) {
      return (this == STOPPED ? "cairn start " : "cairn resume ") + layer;
    }
  }

  private record ByLayer(Map<String, AdminState> states) {}

  /** The layer's state on that node; empty if the layer is neither stopped nor paused. */
  public static Optional<AdminState> of(LayerName layer, NodeFacts facts) {
    return Optional.ofNullable(
        facts.read(ByLayer.class, AdminState::parse).states().get(layer.text()));
  }

  private static ByLayer parse(NodeFacts facts) {
    return new ByLayer(
        LINE.matcher(facts.reply("common:system").map(Reply::out).orElse(""))
            .results()
            .collect(Collectors.toMap(line -> line.group(1), AdminState::parse, (one, _) -> one)));
  }

  private static AdminState parse(MatchResult line) {
    Instant now = Instant.ofEpochSecond(Long.parseLong(line.group(3)));
    if (line.group(4) == null) {
      return new AdminState(Kind.STOPPED, false, "an unknown user", now, Duration.ZERO);
    }
    Instant since = Instant.ofEpochSecond(Long.parseLong(line.group(5)));
    return new AdminState(
        line.group(4).equals("paused") ? Kind.PAUSED : Kind.STOPPED,
        line.group(2).equals("same"),
        line.group(6),
        since,
        Duration.between(since, now));
  }

  /** As in {@code by root on desk, since 2026-01-05 12:00:00 UTC}. */
  public String origin() {
    return "by %s, since %s"
        .formatted(who, since.toString().replace('T', ' ').replace("Z", " UTC"));
  }
}
