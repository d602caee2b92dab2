package io.cairn.engine.raid;

import io.cairn.contract.UndeclaredLayer;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The arrays that Cairn wrote into mdadm.conf, and that are no longer declared on that node.
 *
 * @param views the declared arrays on the node
 */
record UndeclaredArrays(NodeName node, List<RaidView> views, RaidFacts facts) {
  private static final Pattern ENTRY =
      Pattern.compile("(?m)^# BEGIN Cairn array (\\S+)\\n(?:# )?ARRAY .*\\bUUID=([0-9a-f:]+)$");

  UndeclaredArrays {
    views = List.copyOf(views);
  }

  /** Cairn's entry for one array in mdadm.conf. */
  private record Entry(String name, String uuid) {
    boolean is(RaidView.Member member) {
      return member.content() instanceof MemberContent.Superblock(_, var found)
          && found.equals(uuid);
    }
  }

  private static List<Entry> written(NodeFacts facts) {
    return facts.file(RaidProbes.CONFIG).found().stream()
        .flatMap(text -> ENTRY.matcher(text).results())
        .map(found -> new Entry(found.group(1), found.group(2)))
        .toList();
  }

  private List<Entry> entries() {
    List<String> declared = views.stream().map(view -> view.layer().name().text()).toList();
    return written(facts.node()).stream()
        .filter(entry -> !declared.contains(entry.name()))
        .toList();
  }

  /** Whether the array is one of the undeclared ones. */
  boolean has(MdArray array) {
    return entries().stream().anyMatch(entry -> array.uuid().equals(Optional.of(entry.uuid())));
  }

  /** Omits arrays whose members are now declared for another array: that array gets the error. */
  List<Finding> findings() {
    return entries().stream()
        .filter(entry -> views.stream().flatMap(v -> v.members().stream()).noneMatch(entry::is))
        .map(this::finding)
        .toList();
  }

  private Finding finding(Entry entry) {
    Optional<MdArray> array =
        facts.arrays().stream()
            .filter(each -> each.uuid().equals(Optional.of(entry.uuid())))
            .findFirst();
    return UndeclaredLayer.finding(
        Code.RAID_UNDECLARED,
        node + ": " + entry.name(),
        array
            .map(
                it ->
                    "array "
                        + it.path()
                        + " of "
                        + it.members().stream()
                            .map(MdArray.Member::path)
                            .collect(Collectors.joining(", "))
                        + (it.missing() > 0 ? ", with " + it.missing() + " missing" : ""))
            .orElse("an array that is not started"),
        UndeclaredLayer.putBack(entry.name()));
  }

  /**
   * The finding for a member of an array that Cairn created under another name than this layer's.
   */
  static Optional<Finding> on(RaidView view, RaidView.Member member) {
    return written(view.facts().node()).stream()
        .filter(entry -> entry.is(member) && !entry.name().equals(view.layer().name().text()))
        .findFirst()
        .map(
            entry ->
                Finding.error(Code.RAID_OTHER_ARRAY)
                    .at(Location.on(view.node(), member.path()))
                    .saw(
                        "a member of " + entry.name() + ", which Cairn created",
                        "a blank device, or a member of " + view.fullName())
                    .because(
                        "An array keeps the name that it was created with.",
                        UndeclaredLayer.nameAgain(entry.name())));
  }
}
