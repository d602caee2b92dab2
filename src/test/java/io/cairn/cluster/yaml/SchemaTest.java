package io.cairn.cluster.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.cairn.Golden;
import io.cairn.cluster.CasesTest;
import io.cairn.cluster.ExamplesTest;
import io.cairn.cluster.reference.SchemaWriter;
import io.cairn.diagnostic.ProblemCode.Level;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.DecimalNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

public class SchemaTest {
  private static final Schema SCHEMA =
      SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
          .getSchema(SchemaWriter.json());

  static List<Path> examples() throws IOException {
    return ExamplesTest.examples();
  }

  /** The cases that are YAML; an editor does not ask the schema about anything else. */
  static List<Path> cases() throws IOException {
    return CasesTest.cases().stream().filter(SchemaTest::isYaml).toList();
  }

  @Test
  void publishedSchemaFollowsFromTheDefinitions() {
    Golden.check(Path.of("schema/cluster.json"), SchemaWriter.json());
  }

  @ParameterizedTest
  @MethodSource("examples")
  void acceptsEveryExample(Path example) throws IOException {
    assertThat(complaints(Files.readString(example))).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("cases")
  void rejectsExactlyTheCasesWithAnErrorOfForm(Path folder) throws IOException {
    boolean hasErrorOfForm =
        CasesTest.problems(CasesTest.parse(folder)).stream()
            .anyMatch(problem -> problem.code().level() == Level.FORM);
    List<com.networknt.schema.Error> complaints = complaints(CasesTest.text(folder).text());
    assertThat(!complaints.isEmpty()).as("%s", complaints).isEqualTo(hasErrorOfForm);
  }

  private static boolean isYaml(Path folder) {
    try {
      return CasesTest.problems(CasesTest.parse(folder)).stream()
          .noneMatch(problem -> problem.code().level() == Level.YAML);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static List<com.networknt.schema.Error> complaints(String yaml) {
    return SCHEMA.validate(json(yaml));
  }

  private static JsonNode json(String yaml) {
    Node root = new YamlDocument(yaml, new Problems("cluster.yaml", yaml)).root().orElseThrow();
    return json(root);
  }

  /** As an editor sees it: YAML's core schema, every key a text. */
  private static JsonNode json(Node node) {
    return switch (node) {
      case MappingNode mapping -> {
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        for (NodeTuple entry : mapping.getValue()) {
          if (entry.getKeyNode() instanceof ScalarNode key) {
            object.set(key.getValue(), json(entry.getValueNode()));
          }
        }
        yield object;
      }
      case SequenceNode sequence -> {
        ArrayNode array = JsonNodeFactory.instance.arrayNode();
        sequence.getValue().forEach(item -> array.add(json(item)));
        yield array;
      }
      case ScalarNode scalar -> json(scalar);
      default -> throw new IllegalArgumentException("no value: " + node);
    };
  }

  private static JsonNode json(ScalarNode scalar) {
    Tag tag = scalar.getTag();
    if (tag.equals(Tag.NULL)) {
      return NullNode.getInstance();
    }
    if (tag.equals(Tag.BOOL)) {
      return BooleanNode.valueOf(scalar.getValue().equalsIgnoreCase("true"));
    }
    boolean number = tag.equals(Tag.INT) || tag.equals(Tag.FLOAT);
    return number
        ? DecimalNode.valueOf(new BigDecimal(scalar.getValue()))
        : StringNode.valueOf(scalar.getValue());
  }
}
