package io.cairn.cluster.validate;

import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.DraftStack;
import io.cairn.cluster.grammar.FieldValues;
import io.cairn.cluster.grammar.LayerType.ProvidedKind;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.SourceSpan;
import io.cairn.cluster.yaml.Value;
import io.cairn.diagnostic.ProblemCode;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.VmVolumes;
import io.cairn.graph.unit.Size;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The checks of the keys that give a role to the volumes in a VM's {@code over}. */
record VmVolumeChecks(Draft draft, DraftStack stack, Problems problems) {
  void run() {
    draft
        .layers()
        .forEach(
            (name, layer) -> {
              List<String> over = Draft.over(layer).stream().map(Value.Word::text).toList();
              if (Draft.type(layer).offers() == ProvidedKind.MACHINE
                  && !over.isEmpty()
                  && draft.layers().keySet().containsAll(over)) {
                check(name, layer, over);
              }
            });
  }

  private void check(String name, Value.Fields layer, List<String> over) {
    Set<String> free =
        new LinkedHashSet<>(
            layer.value("over").orElseThrow() instanceof Value.Words
                ? over.subList(1, over.size())
                : List.of());
    layer.word("nvram-volume").ifPresent(volume -> state(volume, VmVolumes.NVRAM_SIZE, free));
    layer.word("tpm-volume").ifPresent(volume -> state(volume, VmVolumes.TPM_SIZE, free));
    layer.fields("images").ifPresent(images -> images(layer, images, free));
    if (FieldValues.isSet(layer, "dedicated")) {
      obstacleToDedication(name, layer, over)
          .ifPresent(
              seen ->
                  refuse(
                      layer.spot("dedicated"),
                      "'dedicated' with " + seen,
                      "plain volumes (lv) named %s-DISK, alone in a volume group over one DRBD resource"
                          .formatted(name)));
    }
  }

  private void state(Value.Word volume, Size size, Set<String> free) {
    if (!free.remove(volume.text())) {
      refuse(
          volume.at(),
          "'" + volume.text() + "'",
          "a further volume of 'over', without another role");
    } else if (!draft
        .layer(volume.text())
        .word("size")
        .flatMap(word -> Size.parse(word.text()))
        .equals(Optional.of(size))) {
      refuse(
          volume.at(),
          "'" + volume.text() + "', of another size",
          "a volume of " + size.exactText());
    }
  }

  private void images(Value.Fields layer, Value.Fields images, Set<String> disks) {
    for (String volume : images.byKey().keySet()) {
      if (!disks.contains(volume)) {
        refuse(
            images.spot(volume),
            "an image for '" + volume + "'",
            disks.isEmpty() ? "a VM with further disks" : "one of: " + String.join(", ", disks));
      } else if (layer
          .word("image")
          .filter(image -> VirtualMachine.isInstaller(image.text()))
          .isPresent()) {
        refuse(images.spot(volume), "an image beside an installer ISO", "a disk image in 'image'");
      }
    }
  }

  private Optional<String> obstacleToDedication(
      String vm, Value.Fields layer, List<String> volumes) {
    if (layer.value("over").orElseThrow() instanceof Value.Fields) {
      return Optional.of("an 'over' for each node");
    }
    Optional<String> group =
        onlyBelow(volumes.getFirst(), ProvidedKind.GROUP)
            .filter(name -> onlyBelow(name, ProvidedKind.REPLICA).isPresent());
    if (group.isEmpty()) {
      return Optional.of("'" + volumes.getFirst() + "'");
    }
    List<String> inGroup = List.copyOf(stack.above(group.get()));
    return Stream.concat(
            inGroup.stream().filter(volume -> !volumes.contains(volume)),
            volumes.stream()
                .filter(
                    volume ->
                        !inGroup.contains(volume)
                            || !volume.startsWith(vm + "-")
                            || !isPlain(volume)))
        .findFirst()
        .map(volume -> "'" + volume + "'");
  }

  private boolean isPlain(String name) {
    Value.Fields volume = draft.layer(name);
    return Draft.type(volume).offers() == ProvidedKind.VOLUME
        && Stream.of("cache", "backup", "existing").allMatch(volume::omits);
  }

  private Optional<String> onlyBelow(String name, ProvidedKind kind) {
    List<Value.Word> over = Draft.over(draft.layer(name));
    return over.stream()
        .map(Value.Word::text)
        .filter(lower -> over.size() == 1 && draft.layers().containsKey(lower))
        .filter(lower -> Draft.type(draft.layer(lower)).offers() == kind)
        .findFirst();
  }

  private void refuse(SourceSpan at, String seen, String expected) {
    problems.add(problems.at(ProblemCode.VM_VOLUME_ROLE, at).saw(seen, expected));
  }
}
