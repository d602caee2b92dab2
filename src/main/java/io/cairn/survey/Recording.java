package io.cairn.survey;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Observed.NodeSurvey;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Reply;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One node's replies to a survey, as text that a person can read and a test can plan from.
 *
 * <pre>
 * clock ahead PT0.012S         or, of a node that did not answer: unreachable WHY
 * = drbd:proc                  a probe, by name; then "exit N" where that is not 0
 * | version: 8.4.11            a line of its standard output
 * ! modinfo: not found         a line of its error output
 * \                            the line above has no end of line
 * ? lvm:pvs WHY                a probe that did not answer
 * </pre>
 */
public final class Recording {
  private final List<String> lines = new ArrayList<>();

  /** The probes that print digests of configuration files, which may hold only a password. */
  private static final Pattern WITH_SECRETS =
      Pattern.compile("(?ms)^= (?:service|service-files|lxc:contents):.*?(?=^[=?] |\\z)");

  private static final Pattern DIGEST = Pattern.compile("\\b[0-9a-f]{64}\\b");

  private Recording() {}

  /**
   * The recordings for a bug report. Such digests are numbered: they show differences, but allow no
   * guessing.
   */
  public static Map<NodeName, String> toShare(Map<NodeName, NodeSurvey> surveys) {
    Map<String, String> numbers = new HashMap<>();
    Map<NodeName, String> texts = new LinkedHashMap<>();
    surveys.forEach((node, survey) -> texts.put(node, withoutDigests(text(survey), numbers)));
    return texts;
  }

  static String withoutDigests(String text, Map<String, String> numbers) {
    return WITH_SECRETS
        .matcher(text)
        .replaceAll(
            probe ->
                Matcher.quoteReplacement(
                    DIGEST
                        .matcher(probe.group())
                        .replaceAll(
                            digest ->
                                numbers.computeIfAbsent(
                                    digest.group(), _ -> "%064d".formatted(numbers.size())))));
  }

  /** The recording as text, with the probes sorted by name. */
  public static String text(NodeSurvey survey) {
    Recording recording = new Recording();
    switch (survey) {
      case NodeSurvey.Answered(var facts) -> recording.add(facts);
      case NodeSurvey.Unreachable(var why, _) ->
          recording.lines.add("unreachable " + why.strip().replace("\n", "\nunreachable "));
    }
    return String.join("\n", recording.lines) + "\n";
  }

  private void add(NodeFacts facts) {
    lines.add("clock ahead " + facts.system().ahead());
    new TreeMap<>(facts.replies()).forEach(this::add);
    facts.unanswered().forEach((probe, why) -> lines.add("? " + probe + " " + why));
  }

  private void add(String probe, Reply reply) {
    lines.add("= " + probe + (reply.ok() ? "" : " exit " + reply.exit()));
    add("|", reply.out());
    add("!", reply.err());
  }

  // not String.lines(): a carriage return belongs to the text
  private void add(String sign, String text) {
    if (text.isEmpty()) {
      return;
    }
    String whole = text.endsWith("\n") ? text.substring(0, text.length() - 1) : text;
    for (String line : whole.split("\n", -1)) {
      lines.add(line.isEmpty() ? sign : sign + " " + line);
    }
    if (!text.endsWith("\n")) {
      lines.add("\\");
    }
  }
}
