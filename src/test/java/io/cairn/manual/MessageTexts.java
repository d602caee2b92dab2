package io.cairn.manual;

import io.cairn.cluster.CasesTest;
import io.cairn.cluster.ParseResult;
import io.cairn.cluster.yaml.Problem;
import io.cairn.diagnostic.ProblemCode;
import io.cairn.view.explain.MessageHelp;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The texts of {@code cairn explain CODE}, from the rules' source and the cluster file's cases. */
final class MessageTexts {
  private static final Comparator<MessageHelp> BY_CODE =
      Comparator.comparing(MessageHelp::group)
          .thenComparingInt(help -> Integer.parseInt(help.code().replaceFirst(".*-", "")));

  /** For the codes without a case, and for those whose whole text is composed at run time. */
  private static final Map<String, String> WRITTEN =
      Map.of(
          "FILE-01",
          """
          Error. A cluster file is at most 4 MiB, and its aliases may expand to at most a million values.
          Fix: Check that -f names the cluster file. Use fewer nested aliases.""",
          "FILE-214",
          """
          Error. Cairn copies at most 500 files and 4 MiB with a Compose file. More is probably data from a local run.
          Fix: Move the data out of the directory. For a large build context, publish an image.""",
          "DRBD-38",
          """
          Error. A stacked resource needs space for its metadata at the end of the device, and Cairn cannot free that space. Nothing was changed.
          Fix: This depends on the layers on the device; see docs/disaster-recovery.md, "Add a third replica".""",
          "LVM-20",
          """
          Warning. Cairn does not reduce this volume. The message says why.
          Fix: Declare the current size, or see docs/change.md, "Shrink a volume or file system".""",
          "RAID-03",
          """
          Error. Cairn cannot make this change to the existing array. The message says why.
          Fix: Declare the current level and members, or see docs/change.md, "Grow a RAID array".""");

  private MessageTexts() {}

  static List<MessageHelp> all() throws IOException {
    Map<ProblemCode, Problem> examples = examples();
    return Stream.concat(
            Stream.of(ProblemCode.values())
                .map(code -> new MessageHelp(code.id(), code.title(), body(code, examples))),
            PossibleFinding.all().stream()
                .collect(Collectors.groupingBy(PossibleFinding::code))
                .values()
                .stream()
                .map(MessageTexts::entry))
        .sorted(BY_CODE)
        .toList();
  }

  /** In the format that {@link MessageHelp} reads. */
  static String resource(List<MessageHelp> messages) {
    return "# Generated from the source and its test cases; MessagesTest fails when it differs.\n"
        + messages.stream()
            .map(
                help ->
                    "\n"
                        + help.code()
                        + ": "
                        + help.title()
                        + "\n"
                        + help.body().replaceAll("(?m)^(?=.)", "  ")
                        + "\n")
            .collect(Collectors.joining());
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

  private static String body(ProblemCode code, Map<ProblemCode, Problem> examples) {
    String written = WRITTEN.get(code.id());
    if (written != null) {
      return written;
    }
    Problem example = examples.get(code);
    if (example == null) {
      throw new AssertionError(code.id() + " has no case in src/test/resources/cases/cluster");
    }
    String withoutHeading = example.render().split("\n", 2)[1];
    return capitalized(code.severity().name())
        + ". For example:\n\n"
        + withoutHeading.indent(-2).stripTrailing();
  }

  private static MessageHelp entry(List<PossibleFinding> same) {
    String severity =
        same.stream()
            .map(PossibleFinding::severity)
            .distinct()
            .sorted()
            .collect(Collectors.joining(" or "));
    PossibleFinding first = same.getFirst();
    String variants =
        same.stream()
            .map(finding -> variant(finding, first.title()))
            .distinct()
            .collect(Collectors.joining("\n\nOr: "));
    return new MessageHelp(
        first.code(),
        first.title(),
        WRITTEN.getOrDefault(first.code(), capitalized(severity) + ". " + withCaveat(variants)));
  }

  /** The source's last alternative is the command for internal metadata. */
  private static String withCaveat(String text) {
    return text.contains("drbdadm attach NAME")
        ? text + "\n  With external metadata, attach only as in docs/external-metadata.md."
        : text;
  }

  private static String variant(PossibleFinding finding, String title) {
    return (finding.title().equals(title) ? "" : finding.title() + ". ")
        + said(finding.why())
        + "\nFix: "
        + said(finding.correction()).stripTrailing().replaceAll("\n(?=.)", "\n  ");
  }

  /** The text, unless all of it is decided on the node. */
  private static String said(String text) {
    return text.replaceAll("…{2,}", "…")
        .replaceFirst(
            "^(…|[A-Z-]+)( Nothing was changed\\.)?$",
            "See the message: this depends on the state of the node.$2");
  }

  private static String capitalized(String words) {
    return words.substring(0, 1).toUpperCase(Locale.ROOT)
        + words.substring(1).toLowerCase(Locale.ROOT);
  }
}
