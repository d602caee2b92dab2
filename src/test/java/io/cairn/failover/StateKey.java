package io.cairn.failover;

/** The identity of a state, packed so that millions fit into memory. */
record StateKey(
    long shared, long firstReplica, long firstNode, long secondReplica, long secondNode) {
  @Override
  public int hashCode() {
    long odd = 0x9E3779B97F4A7C15L;
    return Long.hashCode(
        ((((shared * odd + firstReplica) * odd + firstNode) * odd + secondReplica) * odd
                + secondNode)
            * odd);
  }

  /** Values in one long. */
  static final class Bits {
    private long bits;
    private int used;

    Bits add(int value, int width) {
      used += width;
      if (value >>> width != 0 || used > Long.SIZE) {
        throw new IllegalStateException("the state does not fit into its key");
      }
      bits = (bits << width) | value;
      return this;
    }

    Bits add(boolean value) {
      return add(value ? 1 : 0, 1);
    }

    @SuppressWarnings("EnumOrdinal") // a key lives for one run
    Bits add(Enum<?> value, int width) {
      return add(value.ordinal(), width);
    }

    long value() {
      return bits;
    }
  }
}
