package io.cairn.provider.openstack;

import io.cairn.provider.openstack.CloudFacts.Kind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/**
 * The quota that some steps would use.
 *
 * @param all by the names that {@code openstack quota show} has for the limits; ram in MiB
 */
record QuotaDemand(SequencedMap<String, Long> all) {
  /**
   * Computes the demand of the steps.
   *
   * @param larger the growth of existing volumes in GiB
   * @param flavors the cloud's description of each flavor
   */
  static QuotaDemand of(List<CloudStep> steps, long larger, Function<String, JsonNode> flavors) {
    SequencedMap<String, Long> all = new LinkedHashMap<>();
    for (CloudStep step : steps) {
      for (Kind kind : Kind.values()) {
        if (step.makes(kind)) {
          kind.limit().ifPresent(limit -> all.merge(limit, 1L, Long::sum));
        }
      }
      if (step.makes(Kind.VOLUME)) {
        all.merge("gigabytes", Long.parseLong(step.option("--size")), Long::sum);
      }
      if (step.makes(Kind.SERVER)) {
        JsonNode flavor = flavors.apply(step.option("--flavor"));
        all.merge("cores", flavor.path("vcpus").asLong(0), Long::sum);
        all.merge("ram", flavor.path("ram").asLong(0), Long::sum);
      }
    }
    if (larger > 0) {
      all.merge("gigabytes", larger, Long::sum);
    }
    return new QuotaDemand(all);
  }
}
