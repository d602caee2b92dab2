package io.cairn.engine.drbd.state;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The data generation identifiers of one replica, as {@code drbdadm get-gi} prints them (DRBD
 * User's Guide 8.4, "Generation Identifiers").
 *
 * <p>The lowest bit of an identifier only records whether the node was primary, so comparisons
 * ignore it.
 *
 * @param current the current generation
 * @param bitmap the generation since which the bitmap tracks changes for the peer; 0 when in sync
 * @param flags {@code consistent:was up to date:primary:connected:full sync:peer outdated:crashed}
 */
public record GenerationIds(
    long current, long bitmap, long youngerHistory, long olderHistory, String flags) {
  /** The identifier of a replica that was never synced: {@code UUID_JUST_CREATED} of drbd.h. */
  private static final long JUST_CREATED = 4;

  /** The offset that a resync adds to its starting generation: {@code UUID_NEW_BM_OFFSET}. */
  private static final long RESYNC = 1L << 48;

  private static final Pattern TEXT =
      Pattern.compile(
          "(?m)^([0-9A-Fa-f]{16}):([0-9A-Fa-f]{16}):([0-9A-Fa-f]{16}):([0-9A-Fa-f]{16}):([01](?::[01])*)\\s*$");

  /** Parses the first matching line; empty if there is none. */
  static Optional<GenerationIds> parse(String text) {
    Matcher matcher = TEXT.matcher(text);
    return matcher.find()
        ? Optional.of(
            new GenerationIds(
                id(matcher, 1), id(matcher, 2), id(matcher, 3), id(matcher, 4), matcher.group(5)))
        : Optional.empty();
  }

  private static long id(Matcher matcher, int group) {
    return Long.parseUnsignedLong(matcher.group(group), 16);
  }

  /** Whether the metadata was created and nothing has been written or synchronised since. */
  boolean isJustCreated() {
    return current == JUST_CREATED && bitmap == 0 && youngerHistory == 0 && olderHistory == 0;
  }

  /** Whether the replica was up to date when its metadata was last written. */
  public boolean isUpToDate() {
    return flags.startsWith("1:1");
  }

  /** Whether the replica was complete, even if outdated, when its metadata was last written. */
  public boolean isConsistent() {
    return flags.startsWith("1");
  }

  /** Whether the peer was last seen Inconsistent or Outdated (drbd_state.c, MDF_PEER_OUT_DATED). */
  public boolean isPeerOutdated() {
    return flags.matches("([01]:){5}1.*");
  }

  /** Whether DRBD has begun a generation that the peer's replica lacks. */
  public boolean tracksChanges() {
    return !same(bitmap, 0);
  }

  /**
   * Whether the replica has data, but has never completed a resync. Its beginning and its end each
   * push the just-created identifier further back (drbd_main.c, {@code drbd_uuid_set}).
   */
  public boolean hasNeverSynced() {
    return olderHistory == 0
        && tracksChanges()
        && same(youngerHistory == 0 ? bitmap : youngerHistory, JUST_CREATED);
  }

  /** Whether both replicas have the same generation. */
  public boolean isSameAs(GenerationIds other) {
    return same(current, other.current);
  }

  /** Whether this replica descends from the other's generation, and so can be its sync source. */
  public boolean isAheadOf(GenerationIds other) {
    return (bitmap != 0 && led(bitmap, other.current))
        || led(youngerHistory, other.current)
        || led(olderHistory, other.current);
  }

  /** Whether both replicas were modified independently, so that neither can be the sync source. */
  public boolean hasDivergedFrom(GenerationIds other) {
    return !isJustCreated()
        && !other.isJustCreated()
        && !isSameAs(other)
        && !isAheadOf(other)
        && !other.isAheadOf(this);
  }

  /**
   * Whether the replicas share a former generation. DRBD compares the bitmap identifiers with each
   * other, and the historical ones with each other (drbd_receiver.c, {@code drbd_uuid_compare},
   * rules 90 and 100). It also matches two empty history slots, and so reports a split brain for
   * unrelated replicas. Here empty slots and the just-created identifier do not count.
   */
  public boolean sharesPastWith(GenerationIds other) {
    return isSharedPast(bitmap, other.bitmap)
        || isSharedPast(youngerHistory, other.youngerHistory)
        || isSharedPast(youngerHistory, other.olderHistory)
        || isSharedPast(olderHistory, other.youngerHistory)
        || isSharedPast(olderHistory, other.olderHistory);
  }

  private static boolean isSharedPast(long one, long other) {
    return same(one, other) && !same(one, 0) && !same(one, JUST_CREATED);
  }

  // during a resync the target has the source's bitmap identifier plus this offset, and the nodes
  // are not surveyed at the same instant
  private static boolean led(long tracked, long current) {
    return same(tracked, current)
        || same(tracked + RESYNC, current)
        || same(tracked - RESYNC, current);
  }

  private static boolean same(long one, long other) {
    return (one & ~1L) == (other & ~1L);
  }

  /** The current generation in DRBD's notation. */
  public String currentText() {
    return String.format("%016X", current & ~1L);
  }
}
