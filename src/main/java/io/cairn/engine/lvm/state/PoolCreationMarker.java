package io.cairn.engine.lvm.state;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.step.Command;
import io.cairn.graph.name.LayerName;
import io.cairn.shell.Shell;
import java.util.List;

/**
 * A marker on a node that a pool is being created in a group, with the volumes that existed before.
 *
 * <p>LVM creates a pool in several commits (lib/metadata/pool_manip.c): first the metadata spare as
 * an untagged linear volume {@code lvol0}, then the metadata as a linear volume with the pool's
 * name, then the pool. An interruption leaves these behind, and by their names alone they would
 * look foreign.
 */
public record PoolCreationMarker(LayerName group) {

  private String path() {
    return "/var/lib/cairn/lvm/" + group + ".making";
  }

  public Probe probe() {
    return Probe.file(path());
  }

  /** Writes the marker, and syncs it so that it survives a power loss. */
  public Command begin(String pool) {
    return Command.script(
        """
        mkdir -p /var/lib/cairn/lvm
        before=$(LVM_SUPPRESS_FD_WARNINGS=1 lvs --all --noheadings --options lv_uuid -- %1$s 2>/dev/null) || { echo 'the volumes of %1$s cannot be read' >&2; exit 1; }
        { echo %2$s; for uuid in $before; do echo "$uuid"; done; } > %3$s.new
        sync %3$s.new
        mv -f %3$s.new %3$s
        sync /var/lib/cairn/lvm"""
            .formatted(group, Shell.quote(pool), path()));
  }

  /** Removes the marker, once the pool exists or its remains are gone. */
  public Command end() {
    return Command.script("rm --force -- %s\nsync /var/lib/cairn/lvm".formatted(path()));
  }

  /** Wraps the command in the marker, so that its remains are recognized after an interruption. */
  public List<Command> around(String pool, Command create) {
    return List.of(begin(pool), create, end());
  }

  public boolean isThere(NodeFacts facts) {
    return facts.file(path()).found().isPresent();
  }

  /**
   * Whether the volume remains from an interrupted creation: linear, new since the marker, and with
   * the pool's name or one that LVM generates.
   */
  boolean isLeft(Lv volume, NodeFacts facts) {
    if (!volume.group().equals(group.text())) {
      return false;
    }
    List<String> said = facts.file(path()).found().stream().flatMap(String::lines).toList();
    return !said.isEmpty()
        && volume.visibility() == Lv.Visibility.VISIBLE
        && volume.type().equals("linear")
        && !said.subList(1, said.size()).contains(volume.uuid())
        && (volume.name().equals(said.getFirst())
            || (volume.name().matches("lvol\\d+") && volume.tags().isEmpty()));
  }

  /** A shell condition: the marker exists, and does not list the volume. */
  public String isNewSince(String uuid) {
    return "[ -e %1$s ] && ! grep --quiet --line-regexp --fixed-strings -e %2$s -- %1$s"
        .formatted(path(), uuid);
  }
}
