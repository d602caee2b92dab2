package io.cairn.proposal.audit;

import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.engine.pacemaker.CibElement;
import io.cairn.shell.Shell;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The checks of crm_mon's XML (Pacemaker's source, xml/api/crm_mon-*.rng).
 *
 * @param statuses one from each server; they may differ
 */
record PacemakerStatusAudit(List<CibElement> statuses) {
  /** One finding for each node or resource: the gravest. */
  List<Finding> findings() {
    Map<String, Finding> byPlace = new LinkedHashMap<>();
    Stream.of(nodes(), standbys(), resources(), failCounts())
        .flatMap(it -> it)
        .forEach(finding -> byPlace.putIfAbsent(finding.place(), finding));
    return List.copyOf(byPlace.values());
  }

  private Stream<CibElement> all(String name) {
    return statuses.stream().flatMap(status -> status.all(name).stream());
  }

  private Stream<Finding> nodes() {
    return all("node")
        .filter(node -> node.attribute("online").equals("false"))
        .map(
            node ->
                failure("node " + node.attribute("name"), "offline", "online")
                    .because(
                        "This node cannot take over.",
                        "Find the cause on that node:\n  journalctl --unit=corosync --unit=pacemaker"));
  }

  /**
   * A standby that lasts until the next reboot, or follows a failure, is not in the configuration.
   */
  private Stream<Finding> standbys() {
    return all("node")
        .filter(
            node ->
                Stream.of("standby", "standby_onfail")
                    .map(node::attribute)
                    .anyMatch("true"::equals))
        .map(
            node ->
                failure("node " + node.attribute("name"), "in standby", "online")
                    .because(
                        "This node cannot take over.",
                        "Remove its standby attribute, or clean up the failure that 'crm_mon -1' shows."));
  }

  private Stream<Finding> resources() {
    return statuses.stream()
        .flatMap(PacemakerStatusAudit::unavailable)
        .sorted(Comparator.comparing(resource -> !hasFailed(resource)))
        .map(PacemakerStatusAudit::notRunning);
  }

  /** A clone may have stopped instances, for nodes that are not to run it. */
  private static Stream<CibElement> unavailable(CibElement status) {
    List<CibElement> instances = status.all("resource");
    Set<String> active =
        instances.stream()
            .filter(resource -> resource.attribute("active").equals("true"))
            .map(resource -> resource.attribute("id"))
            .collect(Collectors.toSet());
    return instances.stream()
        .filter(resource -> !resource.attribute("target_role").equalsIgnoreCase("Stopped"))
        .filter(resource -> hasFailed(resource) || !active.contains(resource.attribute("id")));
  }

  private static Finding notRunning(CibElement resource) {
    return failure(resource.attribute("id"), hasFailed(resource) ? "failed" : "stopped", "running")
        .because(
            resource.attribute("resource_agent").startsWith("stonith:")
                ? "The fence device probably does not work, and without fencing nothing fails over."
                : "The resource is unavailable, as are those that depend on it.",
            cleanup(resource.attribute("id")));
  }

  private static boolean hasFailed(CibElement resource) {
    return resource.attribute("failed").equals("true");
  }

  /** A resource that runs now may still be barred from the standby by an old failure. */
  private Stream<Finding> failCounts() {
    Map<String, Set<String>> nodes = new LinkedHashMap<>();
    for (CibElement node : all("node").toList()) {
      node.all("resource_history").stream()
          .filter(PacemakerStatusAudit::hasReachedThreshold)
          .map(history -> nodes.computeIfAbsent(history.attribute("id"), _ -> new TreeSet<>()))
          .forEach(names -> names.add(node.attribute("name")));
    }
    return nodes.entrySet().stream()
        .map(entry -> barred(entry.getKey(), String.join(" and ", entry.getValue())));
  }

  private static boolean hasReachedThreshold(CibElement history) {
    int threshold = score(history.attribute("migration-threshold"));
    return threshold > 0 && score(history.attribute("fail-count")) >= threshold;
  }

  private static int score(String text) {
    if (text.equals("INFINITY")) {
      return 1_000_000;
    }
    return text.matches("\\d{1,9}") ? Integer.parseInt(text) : 0;
  }

  private static Finding barred(String resource, String node) {
    return failure(resource, "a fail count at the migration threshold on " + node, "no fail count")
        .because("The resource cannot fail over to " + node + ".", cleanup(resource));
  }

  private static String cleanup(String resource) {
    return "Correct the cause that 'crm_mon -1' shows, then:\n  crm_resource --cleanup --resource "
        + Shell.quote(resource);
  }

  private static Finding failure(String object, String seen, String expected) {
    return Finding.warning(Code.ADOPT_RESOURCE_FAILED)
        .at(Location.of("Pacemaker").within(object))
        .saw(seen, expected);
  }
}
