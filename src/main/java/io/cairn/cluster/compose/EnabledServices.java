package io.cairn.cluster.compose;

import io.cairn.cluster.compose.Element.Mapping;
import io.cairn.cluster.compose.Element.Sequence;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The services that Compose starts, after {@code extends} and {@code profiles}. */
final class EnabledServices {
  private static final int LONGEST_CHAIN = 30;

  private EnabledServices() {}

  static Map<String, Element> of(Element services, Variables variables) {
    List<String> active =
        Stream.of(variables.get("COMPOSE_PROFILES").orElse("").split(",", -1))
            .map(String::strip)
            .toList();
    Map<String, Element> enabled = new LinkedHashMap<>();
    services
        .entries()
        .forEach(
            (name, declared) -> {
              Element service = extended(declared, services, 0);
              List<Element> profiles = service.get("profiles").items();
              if (profiles.isEmpty()
                  || active.contains("*")
                  || profiles.stream()
                      .anyMatch(profile -> active.contains(profile.scalar().text()))) {
                enabled.put(name, service);
              }
            });
    if (enabled.isEmpty()) {
      throw ReadFailure.invalid(
          services.entries().isEmpty()
              ? "no 'services'"
              : "each service has 'profiles', and COMPOSE_PROFILES in .env enables none");
    }
    return enabled;
  }

  private static Element extended(Element service, Element services, int depth) {
    Element parent = service.get("extends").longForm("service");
    if (!parent.isPresent()) {
      return service;
    }
    if (parent.word("file").isPresent()) {
      throw new ReadFailure(Unsupported.merging(parent.line(), "'extends' with 'file'"));
    }
    Element base = services.get(parent.textOf("service"));
    if (!base.isPresent() || depth > LONGEST_CHAIN) {
      throw ReadFailure.invalid(
          parent.line(), base.isPresent() ? "circular 'extends'" : "'extends' names no service");
    }
    return merged(extended(base, services, depth + 1), service);
  }

  /** The rules of compose-go's override/merge.go, for the keys that Cairn reads. */
  private static Element merged(Element base, Element own) {
    Map<String, Element> all = new LinkedHashMap<>(base.entries());
    own.entries()
        .forEach((key, value) -> all.merge(key, value, (old, _) -> merged(key, old, value)));
    return new Mapping(own.line(), all);
  }

  private static Element merged(String key, Element base, Element own) {
    return switch (key) {
      case "build" -> merged(base.longForm("context"), own.longForm("context"));
      case "ports",
          "volumes",
          "env_file",
          "configs",
          "secrets",
          "networks",
          "profiles",
          "additional_contexts" ->
          new Sequence(
              own.line(), Stream.concat(base.items().stream(), own.items().stream()).toList());
      default -> own.isPresent() ? own : base;
    };
  }
}
