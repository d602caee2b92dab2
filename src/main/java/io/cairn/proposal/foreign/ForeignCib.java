package io.cairn.proposal.foreign;

import io.cairn.engine.pacemaker.CibElement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The configuration section of a CIB (Pacemaker Explained, "Cluster Configuration"). */
public record ForeignCib(CibElement configuration) {
  /** The attributes of a constraint or resource set member that name a resource. */
  private static final List<String> REFERENCES = List.of("rsc", "with-rsc");

  public static Optional<ForeignCib> parse(String xml) {
    return CibElement.parse(xml).map(ForeignCib::new);
  }

  public List<CibPrimitive> primitives() {
    return configuration.all("primitive").stream().map(CibPrimitive::of).toList();
  }

  /** A cluster option; newer versions of Pacemaker write "fencing-" for "stonith-". */
  private Optional<String> fencingOption(String suffix) {
    return configuration.all("crm_config").stream()
        .flatMap(options -> options.all("nvpair").stream())
        .filter(pair -> pair.attribute("name").matches("(stonith|fencing)-" + suffix))
        .map(pair -> pair.attribute("value"))
        .findFirst();
  }

  private static boolean isTrue(String value) {
    return value.matches("(?i)true|on|yes|y|1");
  }

  public boolean isFencingEnabled() {
    return fencingOption("enabled").map(ForeignCib::isTrue).orElse(true);
  }

  /** Whether a watchdog or a fence device is configured for that node. */
  public boolean canFence(String node) {
    return fencingOption("watchdog-timeout").filter(it -> !it.matches("0+s?")).isPresent()
        || primitives().stream().anyMatch(primitive -> primitive.canFence(node));
  }

  /** The attributes that keep a node or resource from failing over, as {@code NAME=VALUE (ID)}. */
  public List<String> suspensions() {
    return configuration.all("nvpair").stream()
        .filter(
            pair ->
                isTrue(pair.attribute("value"))
                    ? pair.attribute("name").matches("maintenance(-mode)?|standby")
                    : pair.attribute("name").equals("is-managed"))
        .map(
            pair ->
                "%s=%s (%s)"
                    .formatted(
                        pair.attribute("name"), pair.attribute("value"), pair.attribute("id")))
        .toList();
  }

  /** The IDs of the location constraints. */
  public List<String> locations() {
    return configuration.all("rsc_location").stream().map(it -> it.attribute("id")).toList();
  }

  /** The primitives, groups and clones that are in no other resource. */
  private List<CibElement> topLevel() {
    return configuration.all("resources").stream().flatMap(it -> it.inner().stream()).toList();
  }

  /** The ID of the top-level resource that contains that resource. */
  private String top(String id) {
    return topLevel().stream()
        .filter(
            top ->
                Stream.of("primitive", "group")
                    .flatMap(tag -> top.all(tag).stream())
                    .anyMatch(member -> member.attribute("id").equals(id)))
        .map(top -> top.attribute("id"))
        .findFirst()
        .orElse(id);
  }

  /** The resources that groups and colocation constraints keep together; no fence devices. */
  public List<ResourceGroup> groups() {
    List<Set<String>> together = new ArrayList<>();
    topLevel().forEach(top -> together.add(Set.of(top.attribute("id"))));
    for (CibElement colocation : configuration.all("rsc_colocation")) {
      if (!colocation.attribute("score").startsWith("-")) {
        Set<String> joined = members(colocation);
        List<Set<String>> touched =
            together.stream().filter(ids -> !Collections.disjoint(ids, joined)).toList();
        together.removeAll(touched);
        together.add(touched.stream().flatMap(Set::stream).collect(Collectors.toSet()));
      }
    }
    return together.stream().map(this::group).filter(it -> !it.resources().isEmpty()).toList();
  }

  private Set<String> members(CibElement constraint) {
    return Stream.concat(
            REFERENCES.stream().map(constraint::attribute),
            constraint.all("resource_ref").stream().map(member -> member.attribute("id")))
        .map(this::top)
        .collect(Collectors.toSet());
  }

  private ResourceGroup group(Set<String> ids) {
    List<CibElement> tops =
        topLevel().stream()
            .filter(top -> ids.contains(top.attribute("id")))
            .sorted(Comparator.comparing(top -> reached(top.attribute("id"), orders()).size()))
            .toList();
    return new ResourceGroup(
        preferred(ids),
        tops.stream()
            .flatMap(top -> top.all("primitive").stream())
            .map(CibPrimitive::of)
            .filter(primitive -> !primitive.isFenceDevice())
            .map(CibPrimitive::resource)
            .toList(),
        tops.stream()
            .map(top -> top.attribute("id"))
            .collect(Collectors.joining(", ", "Pacemaker: ", "")));
  }

  /** A constraint that crm_resource --move has left is no preference. */
  private Optional<String> preferred(Set<String> ids) {
    return configuration.all("rsc_location").stream()
        .filter(location -> ids.contains(top(location.attribute("rsc"))))
        .filter(location -> !location.attribute("id").startsWith("cli-"))
        .filter(location -> location.attribute("score").matches("\\+?([1-9]\\d{0,8}|INFINITY)"))
        .max(
            Comparator.comparing(
                location ->
                    Integer.valueOf(location.attribute("score").replace("INFINITY", "1000000"))))
        .map(location -> location.attribute("node"));
  }

  /** Whether a constraint has resource sets, which the two checks below do not evaluate. */
  public boolean hasResourceSets() {
    return !configuration.all("resource_set").isEmpty();
  }

  /**
   * Whether mandatory colocations, directly or in a chain, keep a resource on the promoted node.
   */
  public boolean isColocatedWithPrimary(CibPrimitive resource, CibPrimitive drbd) {
    List<Dependency> mandatory =
        configuration.all("rsc_colocation").stream()
            .filter(it -> it.attribute("score").matches("\\+?INFINITY"))
            .map(
                it ->
                    new Dependency(
                        top(it.attribute("rsc")),
                        top(it.attribute("with-rsc")),
                        it.attribute("with-rsc-role").matches("(?i)master|promoted")))
            .toList();
    return leadsToPrimary(top(resource.id()), top(drbd.id()), mandatory);
  }

  /** Whether mandatory orderings, directly or in a chain, start a resource after the promotion. */
  public boolean startsAfterPromotion(CibPrimitive resource, CibPrimitive drbd) {
    return leadsToPrimary(top(resource.id()), top(drbd.id()), orders());
  }

  private List<Dependency> orders() {
    return configuration.all("rsc_order").stream()
        .filter(
            it -> !it.attribute("kind").equals("Optional") && !it.attribute("score").equals("0"))
        .map(
            it ->
                new Dependency(
                    top(it.attribute("then")),
                    top(it.attribute("first")),
                    it.attribute("first-action").equals("promote")))
        .toList();
  }

  private record Dependency(String dependent, String primary, boolean isOnPromotedRole) {}

  private static boolean leadsToPrimary(String from, String clone, List<Dependency> dependencies) {
    List<Dependency> counted =
        dependencies.stream()
            .filter(it -> !it.primary().equals(clone) || it.isOnPromotedRole())
            .toList();
    return reached(from, counted).contains(clone);
  }

  /** That resource, and all that it depends on. */
  private static Set<String> reached(String from, List<Dependency> dependencies) {
    Set<String> reached = new HashSet<>(Set.of(from));
    boolean hasGrown = true;
    while (hasGrown) {
      hasGrown =
          reached.addAll(
              dependencies.stream()
                  .filter(it -> reached.contains(it.dependent()))
                  .map(Dependency::primary)
                  .toList());
    }
    return reached;
  }
}
