package io.cairn.engine.raid;

import io.cairn.contract.step.Guard;
import io.cairn.graph.storage.RaidLevel;
import io.cairn.graph.unit.Size;
import java.math.BigInteger;

/**
 * The reserved space before each member's data. When an array gets more members, mdadm lowers the
 * data offset, so that no block overwrites one that has not moved yet. Without the reserve it keeps
 * some blocks in a backup elsewhere, and after a power loss the array does not start automatically
 * (mdadm 4.2: Grow.c, set_new_data_offset; Incremental.c).
 */
final class DataOffsetReserve {
  private DataOffsetReserve() {}

  /**
   * The reserve that adding members uses: enough chunks for whole stripes in both the old and the
   * new layout (Grow.c, compute_backup_blocks), spread over the old members; one chunk for raid10.
   *
   * @param from the current number of members
   * @param to the future number of members
   */
  static Size needed(RaidLevel level, int from, int to, Size chunk) {
    if (level == RaidLevel.RAID10) {
      return chunk;
    }
    int parity = level == RaidLevel.RAID6 ? 2 : 1;
    int before = from - parity;
    int after = to - parity;
    int common = BigInteger.valueOf(before).gcd(BigInteger.valueOf(after)).intValue();
    return new Size(after / common * chunk.bytes());
  }

  /** Whether every member has the reserve, as far as a survey can tell. */
  static boolean isThere(MdArray array, Size needed) {
    return array.members().stream()
        .allMatch(
            member ->
                member
                    .begins()
                    .filter(begins -> begins.bytes() - ArrayCapacity.FIXED >= needed.bytes())
                    .isPresent());
  }

  /** Every member has the reserve, by mdadm's own calculation. */
  static Guard proof(RaidView view, Size needed) {
    return Guard.that(
        "the data offset of all members of %s can be reduced by %s"
            .formatted(view.fullName(), needed),
        """
        %s
        for member in "$md"/dev-*/block; do
          disk=$(readlink -f "$member"); disk=/dev/${disk##*/}
          room=$(mdadm --examine "$disk" | sed -n 's/^ *Unused Space : before=\\([0-9]*\\) sectors.*/\\1/p')
          [ "${room:-0}" -ge %d ] || { echo "$disk has ${room:-no} unused sectors before the data offset"; exit 1; }
        done"""
            .formatted(RaidGuards.sysfs(view), needed.bytes() / 512));
  }
}
