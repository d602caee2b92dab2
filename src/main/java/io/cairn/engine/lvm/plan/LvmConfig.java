package io.cairn.engine.lvm.plan;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.ManagedFile;
import io.cairn.engine.lvm.state.DeviceFilter;
import io.cairn.engine.lvm.state.FilterPattern;
import io.cairn.engine.lvm.state.LvmPaths;
import io.cairn.graph.ThinPool;
import io.cairn.graph.storage.AutoExtend;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The configuration of LVM that Cairn writes (lvm.conf(5)). */
public final class LvmConfig {
  /** The block's name in lvmlocal.conf. */
  public static final String BLOCK = "lvm";

  // Validates the candidate in its own directory, beside the node's lvm.conf. lvmconfig(8) only
  // warns about a duplicate setting, and exits 0.
  private static final String VALIDATE =
      """
      dir=$(mktemp -d); trap 'rm -rf "$dir"' EXIT
      [ ! -e /etc/lvm/lvm.conf ] || cp /etc/lvm/lvm.conf "$dir/"
      mkdir "$dir/profile"; cp "$1" "$dir/$2"
      said=$(LVM_SUPPRESS_FD_WARNINGS=1 LVM_SYSTEM_DIR=$dir lvmconfig --validate $3 2>&1) || { echo "$said" >&2; exit 1; }
      case $said in *WARNING*) echo "$said" >&2; exit 1 ;; esac""";

  private static final String SNAPSHOTS = "snapshots";

  private static final ManagedFile.Content.Block MARKS = new ManagedFile.Content.Block(BLOCK, "");

  private LvmConfig() {}

  /**
   * The scan settings, in lvmlocal.conf, which is read after lvm.conf and belongs to no package.
   *
   * <p>It sets {@code global_filter}, and leaves {@code filter} to the administrator: a device has
   * to pass both.
   */
  static ManagedFile view(PvVisibility view) {
    String scan = view.nesting() == PvVisibility.Nesting.NESTED ? "1" : "0";
    return ManagedFile.block(
            LvmPaths.LOCAL,
            BLOCK,
            """
            devices {
              # what lies below a physical volume shows the same one: LVM must not look there
              global_filter = %s
              # physical volumes on logical volumes
              scan_lvs = %s
              # with a devices file LVM would ignore the filter
              use_devicesfile = 0
            }
            """
                .formatted(view.filter().text(), scan))
        .checkedBy("sh", "-c", VALIDATE, "sh", ManagedFile.CANDIDATE, "lvmlocal.conf", "");
  }

  /**
   * Enables autoextend for snapshots that are smaller than their origin.
   *
   * <p>dmeventd(8) polls every 10 s. So they grow at LVM's lowest threshold (it treats less than 50
   * as 50), and by enough for the writes until the next poll.
   */
  public static ManagedFile growingSnapshots() {
    return ManagedFile.block(
            LvmPaths.LOCAL,
            SNAPSHOTS,
            """
            activation {
              # a snapshot that has less room than its origin gets half as much again when it is half full
              snapshot_autoextend_threshold = 50
              snapshot_autoextend_percent = 50
            }
            """)
        .checkedBy("sh", "-c", VALIDATE, "sh", ManagedFile.CANDIDATE, "lvmlocal.conf", "");
  }

  /** Whether the node's lvmlocal.conf has Cairn's block, with any content. */
  static boolean isWritten(NodeFacts facts) {
    return facts
        .file(LvmPaths.LOCAL)
        .found()
        .filter(text -> text.contains(MARKS.begin()))
        .isPresent();
  }

  /** The patterns in Cairn's block of the node's lvmlocal.conf. */
  static List<FilterPattern> installedPatterns(NodeFacts facts) {
    List<String> texts =
        facts
            .file(LvmPaths.LOCAL)
            .found()
            .orElse("")
            .lines()
            .dropWhile(line -> !line.equals(MARKS.begin()))
            .takeWhile(line -> !line.equals(MARKS.end()))
            .map(String::strip)
            .filter(line -> line.matches("\".*\","))
            .map(line -> line.substring(1, line.length() - 2).replaceAll("\\\\(.)", "$1"))
            .toList();
    return DeviceFilter.parse(texts).map(DeviceFilter::patterns).orElse(List.of());
  }

  /** Removes Cairn's blocks from lvmlocal.conf, and keeps the rest. */
  static List<Command> remove(NodeFacts facts) {
    return Stream.of(BLOCK, SNAPSHOTS)
        .map(block -> ManagedFile.without(LvmPaths.LOCAL, block))
        .filter(file -> !file.isIn(facts))
        .map(Command::put)
        .toList();
  }

  /** The output of lvmconfig(8) when that filter is in effect. */
  static String shown(DeviceFilter filter) {
    return "global_filter="
        + filter.texts().stream()
            .map(text -> "\"" + DeviceFilter.escaped(text) + "\"")
            .collect(Collectors.joining(",", "[", "]"));
  }

  /** The pool's autoextend profile, which applies to its metadata too. */
  static ManagedFile profile(ThinPool pool) {
    AutoExtend grow = pool.autoExtend();
    String name = LvmPaths.profileName(pool.name());
    return ManagedFile.whole(
            LvmPaths.profile(pool.name()),
            """
            activation {
              thin_pool_autoextend_threshold = %d
              thin_pool_autoextend_percent = %d
            }
            """
                .formatted(grow.at().value(), grow.by().value()))
        .checkedBy(
            "sh",
            "-c",
            VALIDATE,
            "sh",
            ManagedFile.CANDIDATE,
            "profile/" + name + ".profile",
            "--metadataprofile=" + name);
  }
}
