package io.cairn.cluster.grammar;

import io.cairn.cluster.yaml.Value.Fields;
import io.cairn.cluster.yaml.Value.Word;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/** The layers that one key of a workload stands for. */
sealed interface KeyExpansion {
  /**
   * The layers, by name and bottom up.
   *
   * @param over the workload's new {@code over}; empty to leave it as it is
   * @param keys further keys that the workload gets
   */
  record Added(
      SequencedMap<String, Fields> layers, List<Word> over, SequencedMap<String, Word> keys)
      implements KeyExpansion {
    Added(SequencedMap<String, Fields> layers, List<Word> over) {
      this(layers, over, new LinkedHashMap<>());
    }
  }

  /** No layers, because of an error that is reported. Other layers may refer to these names. */
  record Failed(List<String> names) implements KeyExpansion {}
}
