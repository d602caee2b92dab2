package io.cairn.contract;

import io.cairn.graph.Layer;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** All engines, in the order of the stack; built once, at the top. */
public record Engines(List<Engine> all) {
  public Engines {
    all = List.copyOf(all);
  }

  /** The engines of a short survey; see {@link Engine#forFailover}. */
  public Engines forFailover() {
    return new Engines(all.stream().flatMap(engine -> engine.forFailover().stream()).toList());
  }

  /** The engine that owns the layer. */
  public LayerEngine of(Layer layer) {
    for (Engine engine : all) {
      if (engine instanceof LayerEngine owner && owner.owns(layer)) {
        return owner;
      }
    }
    throw new IllegalStateException("This is a bug in Cairn: no engine owns " + layer);
  }

  /** The engine that owns the layer, if it implements that interface. */
  public <T extends LayerEngine> Optional<T> of(Layer layer, Class<T> role) {
    return Optional.of(of(layer)).filter(role::isInstance).map(role::cast);
  }

  /** The engines that implement that interface, in the order of the stack. */
  public <T extends Engine> Stream<T> implementing(Class<T> role) {
    return all.stream().filter(role::isInstance).map(role::cast);
  }
}
