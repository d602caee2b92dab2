package io.cairn.engine.drbd.state;

/**
 * The holder marker, {@link io.cairn.contract.systemd.Units#holderMark}: this node may promote the
 * resource at boot.
 *
 * <p>The permission to promote without the peer names the data generation that the peer was left
 * with. DRBD keeps that as the bitmap identifier until the peer is resynced. From then on the
 * permission is void even if nobody revoked it, because the peer may take over in turn. The
 * comparison omits the digits that a resync (the first four of 16) and the role (the last) change.
 *
 * @param since when it was written, by the node's clock, in ISO 8601; empty if it does not say
 */
public record HolderMark(String since, Reach reach) {
  /** The condition for promotion at boot. */
  public enum Reach {
    /** Only together with the peer. */
    WITH_PEER,
    /** Also without the peer: an operator has confirmed it to be dead, or there is none yet. */
    ALONE
  }

  static HolderMark parse(String text) {
    String since =
        text.lines()
            .filter(line -> line.startsWith("since "))
            .map(line -> line.substring(6).strip())
            .findFirst()
            .orElse("");
    boolean alone = text.lines().anyMatch(line -> line.startsWith("alone"));
    return new HolderMark(since, alone ? Reach.ALONE : Reach.WITH_PEER);
  }
}
