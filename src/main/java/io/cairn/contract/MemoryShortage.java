package io.cairn.contract;

import io.cairn.diagnostic.Code;
import io.cairn.graph.Guest;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Size;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Guests that together declare more memory than a node has for them.
 *
 * @param off those that do not start; none without {@code priority}
 */
public record MemoryShortage(NodeName node, List<Guest> guests, Size available, List<Guest> off) {
  public MemoryShortage {
    guests = List.copyOf(guests);
    off = List.copyOf(off);
  }

  /** As in {@code 96 GiB of memory for db, web, where node2 has 60 GiB for guests}. */
  public String demand() {
    Size needed = Size.mebibytes(MemoryBudget.mebibytes(guests));
    return "%s of memory for %s, where %s has %s for guests"
        .formatted(needed.beside(available), names(guests), node, available.beside(needed));
  }

  /** One sentence. */
  public String effect() {
    return off.isEmpty()
        ? "A start may fail, or the kernel may kill any workload on " + node + "."
        : names(off) + (off.size() == 1 ? " stays" : " stay") + " off on " + node + ".";
  }

  /** The sentences to show before a takeover. */
  public String notice() {
    return "Too little memory (%s): %s. %s"
        .formatted(Code.NODE_NO_ROOM_TO_TAKE_OVER.id(), demand(), effect());
  }

  private static String names(List<Guest> guests) {
    return guests.stream().map(guest -> guest.name().text()).collect(Collectors.joining(", "));
  }
}
