package io.cairn.cluster.reference;

import static io.cairn.shell.Jackson.JSON;

import io.cairn.cluster.grammar.Form;
import io.cairn.cluster.grammar.Grammar;
import io.cairn.cluster.grammar.Key;
import io.cairn.cluster.grammar.LayerGrammar;
import io.cairn.cluster.grammar.LayerType;
import io.cairn.cluster.grammar.ScalarReader;
import io.cairn.cluster.grammar.Shape;
import io.cairn.cluster.grammar.TextRule;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;

/**
 * The JSON Schema (draft 2020-12) of the cluster file, for editors. It validates each key and value
 * on its own; a schema cannot express the checks across values ({@code ProblemCode.Level#MEANING}).
 */
public final class SchemaWriter {
  private SchemaWriter() {}

  /** The text of {@code schema/cluster.json}. */
  public static String json() {
    DefaultIndenter indenter = new DefaultIndenter("  ", "\n");
    DefaultPrettyPrinter printer =
        new DefaultPrettyPrinter().withObjectIndenter(indenter).withArrayIndenter(indenter);
    return JSON.writer().with(printer).writeValueAsString(schema()) + "\n";
  }

  private static Map<String, Object> schema() {
    SequencedMap<String, Object> schema = new LinkedHashMap<>();
    schema.put("$schema", "https://json-schema.org/draft/2020-12/schema");
    schema.put("$id", "urn:cairn:cluster");
    schema.put("title", "Cairn cluster file");
    schema.putAll(form(Grammar.FILE));
    SequencedMap<String, Object> definitions = new LinkedHashMap<>();
    definitions.put("layer", layer());
    for (LayerType type : LayerGrammar.TYPES) {
      definitions.put(type.word(), layerType(type));
    }
    schema.put("$defs", definitions);
    return schema;
  }

  private static SequencedMap<String, Object> form(Form form) {
    SequencedMap<String, Object> properties = new LinkedHashMap<>();
    form.keys().forEach(key -> properties.put(key.name(), property(key)));
    SequencedMap<String, Object> schema = new LinkedHashMap<>();
    schema.put("type", "object");
    schema.put(
        "required",
        form.required().stream().filter(name -> !form.instead().containsKey(name)).toList());
    form.instead()
        .forEach(
            (name, others) ->
                schema.put(
                    "anyOf",
                    Stream.concat(Stream.of(name), others.stream())
                        .map(one -> Map.of("required", List.of(one)))
                        .toList()));
    schema.put("properties", properties);
    schema.put("additionalProperties", false);
    return schema;
  }

  private static Map<String, Object> property(Key key) {
    SequencedMap<String, Object> property = new LinkedHashMap<>();
    String otherwise = key.otherwise().isEmpty() ? "" : " Default: " + key.otherwise() + ".";
    property.put("description", key.doc() + otherwise);
    property.putAll(
        key.mayBeEmpty()
            ? Map.of("anyOf", List.of(shape(key.shape()), Map.of("enum", nothing())))
            : shape(key.shape()));
    return property;
  }

  /** The JSON forms of an empty value. */
  private static List<@Nullable Object> nothing() {
    return Arrays.asList(null, Map.of(), List.of());
  }

  private static Map<String, Object> shape(Shape shape) {
    return switch (shape) {
      case Shape.Text(var rule) -> text(rule);
      case Shape.Choice(var words, var _) -> Map.of("enum", words);
      case Shape.Count(var from, var to) ->
          ordered(
              "type",
              List.of("integer", "string"),
              "minimum",
              from,
              "maximum",
              to,
              "pattern",
              "^[0-9]{1,9}$");
      case Shape.Flag _ ->
          Map.of(
              "anyOf",
              List.of(
                  Map.of("type", "boolean"),
                  ordered("type", "string", "pattern", "^(?:" + ScalarReader.FLAG + ")$")));
      case Shape.ListOf(var rule) -> listOf(rule);
      case Shape.Named(var name, var value) -> named(name, shape(value));
      case Shape.Fields(var form) -> form(form);
      case Shape.TextOrFields(var text, var form) ->
          Map.of("anyOf", List.of(shape(text), form(form)));
      case Shape.OneOrMore(var form, var words) -> {
        Map<String, Object> one =
            words.isEmpty()
                ? form(form)
                : Map.of("anyOf", List.of(form(form), Map.of("enum", words)));
        yield Map.of("anyOf", List.of(one, ordered("type", "array", "minItems", 1, "items", one)));
      }
      case Shape.OfType _ -> Map.of("$ref", "#/$defs/layer");
      case Shape.Over(var many) ->
          Map.of("anyOf", List.of(below(many), named(TextRule.NODE_NAME, below(many))));
      case Shape.ByNode(var each) ->
          Map.of("anyOf", List.of(shape(each), named(TextRule.NODE_NAME, shape(each))));
    };
  }

  private static Map<String, Object> listOf(TextRule rule) {
    Map<String, Object> list = list(text(rule));
    Map<String, Object> text = ordered("type", "string", "pattern", rule.listRegex());
    return Map.of(
        "anyOf",
        rule == TextRule.OPENING
            ? List.of(list, text, Map.of("enum", List.of(true, false, List.of())))
            : List.of(list, text));
  }

  private static Map<String, Object> below(Shape.Many many) {
    Map<String, Object> one =
        Map.of("anyOf", List.of(text(TextRule.LAYER_NAME), text(TextRule.DEVICE)));
    return switch (many) {
      case ONE -> one;
      case SEVERAL -> Map.of("anyOf", List.of(one, list(one)));
    };
  }

  private static Map<String, Object> list(Map<String, Object> item) {
    return ordered("type", "array", "minItems", 1, "uniqueItems", true, "items", item);
  }

  private static Map<String, Object> named(TextRule name, Map<String, Object> value) {
    return ordered(
        "type",
        "object",
        "minProperties",
        1,
        "propertyNames",
        Map.of("pattern", name.regex()),
        "additionalProperties",
        value);
  }

  private static Map<String, Object> text(TextRule rule) {
    Map<String, Object> text =
        ordered("type", "string", "maxLength", rule.longest(), "pattern", rule.regex());
    Map<String, Object> port = ordered("type", "integer", "minimum", 1, "maximum", 65_535);
    return switch (rule) {
      case READY, READY_TIMEOUT, LONG_TIMEOUT, OPENING, PORT ->
          Map.of("anyOf", List.of(port, text));
      case MODE ->
          Map.of("anyOf", List.of(ordered("type", "integer", "minimum", 0, "maximum", 777), text));
      case CLOUD_FLAVOR, NUMERIC_OWNER, FSID ->
          Map.of("anyOf", List.of(ordered("type", "integer", "minimum", 0), text));
      case CONTENT ->
          Map.of("anyOf", List.of(text, Map.of("type", "number"), Map.of("type", "boolean")));
      case NFS_VERSION -> Map.of("anyOf", List.of(Map.of("enum", List.of(3, 4)), text));
      case SIZE_OR_ZERO -> Map.of("anyOf", List.of(Map.of("const", 0), text));
      default -> text;
    };
  }

  /** A layer by its type, so that an editor completes and checks the keys of that type only. */
  private static Map<String, Object> layer() {
    List<String> words =
        LayerGrammar.TYPES.stream().flatMap(type -> type.spellings().stream()).toList();
    List<Map<String, Object>> branches =
        LayerGrammar.TYPES.stream().map(SchemaWriter::branch).toList();
    return ordered(
        "type",
        "object",
        "required",
        List.of("type"),
        "properties",
        Map.of("type", ordered("description", "The type of the layer.", "enum", words)),
        "allOf",
        branches);
  }

  private static Map<String, Object> branch(LayerType type) {
    Map<String, Object> isThat =
        Map.of("properties", Map.of("type", Map.of("enum", type.spellings())));
    return ordered("if", isThat, "then", Map.of("$ref", "#/$defs/" + type.word()));
  }

  private static Map<String, Object> layerType(LayerType type) {
    return ordered("title", type.page().title(), form(type.form()));
  }

  private static SequencedMap<String, Object> ordered(
      String key, String value, Map<String, Object> rest) {
    SequencedMap<String, Object> map = new LinkedHashMap<>();
    map.put(key, value);
    map.putAll(rest);
    return map;
  }

  private static SequencedMap<String, Object> ordered(Object... keysAndValues) {
    SequencedMap<String, Object> map = new LinkedHashMap<>();
    for (int i = 0; i < keysAndValues.length; i += 2) {
      map.put((String) keysAndValues[i], keysAndValues[i + 1]);
    }
    return map;
  }
}
