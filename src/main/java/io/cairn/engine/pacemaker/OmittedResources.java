package io.cairn.engine.pacemaker;

import io.cairn.contract.Context;
import io.cairn.contract.KeptEntries;
import io.cairn.contract.OmittedLayers;
import io.cairn.graph.Drbd;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The resources in the CIB that the cluster file leaves out. Their entries stay until {@code cairn
 * destroy}: Pacemaker would stop a resource that is deleted.
 *
 * @param installed the CIB's configuration
 * @param ids of the omitted primitives
 */
record OmittedResources(CibElement installed, List<String> ids) {
  static final OmittedResources NONE =
      new OmittedResources(CibElement.of("configuration"), List.of());

  OmittedResources {
    ids = List.copyOf(ids);
  }

  static OmittedResources of(CibElement installed, Members members, Context context) {
    OmittedLayers omitted = OmittedLayers.onAnyNode(context);
    List<String> declared = members.resources().stream().map(Cib::id).toList();
    return new OmittedResources(
        installed,
        stacks(installed)
            .filter(
                id ->
                    !declared.contains(id)
                        && omitted.hasResource(id.substring(CibElement.OURS.length())))
            .toList());
  }

  /** The IDs of all DRBD resources in the CIB, the most important first. */
  private static Stream<String> stacks(CibElement installed) {
    return installed.all("primitive").stream()
        .filter(
            each ->
                each.attribute("id").startsWith(CibElement.OURS)
                    && each.attribute("type").equals("stack"))
        .sorted(Comparator.comparingInt(OmittedResources::priority).reversed())
        .map(each -> each.attribute("id"));
  }

  private static int priority(CibElement primitive) {
    return primitive.all("nvpair").stream()
        .filter(
            pair ->
                pair.attribute("name").equals("priority")
                    && pair.attribute("value").matches("\\d{1,9}"))
        .mapToInt(pair -> Integer.parseInt(pair.attribute("value")))
        .findFirst()
        .orElse(0);
  }

  /** The IDs of these resources and the omitted ones, the most important first. */
  List<String> ranking(List<Drbd> declared) {
    return KeptEntries.merge(
        declared.stream().map(Cib::id).toList(), stacks(installed).toList(), ids::contains);
  }

  /** The IDs of the omitted dual-primary resources. */
  List<String> shared() {
    return installed.all("clone").stream()
        .flatMap(OmittedResources::stacks)
        .filter(ids::contains)
        .toList();
  }

  /** The IDs of all their elements and constraints. */
  Set<String> entries() {
    List<CibElement> resources =
        section("resources").filter(each -> stacks(each).anyMatch(ids::contains)).toList();
    List<String> placed = resources.stream().map(each -> each.attribute("id")).toList();
    Stream<CibElement> constraints =
        section("constraints")
            .filter(
                each ->
                    placed.contains(each.attribute("rsc"))
                        || placed.contains(each.attribute("then")));
    return Stream.concat(resources.stream(), constraints)
        .flatMap(each -> each.ours().keySet().stream())
        .collect(Collectors.toSet());
  }

  private Stream<CibElement> section(String tag) {
    return installed.all(tag).stream().flatMap(section -> section.inner().stream());
  }
}
