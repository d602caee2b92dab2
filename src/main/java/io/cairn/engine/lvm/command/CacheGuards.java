package io.cairn.engine.lvm.command;

import io.cairn.contract.step.Guard;
import io.cairn.engine.lvm.state.AttachedCache;
import io.cairn.engine.lvm.state.Lv;
import io.cairn.graph.Cache;
import io.cairn.graph.name.LayerName;
import java.util.Locale;

/** The guards and checks for changing a volume's cache. */
public record CacheGuards(LayerName group, LayerName volume) {
  private String ask(String columns, String of) {
    return """
        said=$(LVM_SUPPRESS_FD_WARNINGS=1 lvs --noheadings --options %s -- %s 2>&1) || { echo "$said"; exit 1; }
        case $said in *WARNING*) echo "$said"; exit 1 ;; esac
        set -- $said
        """
        .formatted(columns, group + "/" + of);
  }

  /** The volume is cached in that pool, which Cairn created. */
  public Guard isCachedIn(AttachedCache there) {
    return Guard.that(
        volume + " is cached in " + there.pool(),
        ask("segtype,pool_lv", volume.text())
            + "[ \"$*\" = '"
            + there.volume().type()
            + " ["
            + there.pool()
            + "]' ] || { echo \"lvs reports: $*\"; exit 1; }");
  }

  /** Neither the cache nor any of LVM's intermediate volumes remains. */
  public Guard isGone() {
    String cache = AttachedCache.nameBeforeAttach(volume.text());
    return Guard.that(
        "no part of the cache of " + volume + " remains",
        """
        found=$(LVM_SUPPRESS_FD_WARNINGS=1 lvs --all --noheadings --options lv_name -- %1$s) || exit 1
        for name in $found; do
          name=${name#[}
          case ${name%%]} in
            %2$s | %2$s_* | %3$s_corig | %3$s_wcorig) echo "$name still exists"; exit 1 ;;
          esac
        done"""
            .formatted(group, cache, volume));
  }

  /** The cache has that mode, and no dirty blocks unless the mode allows them. */
  public Guard hasMode(Cache.Mode mode) {
    String word = mode.name().toLowerCase(Locale.ROOT);
    return switch (mode) {
      case WRITETHROUGH ->
          Guard.that(
              "the cache of " + volume + " is in writethrough mode and has no dirty blocks",
              ask("cache_mode,cache_dirty_blocks", volume.text())
                  + "[ \"$*\" = 'writethrough 0' ] || { echo \"lvs reports: $*\"; exit 1; }");
      case WRITEBACK ->
          Guard.that(
              "the cache of " + volume + " is in " + word + " mode",
              ask("cache_mode", volume.text())
                  + "[ \"$*\" = "
                  + word
                  + " ] || { echo \"lvs reports: $*\"; exit 1; }");
    };
  }

  /** The cache is not in cleaner mode. */
  public Guard isAtWork(Cache.Kind kind) {
    return Guard.that(
        "the cache of " + volume + " is not in cleaner mode",
        ask(kind == Cache.Kind.DM_CACHE ? "kernel_cache_policy" : "cache_settings", volume.text())
            + "case $* in *cleaner*) echo \"lvs reports: $*\"; exit 1 ;; esac");
  }

  /** An lvconvert was interrupted after it detached the cache and before it removed this volume. */
  public Guard isLeft(Lv left) {
    return Guard.that(
        left.name() + " is a leftover of the detached cache of " + volume,
        ask("lv_uuid,segtype,pool_lv", left.name())
            + "[ \"$*\" = '"
            + left.uuid()
            + " cache ["
            + left.pool().orElseThrow()
            + "]' ] || { echo \"lvs reports: $*\"; exit 1; }");
  }
}
