package io.cairn.engine.lvm.sizing;

import io.cairn.graph.ThinVolume;
import io.cairn.graph.unit.Size;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The overcommitment of a thin pool: the virtual size of its volumes against its own size.
 *
 * @param data the pool's size
 */
public record Overcommitment(List<ThinVolume> volumes, Size data) {
  public Overcommitment {
    volumes = List.copyOf(volumes);
  }

  public Size seeming() {
    return new Size(volumes.stream().mapToLong(volume -> volume.size().bytes()).sum());
  }

  public boolean isThere() {
    return seeming().compareTo(data) > 0;
  }

  /** The virtual size in percent of the pool's size, rounded down. */
  public long percent() {
    return data.bytes() == 0 ? 0 : (long) (100.0 * seeming().bytes() / data.bytes());
  }

  /** The sum in words, if the pool is overcommitted. */
  public Optional<String> inWords() {
    if (!isThere()) {
      return Optional.empty();
    }
    String terms =
        volumes.stream()
            .map(volume -> volume.size() + " for " + volume.name())
            .collect(Collectors.joining(" + "));
    return Optional.of(
        "overcommitted: %s = %s in a pool of %s, %d %%"
            .formatted(terms, seeming(), data, percent()));
  }
}
