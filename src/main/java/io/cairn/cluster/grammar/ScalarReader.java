package io.cairn.cluster.grammar;

import io.cairn.cluster.grammar.FormReader.Place;
import io.cairn.cluster.yaml.Problem;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.SourceSpan;
import io.cairn.cluster.yaml.Value;
import io.cairn.cluster.yaml.Value.Word;
import io.cairn.diagnostic.ProblemCode;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/** The reader of scalar values. */
public final class ScalarReader {
  /** The booleans of YAML 1.1, which many programs still use. */
  private static final String TRUE = "[Tt]rue|TRUE|[Yy]es|YES|[Oo]n|ON";

  public static final String FALSE = "[Ff]alse|FALSE|[Nn]o|NO|[Oo]ff|OFF";

  /** Any boolean, as a regular expression for Java and JSON Schema. */
  public static final String FLAG = TRUE + "|" + FALSE;

  private final Problems problems;

  ScalarReader(Problems problems) {
    this.problems = problems;
  }

  /** A text that follows the rule. */
  Optional<Word> text(Node node, TextRule rule, Place place) {
    String hint = node instanceof SequenceNode ? ForeignSyntaxHints.ofList(rule) : "";
    Optional<Word> word = scalar(node, place, rule.noun() + ": " + rule.rule(), hint);
    if (word.isEmpty()) {
      return word;
    }
    String text = word.get().text();
    boolean isText = isText(node, rule);
    if (rule.resembles(text) && isSwitch(node, rule)) {
      return notASwitch(word.get(), node, rule, place);
    }
    if (!rule.accepts(text)) {
      ProblemCode code =
          rule.resembles(text) && isText ? ProblemCode.IMPOSSIBLE : ProblemCode.BAD_VALUE;
      invalid(code, word.get(), rule, place);
      return Optional.empty();
    }
    return isText
        ? word.map(read -> new Word(read.at(), rule.plain(text)))
        : unquoted(word.get(), node, place);
  }

  /**
   * A list written as one comma-separated string, like fstab(5) options; duplicates are dropped.
   */
  Optional<Value.Words> texts(Node node, TextRule rule, Place place) {
    Optional<Word> all = scalar(node, place, "a list, as in [a, b]; each " + rule.noun());
    if (all.isEmpty()) {
      return Optional.empty();
    }
    List<String> parts = Arrays.stream(all.get().text().split("\\s*,\\s*", -1)).distinct().toList();
    Optional<String> wrong = parts.stream().filter(part -> !rule.accepts(part)).findFirst();
    if (wrong.isPresent()) {
      invalid(ProblemCode.BAD_VALUE, new Word(all.get().at(), wrong.get()), rule, place);
      return Optional.empty();
    }
    if (isSwitch(node, rule)) {
      return notASwitch(all.get(), node, rule, place);
    }
    return isText(node, rule)
        ? Optional.of(
            new Value.Words(
                all.get().at(),
                parts.stream().map(part -> new Word(all.get().at(), part)).toList()))
        : unquoted(all.get(), node, place).map(word -> new Value.Words(word.at(), List.of(word)));
  }

  private void invalid(ProblemCode code, Word word, TextRule rule, Place place) {
    problems.add(
        problems
            .at(code, word.at())
            .saw(
                Problems.quote(word.text()) + " at " + place.path(),
                rule.noun() + ": " + rule.rule())
            .because(ForeignSyntaxHints.of(rule, word.text(), place))
            .correct(TypoSuggestions.meant(word.text(), rule, place.key())));
  }

  /** Rules under which "no" cannot be misread: a reference is checked against its declaration. */
  private static final Set<TextRule> LITERAL =
      EnumSet.of(
          TextRule.OPENING,
          TextRule.CONTENT,
          TextRule.CLUSTER_NAME,
          TextRule.NODE_NAME,
          TextRule.NETWORK_NAME,
          TextRule.LAYER_NAME);

  /** Whether an unquoted boolean is meant to turn the key on or off, as in {@code chap: no}. */
  private static boolean isSwitch(Node node, TextRule rule) {
    return node instanceof ScalarNode scalar
        && scalar.isPlain()
        && scalar.getValue().matches(FLAG)
        && !LITERAL.contains(rule);
  }

  private <T> Optional<T> notASwitch(Word word, Node node, TextRule rule, Place place) {
    boolean isCommand = rule == TextRule.READY || rule == TextRule.COMMAND;
    problems.add(
        problems
            .at(
                node.getTag().equals(Tag.BOOL) ? ProblemCode.UNQUOTED : ProblemCode.BOOLEAN_AS_TEXT,
                word.at())
            .saw(
                "the boolean " + word.text() + " at " + place.path(),
                rule.noun() + ": " + rule.rule())
            .correct(
                (word.text().matches(FALSE)
                        ? "leave '" + place.key() + "' out"
                        : "write " + rule.noun())
                    + (isCommand
                        ? ""
                        : "; if the name really is '" + word.text() + "', put it in quotes")));
    return Optional.empty();
  }

  private static final Set<TextRule> NUMBERS =
      EnumSet.of(
          TextRule.READY,
          TextRule.READY_TIMEOUT,
          TextRule.LONG_TIMEOUT,
          TextRule.OPENING,
          TextRule.PORT,
          TextRule.MODE,
          TextRule.NFS_VERSION,
          TextRule.FSID,
          TextRule.NUMERIC_OWNER,
          TextRule.CLOUD_FLAVOR,
          TextRule.SIZE_OR_ZERO);

  /** Whether the YAML type of the value is one that the rule accepts. */
  private static boolean isText(Node node, TextRule rule) {
    Tag tag = node.getTag();
    return tag.equals(Tag.STR)
        || (rule == TextRule.CONTENT && List.of(Tag.INT, Tag.FLOAT, Tag.BOOL).contains(tag))
        || (tag.equals(Tag.INT) && NUMBERS.contains(rule))
        || (tag.equals(Tag.BOOL) && rule == TextRule.OPENING);
  }

  /** One of the words. */
  Optional<Word> choice(Node node, Shape.Choice choice, Place place) {
    return oneOf(node, choice, place, ProblemCode.UNKNOWN_WORD);
  }

  /** The type of a layer. */
  Optional<Word> layerType(Node node, Shape.Choice choice, Place place) {
    return oneOf(node, choice, place, ProblemCode.UNKNOWN_TYPE);
  }

  private Optional<Word> oneOf(Node node, Shape.Choice choice, Place place, ProblemCode code) {
    List<String> words = choice.words();
    String wanted =
        words.size() == 1 ? "'" + words.getFirst() + "'" : "one of " + FormReader.join(words);
    Optional<Word> word = scalar(node, place, wanted);
    if (word.isEmpty() || choice.words().contains(word.get().text())) {
      return word;
    }
    String text = word.get().text();
    if (choice.later().contains(text)) {
      return bad(ProblemCode.NOT_YET, word.get(), place, wanted, "");
    }
    Problem problem = problem(code, word.get(), place, wanted);
    problems.add(
        ForeignWords.value(place.key(), text)
            .map(problem::correct)
            .orElseGet(() -> problem.guess(NearestName.question(text, words))));
    return Optional.empty();
  }

  /** A whole number in its range; templates often put it in quotes. */
  Optional<Word> count(Node node, Shape.Count count, Place place) {
    String wanted = "a whole number from " + count.from() + " to " + count.to();
    Optional<Word> word = scalar(node, place, wanted);
    if (word.isEmpty()) {
      return word;
    }
    String text = word.get().text();
    boolean fits =
        text.matches("\\d{1,9}")
            && Integer.parseInt(text) >= count.from()
            && Integer.parseInt(text) <= count.to();
    return fits ? word : bad(ProblemCode.BAD_VALUE, word.get(), place, wanted, "");
  }

  /** True or false. */
  Optional<Word> flag(Node node, Place place) {
    Optional<Word> word = scalar(node, place, "true or false");
    return word.isEmpty() || word.get().text().matches(FLAG)
        ? word.map(said -> new Word(said.at(), String.valueOf(said.text().matches(TRUE))))
        : bad(ProblemCode.BAD_VALUE, word.get(), place, "true or false", "");
  }

  /** The name of a layer or a device path. */
  Optional<Word> below(Node node, Place place) {
    Optional<Word> word = scalar(node, place, "a layer or a device path");
    return word.isPresent() && word.get().text().startsWith("/")
        ? text(node, TextRule.DEVICE, place)
        : word.flatMap(_ -> text(node, TextRule.LAYER_NAME, place));
  }

  /** Whether a key is a valid name; its YAML type does not matter. */
  boolean name(ScalarNode key, TextRule rule) {
    if (rule.accepts(key.getValue())) {
      return true;
    }
    problems.add(
        problems
            .at(ProblemCode.BAD_NAME, SourceSpan.of(key))
            .saw(Problems.quote(key.getValue()), rule.noun() + ": " + rule.rule()));
    return false;
  }

  /** The kind of a YAML node, in words. */
  static String kind(Node node) {
    if (node.getTag().equals(Tag.NULL)) {
      return "nothing";
    }
    return switch (node) {
      case ScalarNode scalar -> Problems.quote(scalar.getValue());
      case MappingNode mapping -> mapping.getValue().isEmpty() ? "an empty mapping" : "a mapping";
      case SequenceNode list when list.getValue().isEmpty() -> "an empty list";
      default -> "a list";
    };
  }

  /** The kind of a YAML node with its path, in words. */
  static String kind(Node node, Place place) {
    boolean isEmpty = node.getTag().equals(Tag.NULL);
    if (node instanceof ScalarNode && !isEmpty) {
      return kind(node) + " at " + place.path();
    }
    String path = place.isRoot() ? place.path() : "'" + place.path() + "'";
    return path + " is " + (isEmpty ? "empty" : kind(node));
  }

  private Optional<Word> scalar(Node node, Place place, String wanted) {
    return scalar(node, place, wanted, "");
  }

  private Optional<Word> scalar(Node node, Place place, String wanted, String hint) {
    if (node instanceof ScalarNode scalar && !node.getTag().equals(Tag.NULL)) {
      return Optional.of(new Word(SourceSpan.of(node), scalar.getValue()));
    }
    SourceSpan spot = node instanceof ScalarNode ? place.name() : SourceSpan.of(node);
    problems.add(
        problems.at(ProblemCode.WRONG_SHAPE, spot).saw(kind(node, place), wanted).because(hint));
    return Optional.empty();
  }

  private Optional<Word> unquoted(Word word, Node node, Place place) {
    String type = node.getTag().getValue().replaceFirst(".*[:!]", "");
    problems.add(
        problems
            .at(ProblemCode.UNQUOTED, word.at())
            .saw(word.text() + " at " + place.path() + ", which YAML reads as " + type, "a string")
            .correct("\"" + word.text() + "\""));
    return Optional.empty();
  }

  private Optional<Word> bad(
      ProblemCode code, Word word, Place place, String wanted, String correction) {
    problems.add(problem(code, word, place, wanted).correct(correction));
    return Optional.empty();
  }

  private Problem problem(ProblemCode code, Word word, Place place, String wanted) {
    return problems
        .at(code, word.at())
        .saw(Problems.quote(word.text()) + " at " + place.path(), wanted);
  }
}
