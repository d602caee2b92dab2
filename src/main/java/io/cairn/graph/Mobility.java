package io.cairn.graph;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The placement of a layer: on how many of its nodes it is active at one time. */
public sealed interface Mobility {
  /** A local layer: active on each node, with separate data. */
  record Fixed() implements Mobility {}

  /**
   * A failover layer: active only on the node where the resource is primary.
   *
   * @param base for a service over several resources, one member of their {@link DrbdGroup}
   */
  record MovesWith(Drbd base) implements Mobility {}

  /**
   * A shared layer: active on several nodes at once, with the same data.
   *
   * @param base the resource that holds the data; empty for GlusterFS, and without storage
   */
  record Shared(Optional<Drbd> base) implements Mobility {}

  /** The DRBD resource that the layer is or depends on. */
  default Optional<Drbd> resource() {
    return switch (this) {
      case Fixed _ -> Optional.empty();
      case MovesWith(var base) -> Optional.of(base);
      case Shared(var base) -> base;
    };
  }

  /**
   * The mobility of a layer.
   *
   * @param lower the mobilities of the layers directly below it
   */
  static Mobility of(Layer layer, List<Mobility> lower) {
    return switch (layer) {
      case Drbd drbd -> drbd.isShared() ? new Shared(Optional.of(drbd)) : new MovesWith(drbd);
      case GlusterLayer _ -> new Shared(Optional.empty());
      case Service _ when lower.isEmpty() -> new Shared(Optional.empty());
      case ExistingLayer _, Partition _, Raid _, Luks _, LvmLayer _, FileSystem _, TopLayer _ ->
          lower.stream().max(Comparator.comparing(Mobility::bonds)).orElseGet(Fixed::new);
    };
  }

  /** A layer over several others follows the most restrictive one. */
  private int bonds() {
    return switch (this) {
      case Fixed _ -> 0;
      case Shared(var base) -> base.isPresent() ? 2 : 1;
      case MovesWith _ -> 3;
    };
  }
}
