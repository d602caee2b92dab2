package io.cairn.engine.raid;

import io.cairn.graph.unit.Size;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * An array that the kernel knows, as sysfs and {@code mdadm --detail --export} report it.
 *
 * @param path kernel path, as in {@code /dev/md127}
 * @param name the name in its superblocks, as in {@code node1:hdd}
 * @param uuid in mdadm's format, four groups with colons
 * @param level as in {@code raid1}; empty if it is not started
 * @param state sysfs' array_state, as in {@code clean}, {@code active}, {@code read-auto}, {@code
 *     inactive}
 * @param wanted the number of RAID devices
 * @param previousCount the number before an unfinished reshape
 * @param missing the number of missing devices
 * @param members its current members
 * @param work the running sync action
 * @param resync whether an initial or later resync is unfinished
 * @param used the used size of each member; empty if the kernel does not report it
 */
record MdArray(
    String path,
    Optional<String> name,
    Optional<String> uuid,
    String level,
    String state,
    int wanted,
    Optional<Integer> previousCount,
    int missing,
    List<Member> members,
    Optional<Work> work,
    Resync resync,
    Optional<Used> used) {
  MdArray {
    members = List.copyOf(members);
  }

  /** Whether any one more member may fail: md(4), "RAID1" and "RAID6". */
  boolean survivesAnotherFailure() {
    return switch (level) {
      case "raid1" -> wanted - missing > 1;
      case "raid6" -> missing < 2;
      default -> missing == 0 && !level.equals("raid0");
    };
  }

  /** The resync state: whether redundancy is fully established. */
  enum Resync {
    DONE,
    PENDING
  }

  /**
   * The used part of each member.
   *
   * @param size the same for all members (md.rst, component_size)
   * @param chunk the size is a multiple of it; 0 for raid1
   * @param bitmap whether the array has one; growth removes it temporarily
   */
  record Used(Size size, Size chunk, Bitmap bitmap) {}

  /** The write-intent bitmap (md(4)). */
  enum Bitmap {
    THERE,
    NONE
  }

  /**
   * One member.
   *
   * @param path kernel path, as in {@code /dev/vdb}
   * @param state sysfs' words, as in {@code in_sync}, {@code faulty}, {@code spare}
   * @param begins its data offset; empty if the kernel does not report it
   */
  record Member(String path, List<String> state, Optional<Size> begins) {
    Member {
      state = List.copyOf(state);
    }

    boolean isFaulty() {
      return state.contains("faulty");
    }

    /** Whether the member is fully synced. */
    boolean isInSync() {
      return state.contains("in_sync") && !isFaulty();
    }
  }

  /**
   * A running sync action on the whole array.
   *
   * @param action sysfs' name: resync, recover, check, repair, reshape
   * @param done and {@code total} in sectors of each member; both 0 while the action is delayed
   * @param speed per second, if known
   */
  record Work(String action, long done, long total, Optional<Size> speed) {
    /** 0 to 99: a running action is never complete. */
    int percent() {
      return total == 0 ? 0 : (int) Math.min(99, done * 100 / total);
    }

    /** The remaining time at that speed. */
    Optional<Duration> left() {
      return speed
          .filter(rate -> rate.bytes() > 0 && total > 0)
          .map(rate -> Duration.ofSeconds(Math.ceilDiv((total - done) * 512, rate.bytes())));
    }
  }

  /** Whether the array is started, and so readable. */
  boolean isStarted() {
    return !state.equals("inactive") && !state.equals("clear");
  }

  List<String> faulty() {
    return members.stream().filter(Member::isFaulty).map(Member::path).toList();
  }
}
