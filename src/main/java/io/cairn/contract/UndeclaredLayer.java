package io.cairn.contract;

import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;

/**
 * A layer that Cairn created on a node and that the cluster file no longer declares, because its
 * line was removed or renamed. It is left untouched, and reported because it still uses disk space.
 */
public final class UndeclaredLayer {
  private UndeclaredLayer() {}

  /**
   * The warning, the same for every engine.
   *
   * @param seen the object, as in {@code a volume of 10 GiB}
   * @param wayOut how to declare it again or remove it
   */
  public static Finding finding(Code code, String place, String seen, String wayOut) {
    return Finding.warning(code)
        .at(Location.of(place))
        .saw(seen, "")
        .because(
            "Cairn leaves it unchanged: it still uses disk space, and is not monitored.", wayOut);
  }

  /** Advice on declaring the layer again or removing it, when only the user knows its line. */
  public static String putBack(String name) {
    return "Declare the layer again; then keep it, or remove it with '" + destroy(name) + "'.";
  }

  /** Advice for a layer that the file renames but that cannot be renamed. */
  public static String nameAgain(String name) {
    return "Rename the layer back to "
        + name
        + ". If its data is no longer needed, then run '"
        + destroy(name)
        + "'.";
  }

  /** The command that destroys the layer once it is declared again. */
  public static String destroy(String name) {
    return "cairn destroy %1$s --destroy %1$s".formatted(name);
  }
}
