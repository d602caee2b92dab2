package io.cairn.provider.lab;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The packages that a new lab VM gets before the first apply.
 *
 * @param engines installed with all their dependencies
 * @param services only the libraries and clients that these depend on are installed
 */
public record NodePackages(List<String> engines, List<String> services) {
  public static final NodePackages NONE = new NodePackages(List.of(), List.of());

  public NodePackages {
    engines = engines.stream().distinct().sorted().toList();
    services = services.stream().distinct().sorted().toList();
  }

  NodePackages without(Set<String> installed) {
    return new NodePackages(
        engines.stream().filter(name -> !installed.contains(name)).toList(),
        services.stream().filter(name -> !installed.contains(name)).toList());
  }

  String text() {
    return Stream.concat(
            engines.stream(), services.stream().map(name -> "the libraries of " + name))
        .collect(Collectors.joining(", "));
  }
}
