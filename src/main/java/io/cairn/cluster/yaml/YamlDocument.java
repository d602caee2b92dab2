package io.cairn.cluster.yaml;

import io.cairn.diagnostic.ProblemCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/** The reader of a text as a single YAML document. */
public final class YamlDocument {
  static final Pattern KEY_WITHOUT_SPACE =
      Pattern.compile("(?:- )?([A-Za-z0-9_.-]+):([^\\s/].*|/(?!/).*)");

  /** In braces or brackets, the value ends before a comma that a space follows. */
  private static final Pattern UNQUOTED_SCHEDULE =
      Pattern.compile(
          "(?:\\bevery: +(?:\\[(?:[^\\]]{0,200}?, )?? *)?|^ *- +)((?:@(?:[a-z]+ly|midnight|reboot)|\\*[ /:-])[^\\]}]{0,200}?) *(?:, |[\\]}]|$)");

  private static final int LARGEST = FileText.LARGEST;
  private static final int DEL = 0x7f;

  /** The grammar needs 5; a bound keeps the composer, which recurses, from running out of stack. */
  private static final int DEEPEST = 16;

  private final String original;
  private final String text;
  private final Problems problems;

  /** The parsed text differs from the original only in whitespace, so positions match. */
  public YamlDocument(String text, Problems problems) {
    this.original = text;
    this.text = text.length() > LARGEST ? text : Whitespace.plain(text);
    this.problems = problems;
  }

  /** The root node; empty after a reported error. */
  public Optional<Node> root() {
    if (text.length() > LARGEST) {
      problems.add(
          problems
              .at(ProblemCode.TOO_LARGE, SourceSpan.START)
              .saw(text.length() + " characters", "at most " + LARGEST));
      return Optional.empty();
    }
    // YAML allows DEL in quotes (1.2, section 5.1), but nobody sees it there
    if (text.indexOf(DEL) >= 0) {
      problems.add(unreadable(text.indexOf(DEL), DEL));
      return Optional.empty();
    }
    try {
      ContentScalars contents = new ContentScalars();
      return isPlain(contents) ? single(contents.restored(text, original)) : Optional.empty();
    } catch (MarkedYamlEngineException e) {
      if (!problems.haveErrors()) {
        problems.add(invalid(e));
      }
    } catch (ReaderException e) {
      problems.add(unreadable(e.getPosition(), e.getCodePoint()));
    } catch (YamlEngineException e) {
      problems.add(
          problems
              .at(ProblemCode.INVALID_YAML, SourceSpan.START)
              .saw(String.valueOf(e.getMessage()), ""));
    }
    return Optional.empty();
  }

  private static LoadSettings settings() {
    return LoadSettings.builder()
        .setSchema(new CoreSchema())
        .setAllowNonScalarKeys(true)
        .setMaxAliasesForCollections(Integer.MAX_VALUE) // AliasExpansion bounds them
        .setCodePointLimit(LARGEST)
        .build();
  }

  /**
   * Whether the document is shallow enough for the recursive composer, and has only plain values.
   */
  private boolean isPlain(ContentScalars contents) {
    List<String> open = new ArrayList<>();
    AliasExpansion expansion = new AliasExpansion();
    boolean plain = true;
    for (Event event : new Parse(settings()).parseString(text)) {
      if (event instanceof CollectionStartEvent start) {
        open.add(start.getAnchor().map(Anchor::getValue).orElse(""));
      }
      if (event instanceof CollectionEndEvent) {
        open.removeLast();
      }
      Optional<Problem> problem =
          expansion.admits(event) ? odd(event, open) : Optional.of(tooManyCopies(event));
      if (problem.isPresent()) {
        problems.add(problem.get());
        return false;
      }
      if (!contents.accept(event) && event instanceof ScalarEvent word) {
        Optional<Problem> odd =
            Lookalikes.in(word.getValue())
                .map(found -> odd(found, SourceSpan.at(word.getStartMark())));
        odd.ifPresent(problems::add);
        plain = plain && odd.isEmpty();
      }
    }
    return plain;
  }

  private Problem tooManyCopies(Event alias) {
    return problems
        .at(ProblemCode.TOO_LARGE, SourceSpan.at(alias.getStartMark()))
        .saw("aliases that stand for more than " + AliasExpansion.MOST + " values", "fewer");
  }

  private Problem odd(Lookalikes.Found found, SourceSpan spot) {
    return problems
        .at(ProblemCode.LOOKALIKE, spot)
        .saw(found.seen(), "")
        .correct(found.correction());
  }

  private Optional<Problem> odd(Event event, List<String> open) {
    SourceSpan spot = SourceSpan.at(event.getStartMark());
    if (open.size() > DEEPEST) {
      return Optional.of(
          problems
              .at(ProblemCode.TOO_DEEP, spot)
              .saw(
                  "more than " + DEEPEST + " levels",
                  "no more nesting than the cluster file's keys need"));
    }
    return switch (event) {
      case AliasEvent alias when open.contains(alias.getAlias().getValue()) ->
          Optional.of(
              problems
                  .at(ProblemCode.INVALID_YAML, spot)
                  .saw(
                      "'*" + alias.getAlias() + "' within its own anchor",
                      "an anchor that has ended"));
      case ScalarEvent scalar -> scalar.getTag().map(tag -> tagged(tag, spot));
      case CollectionStartEvent start -> start.getTag().map(tag -> tagged(tag, spot));
      default -> Optional.empty();
    };
  }

  private Problem tagged(String tag, SourceSpan spot) {
    return problems
        .at(ProblemCode.TAG, spot)
        .saw(Problems.quote(tag), "the value without a tag; quote it to make it a string");
  }

  private Optional<Node> single(String restored) {
    List<Node> documents = new ArrayList<>();
    new Compose(settings()).composeAllFromString(restored).forEach(documents::add);
    documents.removeIf(YamlDocument::isNothing);
    if (documents.isEmpty()) {
      problems.add(
          problems
              .at(ProblemCode.EMPTY, SourceSpan.START)
              .saw("nothing", "cluster, nodes, layers"));
      return Optional.empty();
    }
    if (documents.size() > 1) {
      problems.add(
          problems
              .at(ProblemCode.SEVERAL_DOCUMENTS, SourceSpan.of(documents.get(1)))
              .saw("another document after ---", "one file, one cluster"));
      return Optional.empty();
    }
    return Optional.of(documents.getFirst());
  }

  private static boolean isNothing(Node document) {
    return document.getTag().equals(Tag.NULL);
  }

  private Problem invalid(MarkedYamlEngineException e) {
    SourceSpan spot = SourceSpan.at(e.getProblemMark().or(e::getContextMark));
    if (e.getProblem().contains("TAB")) {
      // the scanner stops at the colon if spaces precede the tab
      int tab = line(spot).indexOf('\t');
      return problems
          .at(ProblemCode.TAB, tab < 0 ? spot : new SourceSpan(spot.line(), tab + 1, 1))
          .saw("a tab", "spaces: YAML does not indent with tabs");
    }
    if (line(spot).startsWith("```")) {
      return problems
          .at(ProblemCode.INVALID_YAML, spot)
          .saw("a Markdown code fence", "")
          .correct("delete the lines with ```");
    }
    Optional<Problem> slip = unquotedSchedule(spot).or(() -> slip(spot)).or(() -> title(spot));
    if (slip.isPresent()) {
      return slip.get();
    }
    String context =
        Optional.ofNullable(e.getContext())
            .filter(said -> !said.isBlank())
            .map(said -> " (" + said + contextLine(e) + ")")
            .orElse("");
    return problems
        .at(ProblemCode.INVALID_YAML, spot)
        .saw(e.getProblem().strip() + context, wanted(e));
  }

  private String line(SourceSpan spot) {
    return text.lines().skip(spot.line() - 1).findFirst().orElse("");
  }

  private Optional<Problem> unquotedSchedule(SourceSpan stumbled) {
    Matcher value = UNQUOTED_SCHEDULE.matcher(FileText.withoutComment(line(stumbled)));
    if (!value.find()) {
      return Optional.empty();
    }
    String schedule = value.group(1);
    String interval = schedule.replaceFirst("^\\*/([1-6]|1[025]|[23]0)(?: +\\*){4}$", "$1m");
    return Optional.of(
        problems
            .at(
                ProblemCode.INVALID_YAML,
                new SourceSpan(stumbled.line(), value.start(1) + 1, schedule.length()))
            .saw(
                (schedule.matches("\\*[:-].*|.*:.*") ? "a calendar event" : "a cron expression")
                    + " without quotes",
                "")
            .because("In YAML, a value that begins with " + schedule.charAt(0) + " needs quotes.")
            .correct('"' + schedule + '"' + (interval.equals(schedule) ? "" : ", or " + interval)));
  }

  /** The likely typing mistake behind a scanner error. */
  private Optional<Problem> slip(SourceSpan stumbled) {
    List<String> lines = text.lines().limit(stumbled.line()).toList();
    for (int number = lines.size(); number > 0; number--) {
      String line = FileText.withoutComment(lines.get(number - 1));
      SourceSpan begin =
          new SourceSpan(number, 1 + line.length() - line.stripLeading().length(), 1);
      Optional<Problem> slip =
          Lookalikes.in(line.strip())
              .map(found -> odd(found, begin))
              .or(() -> spaceMissing(line.strip()).map(fix -> spaceMissing(fix, begin)));
      if (slip.isPresent() || (!line.isBlank() && number < lines.size())) {
        return slip;
      }
    }
    return Optional.empty();
  }

  /** A line of prose before the first key, which makes the scanner fail there. */
  private Optional<Problem> title(SourceSpan stumbled) {
    List<String> lines = text.lines().limit(stumbled.line() - 1).toList();
    List<String> content =
        lines.stream().filter(line -> !FileText.withoutComment(line).isBlank()).toList();
    if (content.isEmpty()
        || !content.stream().allMatch(line -> line.matches("\uFEFF?[\\p{L}\\d=][^:]*"))) {
      return Optional.empty();
    }
    String title = content.getFirst();
    return Optional.of(
        problems
            .at(
                ProblemCode.INVALID_YAML,
                new SourceSpan(lines.indexOf(title) + 1, 1, title.length()))
            .saw("text before the first key", "a key, or a comment")
            .correct("# " + title.strip()));
  }

  private Problem spaceMissing(String fix, SourceSpan spot) {
    return problems
        .at(ProblemCode.INVALID_YAML, spot)
        .saw("space missing after the colon", "")
        .correct(fix);
  }

  /** The scanner's message, translated for someone who does not know YAML internals. */
  private static String wanted(MarkedYamlEngineException e) {
    String problem = e.getProblem();
    if (problem.contains("<block end>")) {
      return "keys of one mapping, with the same indentation";
    }
    if (problem.contains("mapping values are not allowed")) {
      return "quotes around a string that contains ': ', or a key on its own line";
    }
    if (problem.contains("undefined alias")) {
      return "an anchor of that name before it, as in &name";
    }
    return problem.contains("end of stream") ? "the closing quote or bracket" : "";
  }

  private static String contextLine(MarkedYamlEngineException e) {
    return e.getContextMark()
        .map(mark -> " that begins in line " + (mark.getLine() + 1))
        .orElse("");
  }

  private Problem unreadable(int position, int character) {
    String before = text.substring(0, Math.clamp(position, 0, text.length()));
    int line = (int) before.chars().filter(c -> c == '\n').count() + 1;
    int column = before.length() - before.lastIndexOf('\n');
    String seen = "the character U+%04X".formatted(character);
    return problems
        .at(ProblemCode.INVALID_YAML, new SourceSpan(line, column, 1))
        .saw(seen, "printable text, in UTF-8");
  }

  /** {@code cluster: erp} for {@code cluster:erp}; empty for anything else. */
  public static Optional<String> spaceMissing(String line) {
    Matcher matcher = YamlDocument.KEY_WITHOUT_SPACE.matcher(line);
    return matcher.matches()
        ? Optional.of(matcher.group(1) + ": " + matcher.group(2))
        : Optional.empty();
  }
}
