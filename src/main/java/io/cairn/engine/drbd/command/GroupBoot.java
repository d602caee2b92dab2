package io.cairn.engine.drbd.command;

import io.cairn.contract.systemd.Units;
import io.cairn.engine.drbd.state.DrbdPaths;
import io.cairn.graph.Drbd;
import io.cairn.graph.DrbdGroup;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The parts of a resource's boot unit that keep its group on one node. The first member is promoted
 * only on a node that has the holder markers of all. Each further member follows the one before it,
 * so two nodes that both claim the group cannot each win a part.
 */
record GroupBoot(Drbd resource, DrbdGroup group) {
  /** The conditions beyond the resource's own marker, as lines of the unit. */
  String conditions() {
    return resource.equals(group.first())
        ? otherMarkers().map("ConditionPathExists=%s\n"::formatted).collect(Collectors.joining())
        : "";
  }

  /** The command line. A member gives up its marker when another member has done so. */
  String command() {
    String boot = "/bin/sh %s boot %s".formatted(DrbdPaths.SCRIPT, resource.name());
    return group
        .before(resource)
        .map(
            before ->
                "/bin/sh -c 'until systemctl --quiet is-active %s; do %s || exec rm -f %s; sleep 3; done; exec %s'"
                    .formatted(
                        DrbdPaths.primaryUnit(before.name()),
                        otherMarkers()
                            .map("[ -e %s ]"::formatted)
                            .collect(Collectors.joining(" && ")),
                        Units.holderMark(resource.name()),
                        boot))
        .orElse(boot);
  }

  private Stream<String> otherMarkers() {
    return group.members().stream()
        .filter(member -> !member.equals(resource))
        .map(member -> Units.holderMark(member.name()));
  }
}
