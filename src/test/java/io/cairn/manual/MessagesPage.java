package io.cairn.manual;

import io.cairn.cluster.CasesTest;
import io.cairn.cluster.ParseResult;
import io.cairn.cluster.yaml.Problem;
import io.cairn.diagnostic.ProblemCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The page about all that Cairn finds wrong, by its code: from the source that says it. */
final class MessagesPage {
  private static final String HEAD =
      """
      <!-- Written from the source and its test cases; a test fails when it differs. -->

      # Messages

      Each message has a code, a location, the expected state, the reason, and a fix. This page lists the messages by code.
      An *error* blocks `apply`. A *warning* does not.

      Words in capitals and `…` are placeholders for names, nodes and devices. Copy commands from the actual message.
      """;

  private static final String FILE_HEAD =
      """

      ## FILE: the cluster file

      `cairn check` shows each with its line. An editor with the [schema](cluster-file.md#in-an-editor) marks FILE-10 to
      FILE-19 while you type. Codes are errors unless they are marked otherwise.

      | code | problem | example | fix |
      |---|---|---|---|
      """;

  /** A test fails if a catalogue has one of these codes again. */
  static final String RETIRED =
      """

      FILE-112 (stacked resource on NICs with different names) is retired: Cairn accepts such files. The code is not reused.
      """;

  private static final Map<String, String> GROUPS =
      Map.ofEntries(
          Map.entry("ADDRESS", "floating IPs"),
          Map.entry("ADOPT", "health check of a cluster that Cairn did not build"),
          Map.entry("CLOUD", "OpenStack resources"),
          Map.entry("DISK", "disks and partitions"),
          Map.entry("DRBD", "replication"),
          Map.entry("FS", "file systems"),
          Map.entry("BACKUP", "backups"),
          Map.entry("FW", "firewall"),
          Map.entry("GL", "GlusterFS volumes"),
          Map.entry("HA", "automatic failover"),
          Map.entry("KVM", "virtual machines"),
          Map.entry("LVM", "volume groups, volumes, pools, caches"),
          Map.entry("LXC", "containers"),
          Map.entry("NET", "networks"),
          Map.entry("NOTIFY", "alerts"),
          Map.entry("UPS", "the UPS"),
          Map.entry("NODE", "nodes"),
          Map.entry("RAID", "RAID arrays"),
          Map.entry("SERVICE", "services"),
          Map.entry("EXPORT", "NFS, SMB and iSCSI exports"),
          Map.entry("SNAP", "scheduled snapshots"),
          Map.entry("STATE", "stopped and paused layers"));

  private static final Pattern PAGE = Pattern.compile("docs/([\\w-]+\\.md), \"([^\"]+)\"");

  private MessagesPage() {}

  static String text() throws IOException {
    StringBuilder page = new StringBuilder(HEAD).append(FILE_HEAD);
    Map<ProblemCode, Problem> examples = examples();
    for (ProblemCode code : ProblemCode.values()) {
      page.append(row(code, examples));
    }
    page.append(RETIRED);
    Map<String, List<PossibleFinding>> findings =
        PossibleFinding.all().stream()
            .collect(
                Collectors.groupingBy(PossibleFinding::code, TreeMap::new, Collectors.toList()));
    String group = "";
    for (List<PossibleFinding> same : findings.values()) {
      String own = same.getFirst().code().replaceFirst("-.*", "");
      if (!own.equals(group)) {
        page.append("\n## ").append(own).append(": ").append(GROUPS.get(own)).append('\n');
        group = own;
      }
      page.append(entry(same));
    }
    return page.toString();
  }

  /** The first of each kind in the cases, by their names. */
  private static Map<ProblemCode, Problem> examples() throws IOException {
    Map<ProblemCode, Problem> examples = new EnumMap<>(ProblemCode.class);
    try (Stream<Path> cases = Files.list(Path.of("src/test/resources/cases/cluster"))) {
      for (Path folder : cases.sorted().toList()) {
        List<Problem> problems =
            switch (CasesTest.parse(folder)) {
              case ParseResult.Parsed(var file) -> file.warnings();
              case ParseResult.Rejected(var found) -> found;
            };
        problems.forEach(problem -> examples.putIfAbsent(problem.code(), problem));
      }
    }
    return examples;
  }

  private static String row(ProblemCode code, Map<ProblemCode, Problem> examples) {
    Problem example = examples.get(code);
    List<String> cells = new ArrayList<>(List.of(code.id(), code.title() + mark(code)));
    if (example == null) {
      cells.addAll(List.of("", ""));
    } else {
      String line = example.sourceLine().strip();
      cells.add(line.isEmpty() || line.length() > 90 ? example.seen() : "`" + line + "`");
      cells.add(
          example.correction().isEmpty() ? "Expected: " + example.wanted() : example.correction());
    }
    return cells.stream()
        .map(cell -> cell.replaceAll("\\s*\n\\s*", " ").replace("|", "\\|"))
        .collect(Collectors.joining(" | ", "| ", " |\n"));
  }

  private static String mark(ProblemCode code) {
    return switch (code.severity()) {
      case ERROR -> "";
      case WARNING -> " (warning)";
      case NOTE -> " (note)";
    };
  }

  private static String entry(List<PossibleFinding> same) {
    String title = same.getFirst().code() + ": " + same.getFirst().title();
    String severity =
        same.stream()
            .map(PossibleFinding::severity)
            .distinct()
            .sorted()
            .collect(Collectors.joining(" or "));
    return "\n### "
        + title
        + "\n\n"
        + severity.substring(0, 1).toUpperCase(Locale.ROOT)
        + severity.substring(1)
        + ". "
        + same.stream()
            .map(finding -> variant(finding, same.getFirst().title()))
            .distinct()
            .collect(Collectors.joining("\nOr: "));
  }

  private static String variant(PossibleFinding finding, String title) {
    return (finding.title().equals(title) ? "" : finding.title() + ". ")
        + said(finding.why())
        + "\n\nFix: "
        + blocks(said(finding.correction()));
  }

  /** The text, unless all of it is decided on the node. */
  private static String said(String text) {
    return text.replaceAll("…{2,}", "…")
        .replaceFirst(
            "^(…|[A-Z-]+)( Nothing was changed\\.)?$",
            "See the message: this depends on the state of the node.$2");
  }

  /** What is said of other pages of the manual. */
  private static String linked(String text) {
    return PAGE.matcher(text)
        .replaceAll(
            page ->
                "[%s](%s#%s)"
                    .formatted(
                        page.group(2),
                        page.group(1),
                        page.group(2).toLowerCase(Locale.ROOT).replace(' ', '-')));
  }

  /** Commands, which are indented or follow a colon, as code. */
  private static String blocks(String text) {
    StringBuilder blocks = new StringBuilder();
    boolean isCode = false;
    for (String line : linked(text).lines().toList()) {
      boolean isSentence = line.matches("[A-Z][a-z]* .*|'cairn .*|\\s*\\[.*\\)");
      boolean wasCode = isCode;
      isCode = !blocks.isEmpty() && !isSentence;
      if (isCode != wasCode) {
        blocks.append(isCode ? "\n```\n" : "```\n\n");
      }
      blocks.append(line.strip()).append('\n');
    }
    return blocks.append(isCode ? "```\n" : "").toString();
  }
}
