package io.cairn.engine.service;

import io.cairn.contract.Context;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.systemd.Units;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Service;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Shell;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The differences between the nodes of a service, in its packages and in its configuration below
 * /etc. They are warnings that leave the service healthy: a rolling upgrade passes through them,
 * and must not keep the service from moving.
 */
record Drift(Service layer, Context context) {
  private static final int NAMED = 8;

  /** A line of sha256sum(1), or a symbolic link: its value and its path. */
  private static final Pattern LINE = Pattern.compile("(?:([0-9a-f]{64})  |link (.*)\t)(/etc/.*)");

  /** Beginnings of names that say nothing about the service. */
  private static final Set<String> GENERIC = Set.of("default", "systemd", "python3", "cairn");

  /** The backups of dpkg, ucf and editors, keys that identify a node, and admin states. */
  private static final Pattern IGNORED =
      Pattern.compile(
          ".*(?:\\.(?:dpkg-\\w+|ucf-\\w+|bak|orig|sw[a-p])|~)|/etc/ssh/ssh_host_.*|.*/cairn-state-[^/]*");

  /** The names of its unit and packages, and their first words: mariadb for mariadb-server. */
  private static SortedSet<String> names(Service layer) {
    return Stream.concat(
            Stream.of(layer.unit().replaceFirst("(?:@.*)?\\.service$", "")),
            layer.packages().stream())
        .flatMap(name -> Stream.of(name, name.replaceFirst("-.*", "")))
        .filter(name -> !GENERIC.contains(name))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** The files and directories that may hold the service's configuration. */
  static List<String> places(Service layer) {
    SortedSet<String> places = new TreeSet<>();
    for (String name : names(layer)) {
      String directory =
          switch (name) {
            case "mariadb" -> "mysql";
            case "slapd" -> "ldap";
            default -> name.matches("php[\\d.]*-fpm") ? "php" : name;
          };
      places.addAll(List.of("/etc/" + directory, "/etc/" + name + ".conf", "/etc/default/" + name));
    }
    places.add(Units.path(layer.unit()) + ".d");
    return List.copyOf(places);
  }

  /** Shell that prints a digest of each configuration file. No text leaves the node. */
  static String probe(Service layer) {
    return """
        find %s -xdev \\( -type f -size -2048 -exec sha256sum -- {} + \\) -o -type l -printf 'link %%l\\t%%p\\n' 2> /dev/null || true
        """
        .formatted(Shell.join(places(layer)));
  }

  /** The differences of that node from the reference: the first active node. */
  List<Finding> findings(NodeName node) {
    List<NodeName> installed =
        Stream.concat(context.activeOn(layer).stream(), context.cluster().nodesOf(layer).stream())
            .filter(this::isInstalledOn)
            .toList();
    if (!installed.contains(node) || installed.getFirst().equals(node)) {
      return List.of();
    }
    NodeName reference = installed.getFirst();
    return Stream.concat(packages(node, reference).stream(), files(node, reference).stream())
        .toList();
  }

  private boolean isInstalledOn(NodeName node) {
    return context
        .facts(node)
        .filter(facts -> facts.reply(ServiceProbes.service(layer)).isPresent())
        .filter(facts -> ServiceFacts.of(layer, facts).missing().isEmpty())
        .isPresent();
  }

  private Optional<Finding> packages(NodeName node, NodeName reference) {
    Map<String, String> here = versions(node);
    Map<String, String> there = versions(reference);
    List<String> differences =
        differing(here, there).stream()
            .map(
                name ->
                    "%s is %s here and %s on %s"
                        .formatted(
                            name,
                            here.getOrDefault(name, "missing"),
                            there.getOrDefault(name, "missing"),
                            reference))
            .toList();
    return differences.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Finding.warning(Code.SERVICE_PACKAGES_DIFFER)
                .at(Location.on(node, layer.name()))
                .saw(listed(differences), "the same versions on all nodes")
                .because(
                    "After a failover, another version would serve the clients, and may not read the data.",
                    "Run 'cairn upgrade'. Add a package that only some nodes have to the service's 'packages', or remove it."));
  }

  /** Includes the packages behind a metapackage, and extensions: postgresql-17-postgis-3. */
  Map<String, String> versions(NodeName node) {
    Set<String> names = names(layer);
    Map<String, String> versions =
        new HashMap<>(context.facts(node).orElseThrow().system().packages());
    versions
        .keySet()
        .removeIf(name -> !names.contains(name) && !names.contains(name.replaceFirst("-.*", "")));
    return versions;
  }

  private Optional<Finding> files(NodeName node, NodeName reference) {
    Map<String, String> here = digests(node);
    Map<String, String> there = digests(reference);
    List<String> differences =
        differing(here, there).stream()
            .map(
                path ->
                    here.containsKey(path) && there.containsKey(path)
                        ? path + " differs from that on " + reference
                        : path + " is missing on " + (here.containsKey(path) ? reference : node))
            .toList();
    return differences.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Finding.warning(Code.SERVICE_CONFIGURATION_DIFFERS)
                .at(Location.on(node, layer.name()))
                .saw(listed(differences), "the same configuration on all nodes")
                .because(
                    "After a failover, the service would behave differently, or would not start.",
                    "Declare the file in the service's 'files', and run 'cairn apply'. If it is meant to differ, list it in"
                        + " 'node-specific'."));
  }

  private Map<String, String> digests(NodeName node) {
    NodeFacts facts = context.facts(node).orElseThrow();
    Map<String, String> digests = new HashMap<>();
    facts
        .reply(ServiceProbes.service(layer))
        .orElseThrow()
        .out()
        .lines()
        .map(LINE::matcher)
        .filter(Matcher::matches)
        .forEach(
            line ->
                digests.put(
                    line.group(3), Objects.requireNonNullElse(line.group(1), line.group(2))));
    // declared files may be anywhere
    FileChanges.of(layer, facts)
        .seen()
        .files()
        .forEach(
            (path, found) -> {
              digests.keySet().removeIf(pattern(path).asMatchPredicate());
              digests.put(path, found.digest() + " " + found.permissions());
            });
    digests.keySet().removeIf(IGNORED.asMatchPredicate());
    layer
        .nodeSpecific()
        .forEach(path -> digests.keySet().removeIf(pattern(path).asMatchPredicate()));
    return digests;
  }

  /** A declared path with its {@code *}, and everything below it. */
  private static Pattern pattern(String path) {
    return Pattern.compile(Pattern.quote(path).replace("*", "\\E[^/]*\\Q") + "(?:/.*)?");
  }

  private static List<String> differing(Map<String, String> here, Map<String, String> there) {
    return Stream.concat(here.keySet().stream(), there.keySet().stream())
        .distinct()
        .filter(key -> !Objects.equals(here.get(key), there.get(key)))
        .sorted()
        .toList();
  }

  private static String listed(List<String> differences) {
    return differences.stream().limit(NAMED).collect(Collectors.joining("; "))
        + (differences.size() > NAMED ? "; and " + (differences.size() - NAMED) + " more" : "");
  }
}
