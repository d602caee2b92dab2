package io.cairn.protect;

import io.cairn.contract.Context;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Probe;
import io.cairn.engine.drbd.state.DrbdFacts;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.proposal.MountInspection;
import io.cairn.shell.Reply;
import io.cairn.shell.Shell;
import java.util.List;

/** How far a protection has come, according to the server that had the data. */
enum ProtectionStage {
  /** Nothing to take over: the server is blank, was built by Cairn, or does not answer. */
  NONE,
  /** The volume is the administrator's. */
  UNTOUCHED,
  /** The former settings are recorded, and fstab still mounts the volume. */
  BEGUN,
  /** The fstab line is commented out, and DRBD may not start yet. */
  SWITCHING,
  /** An ordinary resource, whose peer has yet to get all data. */
  SWITCHED,
  PROTECTED,
  UNDOING;

  private static final String PROBE = "protect:stage";

  static List<Probe> probes(ProtectedStack stack) {
    String isRetired = stack.isRetired();
    return List.of(
        new Probe(
            PROBE,
            """
            ! %1$s || echo retired
            findmnt --fstab --noheadings --raw --output SOURCE,TARGET | while read -r from target; do
              [ "${target%%/}" != %3$s ] && [ "$(readlink -f -- "$from")" != "$(readlink -m %4$s)" ] || echo fstab
            done
            [ ! -d %2$s ] || ls %2$s"""
                .formatted(isRetired, stack.record(), Shell.quote(stack.mount()), stack.disk())),
        Probe.file(stack.record() + "/bytes"),
        MountInspection.probe(
            stack.mount(),
            isRetired
                + " || findmnt --noheadings --output SOURCE --mountpoint "
                + Shell.quote(stack.mount())
                + " | grep -q ^/dev/drbd",
            stack.record() + "/links"));
  }

  static ProtectionStage of(ProtectedStack stack, Context context) {
    return context
        .facts(stack.source())
        .flatMap(
            facts ->
                facts
                    .reply(PROBE)
                    .filter(Reply::ok)
                    .map(reply -> of(reply.out().lines().toList(), stack, facts, context)))
        .orElse(NONE);
  }

  private static ProtectionStage of(
      List<String> markers, ProtectedStack stack, NodeFacts facts, Context context) {
    if (!markers.contains("uuid")) {
      boolean isForeign =
          switch (stack.place()) {
            case MetadataPlace.Appended it ->
                it.in(facts).filter(volume -> !volume.tags().contains(stack.tag())).isPresent();
            case MetadataPlace.AppendedByPath _, MetadataPlace.Separate _ ->
                facts
                    .blocks()
                    .at(stack.disk())
                    .filter(
                        disk ->
                            !disk.mountPoints().isEmpty()
                                || (disk.signature().isPresent() && stack.isUnreplicated(context)))
                    .isPresent();
          };
      return isForeign ? UNTOUCHED : NONE;
    }
    if (markers.contains("undoing")) {
      return UNDOING;
    }
    if (markers.contains("switched")) {
      return markers.contains("protected") ? PROTECTED : SWITCHED;
    }
    return markers.contains("retired") || markers.contains("switching") ? SWITCHING : BEGUN;
  }

  /** Whether the engines cannot plan the server's layers on their own. */
  boolean isPending() {
    return switch (this) {
      case UNTOUCHED, BEGUN, SWITCHING, UNDOING -> true;
      case NONE, SWITCHED, PROTECTED -> false;
    };
  }

  /** The same for a resource that the key {@code protect} does not name, once a step has run. */
  static boolean isPending(LayerName resource, NodeName node, Context context) {
    return context
        .facts(node)
        .flatMap(facts -> facts.reply(DrbdFacts.resourceProbe(resource)))
        .stream()
        .flatMap(reply -> reply.out().lines())
        .anyMatch("protection-pending"::equals);
  }

  /** Whether the source's fstab has an active line for the mount point or the backing device. */
  static boolean isInFstab(ProtectedStack stack, Context context) {
    return context.facts(stack.source()).flatMap(facts -> facts.reply(PROBE)).stream()
        .flatMap(reply -> reply.out().lines())
        .anyMatch("fstab"::equals);
  }
}
