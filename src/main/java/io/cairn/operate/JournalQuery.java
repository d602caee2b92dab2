package io.cairn.operate;

import static io.cairn.shell.Jackson.JSON;

import io.cairn.contract.LogEntry;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.systemd.MemberUnits;
import io.cairn.contract.systemd.Units;
import io.cairn.engine.drbd.state.DrbdPaths;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.Layer;
import io.cairn.graph.Timer;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Printable;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * The part of the nodes' journals that explains a failover: the cluster daemons, Cairn's agents,
 * the kernel's storage messages, and the layers' units.
 *
 * @param layer limits the units to those of that layer's stack
 * @param withOutput whether the workloads' own output is included; it may quote secrets
 */
public record JournalQuery(Cluster cluster, Optional<Layer> layer, boolean withOutput) {
  /** The most entries that a node sends; the newest are kept. */
  public static final int LIMIT = 20_000;

  private static final List<String> PROGRAMS =
      List.of(
          "cairn-drbd",
          "cairn-fence",
          "cairn-node",
          "cairn-stack",
          "cairn-ups",
          "corosync",
          "corosync-qdevice",
          "corosync-qnetd",
          "pacemakerd",
          "pacemaker-controld",
          "pacemaker-fenced",
          "pacemaker-schedulerd",
          "sbd",
          "Keepalived_vrrp");

  private static final Pattern KERNEL =
      Pattern.compile(
          "^(Linux version|drbd|block drbd|md[/:]|dlm:|gfs2:|GFS2:|EXT4-fs|XFS|BTRFS|device-mapper: (thin|cache))"
              + "|I/O error|Out of memory|blocked for more than|[Ll]ink (is )?([Uu]p|[Dd]own)");

  /** When drbdadm fails, it prints the command that it ran. */
  private static final Pattern SHARED_SECRET = Pattern.compile("(--shared-secret=)\\S+");

  /**
   * One node's answer.
   *
   * @param entries the oldest first
   * @param cursor of the newest entry that the node sent
   * @param isCut whether older entries are missing because of the {@link #LIMIT}
   */
  public record Page(List<LogEntry> entries, Optional<String> cursor, boolean isCut) {}

  /** The probe for the entries of a period. */
  public Probe between(Instant since, Optional<Instant> until, NodeName node) {
    // without --reverse, systemd 252 would print the oldest entries
    List<String> range =
        new ArrayList<>(
            List.of("--reverse", "--lines=" + LIMIT, "--since=@" + since.getEpochSecond()));
    until.ifPresent(end -> range.add("--until=@" + end.getEpochSecond()));
    return probe(range, node);
  }

  /** The probe for the entries that follow a {@link Page}. */
  public Probe after(String cursor, NodeName node) {
    return probe(List.of("--after-cursor=" + cursor), node);
  }

  private Probe probe(List<String> range, NodeName node) {
    return new Probe(
        "journal",
        Script.resource(JournalQuery.class, "journal.sh")
            .withShell("programs", Shell.join(PROGRAMS))
            .withShell("units", Shell.join(units(node)))
            .withShell("members", MemberUnits.of("\"$unit\""))
            .withShell("withOutput", withOutput)
            .withShell("range", Shell.join(range))
            .text());
  }

  private List<String> units(NodeName node) {
    return cluster.bottomUpOn(node).stream()
        .filter(this::isInStack)
        .flatMap(
            each ->
                Stream.concat(
                    each instanceof Timer timer
                        ? Stream.of(timer.unit(), timer.jobUnit())
                        : Units.active(each, cluster).stream(),
                    each instanceof Drbd
                        ? Stream.of(DrbdPaths.upUnit(each.name()), DrbdPaths.bootUnit(each.name()))
                        : Stream.empty()))
        .distinct()
        .toList();
  }

  private boolean isInStack(Layer each) {
    return layer.stream()
        .allMatch(
            named ->
                cluster.upFrom(named).stream()
                    .anyMatch(top -> cluster.downFrom(top).contains(each)));
  }

  /** Parses the output of a probe. A line that is no entry is skipped. */
  public Page parse(NodeName node, String output) {
    List<JsonNode> all =
        output
            .lines()
            .flatMap(line -> json(line).stream())
            .filter(json -> json.path("__REALTIME_TIMESTAMP").asLong(0) > 0)
            .toList();
    List<JsonNode> oldestFirst =
        all.size() > 1 && time(all.getFirst()).isAfter(time(all.getLast())) ? all.reversed() : all;
    List<Pattern> others = otherResources();
    return new Page(
        oldestFirst.stream()
            .map(json -> entry(node, json))
            .filter(JournalQuery::isRelevant)
            .filter(
                entry -> others.stream().noneMatch(other -> other.matcher(entry.message()).find()))
            .sorted(Comparator.comparing(LogEntry::time))
            .toList(),
        oldestFirst.reversed().stream().findFirst().map(json -> json.path("__CURSOR").asString("")),
        all.size() >= LIMIT);
  }

  /** The ways in which the agents, the kernel and Pacemaker name a resource of another stack. */
  private List<Pattern> otherResources() {
    return cluster.bottomUp().stream()
        .filter(each -> each instanceof Drbd && !isInStack(each))
        .map(each -> Pattern.quote(each.name().text()))
        .map(
            name -> Pattern.compile("^(drbd )?%1$s[:/]|\\bcairn-%1$s(?![a-z0-9-])".formatted(name)))
        .toList();
  }

  private static boolean isRelevant(LogEntry entry) {
    return !entry.source().equals("kernel")
        || entry.priority() <= 3
        || KERNEL.matcher(entry.message()).find();
  }

  private static Optional<JsonNode> json(String line) {
    try {
      return Optional.of(JSON.readTree(line));
    } catch (JacksonException _) {
      return Optional.empty();
    }
  }

  private static Instant time(JsonNode json) {
    return Instant.EPOCH.plus(json.path("__REALTIME_TIMESTAMP").asLong(0), ChronoUnit.MICROS);
  }

  private static LogEntry entry(NodeName node, JsonNode json) {
    String message = SHARED_SECRET.matcher(text(json.path("MESSAGE"))).replaceAll("$1***");
    return new LogEntry(
        time(json),
        node,
        Printable.line(text(json.path("SYSLOG_IDENTIFIER"))),
        json.path("PRIORITY").asInt(6),
        Printable.text(message).stripTrailing());
  }

  /**
   * A value with control characters is an array of bytes, and a long one is null (journalctl(1)).
   */
  private static String text(JsonNode value) {
    if (!value.isArray()) {
      return value.isNull() ? "(longer than 4096 bytes)" : value.asString("");
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    value.forEach(each -> bytes.write(each.asInt(0)));
    return bytes.toString(StandardCharsets.UTF_8);
  }
}
