package io.cairn.cluster.grammar;

import io.cairn.cluster.yaml.Value;
import io.cairn.graph.Below;
import io.cairn.graph.Layer;
import io.cairn.graph.name.LayerName;
import java.util.List;

/**
 * One layer type: its grammar, stacking rules and reference page.
 *
 * @param word its stable identifier, as in JSON output; see also {@link #spellings}
 * @param offers what it provides to the layers over it
 * @param allowedBelow the kinds that its {@code over} may name
 * @param backingReason the reason why other kinds are refused
 * @param page its reference page
 * @param maker the factory for its layers
 */
public record LayerType(
    String word,
    ProvidedKind offers,
    List<ProvidedKind> allowedBelow,
    String backingReason,
    Form form,
    LayerPage page,
    Maker maker) {
  public LayerType {
    allowedBelow = List.copyOf(allowedBelow);
  }

  /** The values of {@code type} that select it: the preferred one first, then its aliases. */
  public List<String> spellings() {
    return form.key("type").map(Key::shape).orElse(null) instanceof Shape.Choice choice
        ? choice.words()
        : List.of(word);
  }

  /** The value of {@code type} that the manual shows. */
  public String preferredSpelling() {
    return spellings().getFirst();
  }

  /** The factory for a layer whose keys are valid. */
  interface Maker {
    Layer make(LayerName name, Below over, Value.Fields layer);
  }

  /** The kind of object that a disk or layer provides to the layers over it. */
  public enum ProvidedKind {
    DISK("a disk"),
    PARTITION("a partition"),
    ARRAY("an array"),
    GROUP("a volume group"),
    VOLUME("a volume"),
    POOL("a thin pool"),
    THIN("a thin volume"),
    ENCRYPTED("an encrypted device"),
    REPLICA("a DRBD resource"),
    FILE_SYSTEM("a file system"),
    SHARED("a shared file system"),
    NOTHING("a container"),
    MACHINE("a virtual machine"),
    ADDRESS("a floating IP"),
    TIMER("a timer"),
    SERVICE("a service");

    private final String noun;

    ProvidedKind(String noun) {
      this.noun = noun;
    }

    public String noun() {
      return noun;
    }

    /** Whether at most one layer can be over it. Disks are checked per partition instead. */
    public boolean isExclusive() {
      return switch (this) {
        case PARTITION, ARRAY, VOLUME, THIN, ENCRYPTED, REPLICA -> true;
        case DISK, GROUP, POOL, FILE_SYSTEM, SHARED, NOTHING, MACHINE, ADDRESS, TIMER, SERVICE ->
            false;
      };
    }
  }
}
