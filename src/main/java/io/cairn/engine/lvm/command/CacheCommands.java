package io.cairn.engine.lvm.command;

import io.cairn.contract.step.Command;
import io.cairn.graph.Cache;
import io.cairn.graph.name.LayerName;
import io.cairn.shell.Script;
import java.util.List;
import java.util.Locale;

/**
 * The commands that change a volume's cache online (lvmcache(7), lvconvert(8), lvchange(8)).
 *
 * <p>Dirty blocks are flushed before LVM detaches the cache or changes its mode. LVM would flush
 * them itself (lib/metadata/cache_manip.c, {@code lv_cache_wait_for_clean}), but holds the group's
 * lock meanwhile: no report could read the group, and no thin pool in it could grow. The policy
 * {@code cleaner} makes any cache writethrough (libdm-deptree.c), so that new writes leave no dirty
 * blocks.
 */
public record CacheCommands(LayerName group, LayerName volume) {
  /** The seconds without progress after which a flush fails. */
  private static final int PATIENCE = 120;

  private String target() {
    return group + "/" + volume;
  }

  /** Detaches the cache and frees its space; the volume keeps its data. */
  public List<Command> detach(Cache.Kind kind) {
    return List.of(
        writeBack(kind), Command.exec("lvconvert", "--yes", "--uncache", "--", target()));
  }

  /** Changes the cache mode, which LVM refuses while blocks are dirty. */
  public List<Command> change(Cache.Mode mode) {
    return List.of(
        writeBack(Cache.Kind.DM_CACHE),
        Command.exec(
            "lvchange",
            "--yes",
            "--cachepolicy",
            "smq",
            "--cachemode",
            word(mode),
            "--",
            target()));
  }

  /** Resumes normal caching after an interrupted detach. */
  public Command resume(Cache.Kind kind, Cache.Mode mode) {
    return switch (kind) {
      case DM_CACHE ->
          Command.script(
              """
              lvchange --yes --cachepolicy smq -- %1$s
              case $(LVM_SUPPRESS_FD_WARNINGS=1 lvs --noheadings --options kernel_cache_policy -- %1$s) in
                *cleaner*)
                  lvchange --yes --cachemode %2$s -- %1$s
                  lvchange --yes --cachemode %3$s -- %1$s ;;
              esac"""
                  .formatted(target(), around(mode), word(mode)));
      case DM_WRITECACHE ->
          Command.exec("lvchange", "--yes", "--cachesettings", "cleaner=0", "--", target());
    };
  }

  /**
   * Removes the remains of an interrupted lvconvert: the volume that still has the cache, and the
   * cache itself.
   */
  public static Command finish(LayerName group, String left) {
    return Command.exec("lvconvert", "--yes", "--uncache", "--", group + "/" + left);
  }

  // A killed lvconvert leaves a flag instead of a policy, and only a mode change clears it.
  // Writeback is allowed if the cache is redundant; passthrough is always allowed.
  private static String around(Cache.Mode mode) {
    return switch (mode) {
      case WRITETHROUGH -> "passthrough";
      case WRITEBACK -> "writethrough";
    };
  }

  private static String word(Cache.Mode mode) {
    return mode.name().toLowerCase(Locale.ROOT);
  }

  private Command writeBack(Cache.Kind kind) {
    Script script =
        Script.resource(CacheCommands.class, "flush-cache.sh")
            .withShell("volume", target())
            .withShell("stallSeconds", PATIENCE);
    Script forKind =
        switch (kind) {
          case DM_CACHE ->
              script
                  .withShell("columns", "cache_dirty_blocks,chunk_size")
                  .withShell("hasAllColumns", "[ \"$#\" = 2 ]")
                  .withShell("dirtyBlocks", "$(($1))")
                  .withShell("dirtyMib", "$((left * $2 / 1048576))")
                  .withShell("isUnfinished", "[ \"$left\" -gt 0 ]")
                  .withShell("cleanerOption", "--cachepolicy cleaner");
          // An empty cache needs the cleaner too: lvconvert detaches it without a flush, and would
          // drop a write that arrives meanwhile (tools/lvconvert.c, _lvconvert_detach_writecache).
          case DM_WRITECACHE ->
              script
                  .withShell(
                      "columns",
                      "writecache_total_blocks,writecache_free_blocks,writecache_block_size")
                  .withShell("hasAllColumns", "[ \"$#\" = 3 ]")
                  .withShell("dirtyBlocks", "$(($1 - $2))")
                  .withShell("dirtyMib", "$((left * $3 / 1048576))")
                  .withShell("isUnfinished", "[ \"$left\" -gt 0 ] || [ -z \"$least\" ]")
                  .withShell("cleanerOption", "--cachesettings cleaner=1");
        };
    return Command.script(forKind.text().stripTrailing());
  }
}
