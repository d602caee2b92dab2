package io.cairn.cluster.grammar;

import io.cairn.cluster.grammar.LayerType.ProvidedKind;
import io.cairn.cluster.yaml.Problem;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.Value.Fields;
import io.cairn.cluster.yaml.Value.Word;
import io.cairn.cluster.yaml.Value.Words;
import io.cairn.diagnostic.ProblemCode;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;

/** The volume, DRBD resource and file system that a workload's {@code storage} stands for. */
record StorageExpansion(String name, Fields storage, Draft draft, Problems problems) {
  /** The expansions, by workload. */
  static Map<String, KeyExpansion> all(Draft draft, Problems problems) {
    List<String> names =
        draft.layers().keySet().stream()
            .filter(name -> !draft.layer(name).omits(ShortFormGrammar.STORAGE))
            .filter(
                name ->
                    Draft.type(draft.layer(name)).form().key(ShortFormGrammar.STORAGE).isPresent())
            .toList();
    if (names.isEmpty()) {
      return Map.of();
    }
    StorageNodes nodes = new StorageNodes(draft, problems);
    Map<String, KeyExpansion> all = new HashMap<>();
    for (String name : names) {
      all.put(
          name,
          draft
              .layer(name)
              .fields(ShortFormGrammar.STORAGE)
              .map(storage -> new StorageExpansion(name, storage, draft, problems).expand(nodes))
              .orElseGet(() -> failed(name)));
    }
    return all;
  }

  private static KeyExpansion failed(String name) {
    return new KeyExpansion.Failed(
        Stream.of(ImpliedLayer.VOLUME, ImpliedLayer.RESOURCE, ImpliedLayer.FILE_SYSTEM)
            .map(layer -> layer.of(name))
            .toList());
  }

  private KeyExpansion expand(StorageNodes nodes) {
    List<Problem> found =
        Stream.of(placement(), volumeKeys(), keysOfDisks(), nodes.problem(name, storage))
            .flatMap(Optional::stream)
            .toList();
    found.forEach(problems::add);
    if (!found.isEmpty()
        || !storage.broken().isEmpty()
        || disks().filter(all -> !all.disks().broken().isEmpty()).isPresent()) {
      return failed(name);
    }
    SequencedMap<String, Fields> layers = new LinkedHashMap<>();
    if (hasVolume()) {
      layers.put(ImpliedLayer.VOLUME.of(name), volume());
    }
    layers.put(ImpliedLayer.RESOURCE.of(name), resource(nodes.of(storage)));
    if (disks().isPresent()) {
      return disks().orElseThrow().over(layers);
    }
    if (type().offers() != ProvidedKind.MACHINE) {
      layers.put(ImpliedLayer.FILE_SYSTEM.of(name), fileSystem());
    }
    // first, because grow and snapshot follow the first entry of 'over'
    Word top = new Word(storage.at(), layers.lastEntry().getKey());
    return new KeyExpansion.Added(
        layers,
        Stream.concat(
                Stream.of(top),
                Draft.over(draft.layer(name)).stream()
                    .filter(over -> !over.text().equals(top.text())))
            .toList());
  }

  private Optional<DiskExpansion> disks() {
    return storage
        .fields(ShortFormGrammar.DISKS)
        .filter(disks -> !disks.byKey().isEmpty() || !disks.broken().isEmpty())
        .map(disks -> new DiskExpansion(name, disks));
  }

  private boolean hasVolume() {
    return !storage.omits("size")
        || (disks().isPresent()
            && below().stream().anyMatch(List.of(ProvidedKind.GROUP, ProvidedKind.POOL)::contains));
  }

  private Fields volume() {
    ImpliedKeys keys =
        ImpliedKeys.of(below().contains(ProvidedKind.POOL) ? "thin" : "lv", storage.at())
            .copying(storage, "over", "on");
    return disks()
        .map(disks -> keys.with("size", disks.backingSize().exactText()))
        .orElse(keys)
        .copying(storage, "size", "nodes")
        .fields();
  }

  private Optional<Problem> keysOfDisks() {
    Fields workload = draft.layer(name);
    return DiskExpansion.KEYS.stream()
        .filter(key -> !workload.omits(key))
        .findFirst()
        .map(
            key ->
                problems
                    .at(ProblemCode.SHORT_FORM_KEYS, workload.spot(key))
                    .saw("'" + key + "' beside 'storage' in '" + name + "'", "")
                    .correct("leave it out: 'disks' in 'storage' sets it"));
  }

  private Fields resource(List<String> nodes) {
    ImpliedKeys keys = ImpliedKeys.of("drbd", storage.at());
    keys =
        hasVolume()
            ? keys.with("over", ImpliedLayer.VOLUME.of(name))
            : keys.copying(storage, "over", "nodes");
    if (!nodes.isEmpty() && draft.nodeNames().contains(nodes.getFirst())) {
      keys = keys.with("prefer", nodes.getFirst());
    }
    return keys.copying(storage, "prefer", "network").fields();
  }

  private Fields fileSystem() {
    ImpliedKeys keys =
        ImpliedKeys.of(storage.word("filesystem").map(Word::text).orElse("ext4"), storage.at())
            .with("over", ImpliedLayer.RESOURCE.of(name))
            .with("mount", ImpliedFileSystem.mount(name));
    if (type().equals(ExportGrammar.SMB)) {
      // without it, a failover can undo renames and deletions (EXPORT-07)
      keys = keys.with("options", new Words(storage.at(), List.of(new Word(storage.at(), "sync"))));
    }
    return keys.copying(storage, "mount", "options").fields();
  }

  private Optional<Problem> placement() {
    Fields workload = draft.layer(name);
    if (workload.value("nodes").isPresent()) {
      return Optional.of(
          problems
              .at(ProblemCode.SHORT_FORM_KEYS, workload.spot("nodes"))
              .saw("'nodes' beside 'storage' in '" + name + "'", "")
              .correct("move 'nodes' into 'storage'"));
    }
    return workload
        .value("over")
        .filter(_ -> type().offers() != ProvidedKind.SERVICE)
        .map(
            _ ->
                problems
                    .at(ProblemCode.SHORT_FORM_KEYS, workload.spot("over"))
                    .saw("both 'over' and 'storage' in '" + name + "'", "one of them")
                    .because("'storage' is new, empty storage; Cairn copies no data to it."));
  }

  private Optional<Problem> volumeKeys() {
    List<ProvidedKind> below = below();
    if (below.isEmpty()) {
      return Optional.empty();
    }
    ProvidedKind kind = below.getFirst();
    boolean hasVolume = kind == ProvidedKind.GROUP || kind == ProvidedKind.POOL;
    String seen = "'storage' over " + kind.noun();
    if (!hasVolume && !DrbdGrammar.DRBD.allowedBelow().contains(kind)) {
      return Optional.of(
          problems
              .at(ProblemCode.WRONG_BACKING, storage.spot("over"))
              .saw(seen, "a volume group, a thin pool, or a block device that is not replicated")
              .because("'storage' adds a DRBD resource of its own."));
    }
    if (hasVolume
        && storage.omits("size")
        && disks().isEmpty()
        && !storage.broken().contains(ShortFormGrammar.DISKS)) {
      return Optional.of(
          problems
              .at(ProblemCode.SHORT_FORM_KEYS, storage.at())
              .saw(seen + ", without 'size'", "size: the size of its volume, as in 20G"));
    }
    if (!hasVolume && !storage.omits("size")) {
      return Optional.of(
          problems
              .at(ProblemCode.SHORT_FORM_KEYS, storage.spot("size"))
              .saw(seen + ", with 'size'", "a volume group or a thin pool")
              .correct(
                  "put a volume group (vg) on the device, or leave 'size' out to use all of it"));
    }
    return storage
        .value("on")
        .filter(_ -> kind != ProvidedKind.GROUP)
        .map(
            _ ->
                problems
                    .at(ProblemCode.SHORT_FORM_KEYS, storage.spot("on"))
                    .saw(seen + ", with 'on'", "a volume group")
                    .correct("leave 'on' out"));
  }

  /** The kinds in the storage's {@code over}. An unknown name is reported after the expansion. */
  private List<ProvidedKind> below() {
    return Draft.over(storage).stream()
        .filter(over -> Draft.isDisk(over) || draft.layers().containsKey(over.text()))
        .map(
            over ->
                Draft.isDisk(over)
                    ? ProvidedKind.DISK
                    : Draft.type(draft.layer(over.text())).offers())
        .toList();
  }

  private LayerType type() {
    return Draft.type(draft.layer(name));
  }
}
