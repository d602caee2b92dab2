package io.cairn.provider.openstack;

import static java.util.Objects.requireNonNull;

import io.cairn.provider.openstack.CloudFacts.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The quota of a project, and its usage.
 *
 * @param limits by their names in {@code openstack quota show}; negative means unlimited
 * @param used the known usage, by the same names
 */
record ProjectQuota(Map<String, Long> limits, Map<String, Long> used) {
  /**
   * The names of the usage counters in {@code openstack limits show --absolute}, in lower case and
   * without underscores: client version 6 prints totalRAMUsed, version 7 total_ram_used.
   */
  private static final Map<String, String> COUNTED =
      Map.of(
          "instances", "totalinstancesused",
          "cores", "totalcoresused",
          "ram", "totalramused",
          "server-groups", "totalservergroupsused",
          "volumes", "totalvolumesused",
          "gigabytes", "totalgigabytesused");

  ProjectQuota {
    limits = Map.copyOf(limits);
    used = Map.copyOf(used);
  }

  /** Queries the quota. The client reports no usage for Neutron, so its resources are listed. */
  static ProjectQuota ask(Client client, QuotaDemand needs) {
    String project = client.project();
    Map<String, List<String>> questions = new LinkedHashMap<>();
    questions.put("limits", List.of("quota", "show"));
    questions.put("used", List.of("limits", "show", "--absolute"));
    for (Kind kind : Kind.values()) {
      kind.limit()
          .filter(limit -> needs.all().containsKey(limit) && !COUNTED.containsKey(limit))
          .ifPresent(
              limit ->
                  questions.put(
                      limit,
                      Stream.concat(kind.words().stream(), Stream.of("list", "--project", project))
                          .toList()));
    }
    Map<String, JsonNode> said = client.askAll(questions);
    JsonNode limits = requireNonNull(said.remove("limits"));
    return of(limits, requireNonNull(said.remove("used")), said);
  }

  /**
   * Parses the client's output.
   *
   * @param listed the listings of the resources that have no usage counter
   */
  static ProjectQuota of(JsonNode limits, JsonNode used, Map<String, JsonNode> listed) {
    Map<String, Long> all = new LinkedHashMap<>();
    listed.forEach((limit, rows) -> all.put(limit, (long) rows.size()));
    Map<String, Long> counts = numbers(used);
    COUNTED.forEach(
        (limit, name) ->
            Optional.ofNullable(counts.get(name)).ifPresent(count -> all.put(limit, count)));
    return new ProjectQuota(numbers(limits), all);
  }

  /** Parses an object (client version 6), or rows of a name and a number (version 7). */
  private static Map<String, Long> numbers(JsonNode said) {
    Map<String, Long> numbers = new LinkedHashMap<>();
    if (said.isArray()) {
      for (JsonNode row : said) {
        List<JsonNode> columns = new ArrayList<>();
        row.forEach(columns::add);
        if (columns.size() > 1 && columns.get(1).isNumber()) {
          numbers.put(plain(columns.getFirst().asString("")), columns.get(1).asLong(0));
        }
      }
    } else {
      said.properties().stream()
          .filter(each -> each.getValue().isNumber())
          .forEach(each -> numbers.put(plain(each.getKey()), each.getValue().asLong(0)));
    }
    return numbers;
  }

  private static String plain(String name) {
    return name.replace("_", "").toLowerCase(Locale.ROOT);
  }

  /** The limits that are too low, one per line. */
  List<String> lacking(SequencedMap<String, Long> needs) {
    List<String> lacking = new ArrayList<>();
    needs.forEach(
        (name, needed) -> {
          long limit = limits.getOrDefault(name, -1L);
          long has = used.getOrDefault(name, 0L);
          if (limit >= 0 && has + needed > limit) {
            lacking.add("%s: %d needed, %d of %d used".formatted(name, needed, has, limit));
          }
        });
    return lacking;
  }
}
