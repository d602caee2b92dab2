package io.cairn.engine.lvm.state;

import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.Set;

/**
 * The thin copy of a snapshot that replaces its volume, if LVM cannot merge the snapshot. A merge
 * removes the old volume, so all other thin snapshots lose their origin (lvm2,
 * tools/lvconvert_poll.c, {@code thin_merge_finish}).
 */
public record RestoredCopy(LayerName group, LayerName volume) {
  /** Neither a layer nor a snapshot can have this name. */
  public String name() {
    return volume + "+restored";
  }

  /**
   * The copy stays inactive until it has the name by which LVM's filter knows the volume.
   *
   * @param snapshot its volume's name
   * @param tags of the volume that is replaced
   */
  public String replaceWith(String snapshot, Set<String> tags) {
    return Script.of(
            """
        if lvs -- @group@/@copy@ > /dev/null 2>&1; then lvremove --yes -- @group@/@copy@; fi
        lvcreate --yes --snapshot --setactivationskip n --activate n --name @copy@ @tags@ -- @group@/@snapshot@
        lvremove --yes -- @group@/@volume@
        @rename@""")
        .withShell("group", group)
        .withShell("copy", name())
        .withShell("volume", volume)
        .withShell("snapshot", snapshot)
        .withShell(
            "tags", Shell.join(tags.stream().sorted().map(tag -> "--addtag=" + tag).toList()))
        .withShell("rename", rename())
        .text();
  }

  private String rename() {
    return "lvrename -- %1$s %2$s %3$s\nlvchange --activate y -- %1$s/%3$s"
        .formatted(group, name(), volume);
  }

  /** Whether a restore has removed the volume, and not renamed the copy. */
  public boolean awaitsRename(LvmFacts facts) {
    return facts.volume(group, volume.text()).isEmpty() && facts.volume(group, name()).isPresent();
  }

  /** Without this error, {@code apply} would create an empty volume. */
  public Finding interrupted(NodeName node) {
    return Finding.error(Code.LVM_RESTORE_INTERRUPTED)
        .at(Location.on(node, volume))
        .saw("the restored contents in " + group + "/" + name(), "the volume " + volume)
        .because(
            "A snapshot restore has removed the volume, and was interrupted before it renamed the restored copy.",
            "Rename the copy on the node, and then repeat 'cairn snapshot restore':\n"
                + rename().indent(2).stripTrailing());
  }
}
