package io.cairn.graph.unit;

/** A number of extents, LVM's unit of allocation. */
public record Extents(long count) implements Comparable<Extents> {
  /** The default extent size (vgcreate(8), {@code --physicalextentsize}). */
  public static final Size SIZE = Size.mebibytes(4);

  public static final Extents NONE = new Extents(0);

  /**
   * The offset of a physical volume's first extent, after LVM's metadata (lvm.conf(5), {@code
   * devices/default_data_alignment}). On a striped array it is rounded up to a multiple of the
   * stripe width ({@code devices/md_chunk_alignment}).
   */
  public static final Size DATA_START = Size.mebibytes(1);

  /** Refuses a negative count. */
  public Extents {
    if (count < 0) {
      throw new IllegalArgumentException("an extent count cannot be negative: " + count);
    }
  }

  /** The size in extents, rounded up as LVM does for a volume (lvcreate(8), {@code --size}). */
  public static Extents holding(Size size) {
    return new Extents(Math.ceilDiv(size.bytes(), SIZE.bytes()));
  }

  /** The size in extents, rounded down. */
  public static Extents within(Size size) {
    return new Extents(size.bytes() / SIZE.bytes());
  }

  /** The extents of a physical volume of that size, whose data begins at that offset. */
  public static Extents ofDevice(Size device, Size dataStart) {
    return within(new Size(Math.max(0, device.bytes() - dataStart.bytes())));
  }

  /** The sum. */
  public Extents plus(Extents other) {
    return new Extents(Math.addExact(count, other.count));
  }

  /** The difference, or zero if it would be negative. */
  public Extents without(Extents other) {
    return new Extents(Math.max(0, count - other.count));
  }

  /** That percentage of the extents, rounded down. */
  public Extents part(Percent percent) {
    return new Extents(count / 100 * percent.value() + count % 100 * percent.value() / 100);
  }

  public Size size() {
    return new Size(Math.multiplyExact(count, SIZE.bytes()));
  }

  @Override
  public int compareTo(Extents other) {
    return Long.compare(count, other.count);
  }

  /** As in {@code 2560 extents (10 GiB)}. */
  @Override
  public String toString() {
    return count + (count == 1 ? " extent (" : " extents (") + size() + ")";
  }
}
