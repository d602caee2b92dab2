package io.cairn.failover;

/** The changing part of a CIB: each node's ban and standby, and whether admin_epoch was raised. */
record ModelCib(int bits) {
  static final ModelCib EMPTY = new ModelCib(0);
  private static final int BAN = 1;
  private static final int STANDBY = 4;
  private static final int RAISED = 16;

  boolean bans(ModelNode node) {
    return has(BAN << node.index);
  }

  boolean hasInStandby(ModelNode node) {
    return has(STANDBY << node.index);
  }

  /** Whether its admin_epoch is known to be above that of the peer's CIB. */
  boolean leads() {
    return has(RAISED);
  }

  ModelCib withBan(ModelNode node, boolean value) {
    return with(BAN << node.index, value);
  }

  ModelCib withStandby(ModelNode node, boolean value) {
    return with(STANDBY << node.index, value);
  }

  ModelCib withLead(boolean value) {
    return with(RAISED, value);
  }

  private boolean has(int bit) {
    return (bits & bit) != 0;
  }

  private ModelCib with(int bit, boolean value) {
    return new ModelCib(value ? bits | bit : bits & ~bit);
  }
}
