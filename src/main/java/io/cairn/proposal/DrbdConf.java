package io.cairn.proposal;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The resources of a drbd.conf(5), as far as needed to locate their replicas.
 *
 * @param resources by name
 */
record DrbdConf(Map<String, Resource> resources) {
  /** Sections nest three deep at most. */
  private static final int DEEPEST = 8;

  private static final Pattern TOKEN = Pattern.compile("\"([^\"]*)\"|([{};])|([^\\s{};\"]+)");

  /** One resource, with a replica on each node. */
  record Resource(String device, Map<String, Replica> replicas) {
    /** The backing disk on that node; empty if it has none. */
    String disk(String node) {
      return Optional.ofNullable(replicas.get(node)).map(Replica::disk).orElse("");
    }
  }

  /** A replica's backing disk and address. */
  record Replica(String disk, String address) {}

  /** A section, as in {@code on db1 { disk /dev/sda3; }}. */
  private record Section(List<String> head, List<List<String>> lines, List<Section> inner) {
    Section(List<String> head) {
      this(head, new ArrayList<>(), new ArrayList<>());
    }

    Optional<String> value(String key) {
      return lines.stream()
          .filter(line -> line.size() > 1 && line.getFirst().equals(key))
          .map(List::getLast)
          .findFirst();
    }

    /** Parses {@code device /dev/drbd0 minor 0}, where the path or the minor may be omitted. */
    Optional<String> device() {
      return lines.stream()
          .filter(line -> line.size() > 1 && line.getFirst().equals("device"))
          .map(line -> line.get(1).equals("minor") ? "/dev/drbd" + line.getLast() : line.get(1))
          .findFirst();
    }
  }

  static DrbdConf parse(String text) {
    Matcher token = TOKEN.matcher(text.replaceAll("(?m)#.*$", ""));
    Section all = new Section(List.of());
    fill(all, token, 0);
    Map<String, Resource> resources = new LinkedHashMap<>();
    for (Section section : all.inner()) {
      if (section.head().size() == 2 && section.head().getFirst().equals("resource")) {
        resources.put(section.head().getLast(), resource(section));
      }
    }
    return new DrbdConf(resources);
  }

  private static void fill(Section section, Matcher token, int depth) {
    List<String> words = new ArrayList<>();
    while (depth < DEEPEST && token.find()) {
      String sign = token.group(2);
      if (sign == null) {
        words.add(token.group(1) != null ? token.group(1) : token.group(3));
      } else if (sign.equals("}")) {
        return;
      } else {
        if (sign.equals("{")) {
          Section inner = new Section(List.copyOf(words));
          fill(inner, token, depth + 1);
          section.inner().add(inner);
        } else {
          section.lines().add(List.copyOf(words));
        }
        words.clear();
      }
    }
  }

  private static Resource resource(Section section) {
    Map<String, Replica> replicas = new LinkedHashMap<>();
    Optional<String> device = section.device();
    for (Section on : section.inner()) {
      if (on.head().size() > 1 && on.head().getFirst().equals("on")) {
        device = device.or(on::device);
        Replica replica =
            new Replica(
                on.value("disk").or(() -> section.value("disk")).orElse(""),
                on.value("address")
                    .orElse("")
                    .replaceFirst(":\\d+$", "")
                    .replaceAll("[\\[\\]]", ""));
        on.head().stream().skip(1).forEach(node -> replicas.put(node, replica));
      }
    }
    return new Resource(device.orElse(""), replicas);
  }

  /** The resource that provides that device, under any of its names. */
  Optional<String> owner(String device) {
    return resources.entrySet().stream()
        .filter(
            entry ->
                entry.getValue().device().equals(device)
                    || device.equals("/dev/drbd/by-res/" + entry.getKey())
                    || device.equals("/dev/drbd/by-res/" + entry.getKey() + "/0"))
        .map(Map.Entry::getKey)
        .findFirst();
  }
}
