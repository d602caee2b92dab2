package io.cairn.cluster.compose;

import io.cairn.cluster.compose.Element.Mapping;
import io.cairn.cluster.compose.Element.Scalar;
import io.cairn.cluster.compose.Element.Sequence;
import io.cairn.cluster.yaml.AliasExpansion;
import io.cairn.cluster.yaml.FileText;
import io.cairn.cluster.yaml.Whitespace;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/** The YAML parser for Compose files. Values are interpolated, and keys are not. */
final class ComposeYaml {
  private static final int DEEPEST = 50;

  private final Iterator<Event> events;
  private final Variables variables;
  private final Map<Anchor, Element> anchors = new HashMap<>();
  private final AliasExpansion expansion = new AliasExpansion();

  private ComposeYaml(String text, Variables variables) {
    LoadSettings settings = LoadSettings.builder().setCodePointLimit(FileText.LARGEST).build();
    this.events = new Parse(settings).parseString(text).iterator();
    this.variables = variables;
  }

  /** The scanner's own messages are left out, since they quote the text. */
  static Element parse(String text, Variables variables) {
    try {
      return new ComposeYaml(text, variables).document();
    } catch (MarkedYamlEngineException e) {
      // the scanner refuses tabs between words, which Compose accepts
      String spaced = Whitespace.plain(text);
      if (!spaced.equals(text)) {
        return parse(spaced, variables);
      }
      throw ReadFailure.invalid(
          e.getProblemMark().map(mark -> mark.getLine() + 1).orElse(1), "invalid YAML");
    } catch (YamlEngineException | IllegalArgumentException _) {
      throw ReadFailure.invalid("a character that YAML does not allow");
    }
  }

  private Element document() {
    Element root = new Element.Absent(1);
    while (events.hasNext()) {
      if (next() instanceof NodeEvent start) {
        Element document = element(start, 0);
        if (root.isPresent() && document.isPresent()) {
          throw new ReadFailure(Unsupported.merging(document.line(), "a second YAML document"));
        }
        root = root.isPresent() ? root : document;
      }
    }
    return root;
  }

  private Event next() {
    Event event = events.next();
    if (!expansion.admits(event)) {
      throw ReadFailure.invalid(line(event), "aliases that stand for too many values");
    }
    return event;
  }

  private Element element(Event event, int depth) {
    int line = line(event);
    if (depth > DEEPEST) {
      throw ReadFailure.invalid(line, "more than " + DEEPEST + " levels");
    }
    if (event instanceof AliasEvent alias) {
      return Optional.ofNullable(anchors.get(alias.getAlias()))
          .orElseThrow(() -> ReadFailure.invalid(line, "an alias without an anchor before it"));
    }
    Optional<String> tag =
        event instanceof ScalarEvent scalar
            ? scalar.getTag()
            : ((CollectionStartEvent) event).getTag();
    if (tag.filter(Set.of("!reset", "!override")::contains).isPresent()) {
      throw new ReadFailure(Unsupported.merging(line, "the tag " + tag.orElseThrow()));
    }
    Element element =
        switch (event) {
          case ScalarEvent scalar -> scalar(scalar);
          case MappingStartEvent _ -> mapping(line, depth + 1);
          default -> sequence(line, depth + 1);
        };
    ((NodeEvent) event).getAnchor().ifPresent(anchor -> anchors.put(anchor, element));
    return element;
  }

  private Element scalar(ScalarEvent event) {
    String text = event.getValue();
    return event.isPlain() && text.matches("|~|null|Null|NULL")
        ? new Element.Absent(line(event))
        : new Scalar(line(event), text, variables.interpolate(text, "line " + line(event)));
  }

  private Element sequence(int line, int depth) {
    List<Element> all = new ArrayList<>();
    for (Event item = next(); !(item instanceof CollectionEndEvent); item = next()) {
      all.add(element(item, depth));
    }
    return new Sequence(line, all);
  }

  /** A mapping's own keys win over merged ones, and earlier over later (yaml.org/type/merge). */
  private Element mapping(int line, int depth) {
    Map<String, Element> byKey = new LinkedHashMap<>();
    for (Event key = next(); !(key instanceof CollectionEndEvent); key = next()) {
      String name =
          key instanceof ScalarEvent plain && plain.getAnchor().isEmpty()
              ? plain.getValue()
              : element(key, depth).scalar().written();
      if (byKey.put(name, element(next(), depth)) != null) {
        throw ReadFailure.invalid(line(key), "a key that its mapping already has");
      }
    }
    Element merged = byKey.remove("<<");
    if (merged != null) {
      merged.items().forEach(other -> other.entries().forEach(byKey::putIfAbsent));
    }
    return new Mapping(line, byKey);
  }

  private static int line(Event event) {
    return event.getStartMark().map(mark -> mark.getLine() + 1).orElse(1);
  }
}
