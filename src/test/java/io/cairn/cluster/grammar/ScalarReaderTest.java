package io.cairn.cluster.grammar;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.SourceSpan;
import io.cairn.cluster.yaml.Value;
import io.cairn.cluster.yaml.YamlDocument;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;

/** Walks all keys of the grammar with the values that people type by mistake. */
final class ScalarReaderTest {
  private static final FormReader.Place PLACE = new FormReader.Place("key", SourceSpan.START);
  private final ScalarReader reader = new ScalarReader(new Problems("cluster.yaml", ""));

  private static Node yaml(String value) {
    String text = "key: " + value;
    return ((MappingNode)
            new YamlDocument(text, new Problems("cluster.yaml", text)).root().orElseThrow())
        .getValue()
        .getFirst()
        .getValueNode();
  }

  private static Stream<Shape> leaves(Form form) {
    return form.keys().stream().flatMap(key -> leaves(key.shape()));
  }

  private static Stream<Shape> leaves(Shape shape) {
    return switch (shape) {
      case Shape.Named(_, var value) -> leaves(value);
      case Shape.ByNode(var each) -> leaves(each);
      case Shape.Fields(var form) -> leaves(form);
      case Shape.TextOrFields(_, var form) -> leaves(form);
      case Shape.OneOrMore(var form, _) -> leaves(form);
      case Shape.OfType(var types) -> types.stream().flatMap(type -> leaves(type.form()));
      case Shape.ListOf(var rule) -> Stream.of(new Shape.Text(rule));
      case Shape.Text _, Shape.Choice _, Shape.Count _, Shape.Flag _, Shape.Over _ ->
          Stream.of(shape);
    };
  }

  @ParameterizedTest
  @ValueSource(strings = {"yes", "no", "On", "OFF"})
  void onlyNamesAndContentsTakeABooleanAsText(String word) {
    assertThat(
            leaves(Grammar.FILE)
                .flatMap(
                    shape ->
                        shape instanceof Shape.Text(var rule) ? Stream.of(rule) : Stream.empty())
                .filter(
                    rule ->
                        reader.text(yaml(word), rule, PLACE).isPresent()
                            || reader.texts(yaml(word), rule, PLACE).isPresent()))
        .containsOnly(
            TextRule.OPENING,
            TextRule.CONTENT,
            TextRule.CLUSTER_NAME,
            TextRule.NODE_NAME,
            TextRule.NETWORK_NAME,
            TextRule.LAYER_NAME);
    assertThat(reader.text(yaml("'" + word + "'"), TextRule.CHAP_USER, PLACE)).isPresent();
  }

  @Test
  void everyNumberMayBeInQuotes() {
    assertThat(
            leaves(Grammar.FILE).filter(Shape.Count.class::isInstance).map(Shape.Count.class::cast))
        .isNotEmpty()
        .allMatch(count -> reader.count(yaml("'" + count.to() + "'"), count, PLACE).isPresent())
        .noneMatch(
            count -> reader.count(yaml("'" + (count.to() + 1L) + "'"), count, PLACE).isPresent());
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
      READY, http, http://
      READY, http:8080/health, http://:8080/health
      READY, 8080/health, http://:8080/health
      READY, 8443/health, https://:8443/health
      READY, localhost/health, http://localhost/health
      READY, tcp:5432, 5432
      READY, tcp/5432, 5432
      READY, 5432/TCP, 5432
      READY, mysql, mysql
      READY, redis:6379, redis:6379
      READY, ./check, ./check
      READY, tcp:70000, refused
      READY, tcp, refused
      READY, 10.1.0.30, refused
      READY, "yes", refused
      MODE, 0o640, 0640
      """)
  void readsAValueAsItIsMeant(TextRule rule, String typed, String read) {
    assertThat(reader.text(yaml(typed), rule, PLACE).map(Value.Word::text).orElse("refused"))
        .isEqualTo(read);
  }
}
