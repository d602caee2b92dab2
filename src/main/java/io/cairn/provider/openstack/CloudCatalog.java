package io.cairn.provider.openstack;

import io.cairn.provider.openstack.CloudFacts.Kind;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** The lookup of declared flavors and volume types in the cloud's lists. */
final class CloudCatalog {
  private CloudCatalog() {}

  /** Throws {@link CloudFailure} if a step names an unknown volume type or an ambiguous flavor. */
  static void require(List<CloudStep> steps, Client client) {
    List<String> types = options(steps, Kind.VOLUME, "--type");
    if (!types.isEmpty()) {
      JsonNode known = client.ask(List.of("volume", "type", "list"));
      types.forEach(type -> requireVolumeType(type, known));
    }
    List<String> numbers =
        options(steps, Kind.SERVER, "--flavor").stream()
            .filter(one -> one.matches("\\d+"))
            .toList();
    if (!numbers.isEmpty()) {
      JsonNode known = client.ask(List.of("flavor", "list"));
      numbers.forEach(flavor -> requireUnambiguous(flavor, known));
    }
  }

  private static List<String> options(List<CloudStep> steps, Kind kind, String option) {
    return steps.stream()
        .filter(step -> step.makes(kind) && step.command().contains(option))
        .map(step -> step.option(option))
        .distinct()
        .toList();
  }

  static void requireVolumeType(String type, JsonNode known) {
    if (matches(type, known).isEmpty()) {
      throw new CloudFailure(
          "the cloud has no volume type %s. Its types are: %s. Nothing was changed."
              .formatted(type, String.join(", ", known.findValuesAsString("Name"))));
    }
  }

  /** A number can be the ID of one flavor and the name of another. */
  static void requireUnambiguous(String flavor, JsonNode known) {
    List<String> found =
        matches(flavor, known).stream()
            .map(row -> CloudFacts.text(row, "Name") + " with the ID " + CloudFacts.text(row, "ID"))
            .toList();
    if (found.size() > 1) {
      throw new CloudFailure(
          "the flavor %s is ambiguous: %s. Write the other name or ID of the one that you mean. Nothing was changed."
              .formatted(flavor, String.join(", or ", found)));
    }
  }

  static List<JsonNode> matches(String nameOrId, JsonNode rows) {
    return CloudFacts.each(rows).stream()
        .filter(
            row ->
                CloudFacts.text(row, "Name").equals(nameOrId)
                    || CloudFacts.text(row, "ID").equals(nameOrId))
        .toList();
  }
}
