package io.cairn.cluster.validate;

import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.DraftStack;
import io.cairn.cluster.grammar.LayerType.ProvidedKind;
import io.cairn.cluster.grammar.NearestName;
import io.cairn.cluster.grammar.VolumeBuilder;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.Value;
import io.cairn.diagnostic.ProblemCode;
import io.cairn.graph.Cache;
import io.cairn.graph.storage.PoolMetadata;
import io.cairn.graph.unit.Size;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/** The checks of volumes, thin pools and caches: placement, cache safety and metadata sizes. */
final class VolumeChecks {
  /** LVM raises a lower threshold to this one (lvm.conf(5), thin_pool_autoextend_threshold). */
  private static final int LEAST_THRESHOLD = 50;

  private final Draft draft;
  private final DraftStack stack;
  private final Problems problems;
  private final Map<String, BaseDisks> disksByNode = new HashMap<>();
  private Optional<Map<CachePlace, Value.Word>> caches = Optional.empty();

  /** A physical volume that holds the cache of a volume in its group. */
  private record CachePlace(String node, String group, String device) {}

  VolumeChecks(Draft draft, DraftStack stack, Problems problems) {
    this.draft = draft;
    this.stack = stack;
    this.problems = problems;
  }

  void run() {
    draft
        .layers()
        .forEach(
            (name, layer) -> {
              ProvidedKind offer = Draft.type(layer).offers();
              if (offer == ProvidedKind.VOLUME && !Draft.isExisting(layer)) {
                layer.value("on").ifPresent(on -> inGroup(name, layer, on));
                besideCache(name, layer);
                layer.fields("cache").ifPresent(cache -> cache(name, layer, cache));
              } else if (offer == ProvidedKind.POOL) {
                layer.value("on").ifPresent(on -> inGroup(name, layer, on));
                besideCache(name, layer);
                pool(layer);
              }
            });
  }

  private void inGroup(String name, Value.Fields layer, Value on) {
    for (String node : stack.nodesOf(name).orElse(List.of())) {
      List<Value.Word> volumes = physicalVolumes(layer, node);
      List<String> known = volumes.stream().map(Value.Word::text).toList();
      for (Value.Word word : known.isEmpty() ? List.<Value.Word>of() : Draft.words(on, node)) {
        boolean exists = Draft.isDisk(word) || draft.layerNames().contains(word.text());
        if (exists && !known.contains(word.text())) {
          problems.add(
              problems
                  .at(ProblemCode.NOT_IN_GROUP, word.at())
                  .saw(
                      "'" + word.text() + "'",
                      "one of the group's physical volumes: " + Problems.names(known))
                  .guess(NearestName.question(word.text(), known)));
        }
      }
    }
  }

  /**
   * Losing a writethrough cache is harmless, but losing a volume allocated on the same device is
   * not.
   */
  private void besideCache(String name, Value.Fields layer) {
    if (!layer.omits("on")) {
      return;
    }
    for (String node : stack.nodesOf(name).orElse(List.of())) {
      Optional<Value.Word> cache =
          physicalVolumes(layer, node).stream()
              .filter(device -> !isRedundant(device, node))
              .flatMap(device -> cacheOn(device, layer, node).stream())
              .findFirst();
      if (cache.isPresent()) {
        problems.add(
            problems
                .at(ProblemCode.BESIDE_CACHE, Draft.over(layer, node).getFirst().at())
                .saw(
                    "'%s' without 'on', so that LVM may allocate it on the cache device '%s'"
                        .formatted(name, cache.get().text()),
                    "the physical volumes to allocate from"
                        + otherThan(cache.get(), physicalVolumes(layer, node)))
                .because(
                    "If that device fails, losing the cache is harmless, but '%s' is lost with its data."
                        .formatted(name)));
        return;
      }
    }
  }

  private static String otherThan(Value.Word cache, List<Value.Word> devices) {
    return devices.stream()
        .map(Value.Word::text)
        .filter(device -> !device.equals(cache.text()))
        .findFirst()
        .map(", as in on: "::concat)
        .orElse("");
  }

  /** The entry by which the group's first such volume places its cache on the device. */
  private Optional<Value.Word> cacheOn(Value.Word device, Value.Fields beside, String node) {
    return group(beside, node)
        .map(group -> caches().get(new CachePlace(node, group, device.text())));
  }

  /** Computed once for all volumes. */
  private Map<CachePlace, Value.Word> caches() {
    if (caches.isEmpty()) {
      Map<CachePlace, Value.Word> found = new HashMap<>();
      draft
          .layers()
          .forEach(
              (name, layer) -> {
                if (Draft.type(layer).offers() == ProvidedKind.VOLUME) {
                  layer
                      .fields("cache")
                      .flatMap(cache -> cache.value("on"))
                      .ifPresent(on -> place(name, layer, on, found));
                }
              });
      caches = Optional.of(found);
    }
    return caches.get();
  }

  private void place(String name, Value.Fields layer, Value on, Map<CachePlace, Value.Word> found) {
    for (String node : stack.nodesOf(name).orElse(List.of())) {
      group(layer, node)
          .ifPresent(
              group ->
                  Draft.words(on, node)
                      .forEach(
                          word ->
                              found.putIfAbsent(new CachePlace(node, group, word.text()), word)));
    }
  }

  /** The physical volumes of the volume's group on that node; empty if unknown. */
  private List<Value.Word> physicalVolumes(Value.Fields layer, String node) {
    return group(layer, node).map(group -> Draft.over(draft.layer(group), node)).orElse(List.of());
  }

  private Optional<String> group(Value.Fields layer, String node) {
    return Draft.over(layer, node).stream()
        .findFirst()
        .filter(over -> StackChecks.fits(draft, layer, over))
        .map(Value.Word::text)
        .filter(draft.layers()::containsKey);
  }

  private void cache(String name, Value.Fields layer, Value.Fields cache) {
    Cache.Kind kind = VolumeBuilder.kind(cache);
    Cache.Mode mode = VolumeBuilder.mode(cache, kind);
    if (kind == Cache.Kind.DM_WRITECACHE) {
      onlyWrites(cache, mode);
    }
    cache.value("on").ifPresent(on -> inGroup(name, layer, on));
    for (String node : stack.nodesOf(name).orElse(List.of())) {
      BaseDisks disks = disksByNode.computeIfAbsent(node, on -> new BaseDisks(draft, stack, on));
      for (Value.Word on : cache.value("on").map(v -> Draft.words(v, node)).orElse(List.of())) {
        faster(layer, on, node, disks);
        if (mode == Cache.Mode.WRITEBACK && !isRedundant(on, node)) {
          alone(name, cache, on);
        }
      }
    }
    metadata(cache, PoolMetadata::ofCache);
  }

  private void onlyWrites(Value.Fields cache, Cache.Mode mode) {
    if (mode == Cache.Mode.WRITETHROUGH) {
      problems.add(
          problems
              .at(ProblemCode.CACHE_MODE, cache.word("mode").orElseThrow().at())
              .saw("dm-writecache with 'writethrough'", "writeback, or type: dm-cache")
              .because(
                  "dm-writecache always writes to the cache first, and to the slow device later."));
    }
    cache
        .word("metadata")
        .ifPresent(
            word ->
                problems.add(
                    problems
                        .at(ProblemCode.CACHE_MODE, word.at())
                        .saw("dm-writecache with 'metadata'", "no 'metadata', or type: dm-cache")
                        .because("dm-writecache stores its metadata together with its data.")));
  }

  private void faster(Value.Fields layer, Value.Word cache, String node, BaseDisks disks) {
    List<Value.Word> slow =
        layer
            .value("on")
            .map(on -> Draft.words(on, node))
            .orElseGet(() -> physicalVolumes(layer, node));
    Set<String> shared = new TreeSet<>(disks.of(slow));
    shared.retainAll(disks.of(cache));
    boolean same = slow.stream().anyMatch(on -> on.text().equals(cache.text()));
    if (same || !shared.isEmpty()) {
      boolean anywhere = layer.omits("on");
      problems.add(
          problems
              .at(ProblemCode.CACHE_BELOW, cache.at())
              .saw(
                  "'" + cache.text() + "'" + (anywhere ? ", which may also hold the volume" : ""),
                  "a device that does not hold the volume")
              .because(
                  "The cache would be no faster, and every block would be written to the device twice.")
              .correct(anywhere ? "name the volume's own physical volumes with 'on'" : ""));
    }
  }

  private void alone(String name, Value.Fields cache, Value.Word on) {
    problems.add(
        problems
            .at(ProblemCode.CACHE_ALONE, on.at())
            .saw(
                "writeback on '" + on.text() + "', which has no redundancy",
                "an array, as in type: raid1")
            .because(
                "If that device fails, writes that '"
                    + name
                    + "' has acknowledged are lost, and the volume is corrupted.")
            .correct(
                VolumeBuilder.kind(cache) == Cache.Kind.DM_CACHE
                    ? "mode: writethrough keeps every write on the slow device as well"
                    : ""));
  }

  /** Whether the device survives the failure of one disk. */
  private boolean isRedundant(Value.Word over, String node) {
    if (Draft.isDisk(over) || stack.circular().contains(over.text())) {
      return false;
    }
    // an unknown name was already reported, so treat it as an array
    Value.Fields layer = draft.layers().get(over.text());
    if (layer == null) {
      return true;
    }
    return switch (Draft.type(layer).offers()) {
      case ARRAY, REPLICA -> true;
      case VOLUME ->
          !physicalVolumes(layer, node).isEmpty()
              && layer
                  .value("on")
                  .map(on -> Draft.words(on, node))
                  .orElseGet(() -> physicalVolumes(layer, node))
                  .stream()
                  .allMatch(below -> isRedundant(below, node));
      case GROUP, POOL, THIN, ENCRYPTED ->
          !Draft.isExisting(layer)
              && Draft.over(layer, node).stream().allMatch(below -> isRedundant(below, node));
      case DISK, PARTITION, FILE_SYSTEM, SHARED, NOTHING, MACHINE, ADDRESS, TIMER, SERVICE -> false;
    };
  }

  private void pool(Value.Fields layer) {
    layer
        .fields("autoextend")
        .flatMap(fields -> fields.word("at"))
        .filter(at -> VolumeBuilder.percent(at).value() < LEAST_THRESHOLD)
        .ifPresent(
            at ->
                problems.add(
                    problems
                        .at(ProblemCode.SIZE_RANGE, at.at())
                        .saw("'" + at.text() + "'", "at least " + LEAST_THRESHOLD + "%")
                        .because("LVM raises lower values to this minimum (lvm.conf(5)).")));
    chunk(layer);
    chunkForSize(layer);
    layer
        .word("metadata")
        .filter(word -> size(word).compareTo(PoolMetadata.MOST_THIN) > 0)
        .ifPresent(
            word ->
                metadata(
                    word,
                    "at most " + PoolMetadata.MOST_THIN,
                    "The kernel uses no more (lvmthin(7))."));
    metadata(layer, data -> PoolMetadata.ofThinPool(data, chunkOf(layer, data)));
  }

  private void chunk(Value.Fields layer) {
    layer
        .word("chunk")
        .filter(
            word -> {
              Size chunk = size(word);
              return chunk.compareTo(PoolMetadata.LEAST_CHUNK) < 0
                  || chunk.compareTo(PoolMetadata.MOST_CHUNK) > 0
                  || chunk.bytes() % PoolMetadata.LEAST_CHUNK.bytes() != 0;
            })
        .ifPresent(
            word ->
                problems.add(
                    problems
                        .at(ProblemCode.SIZE_RANGE, word.at())
                        .saw(
                            "'" + word.text() + "'",
                            "a multiple of "
                                + PoolMetadata.LEAST_CHUNK
                                + ", at most "
                                + PoolMetadata.MOST_CHUNK)));
  }

  private void chunkForSize(Value.Fields layer) {
    Optional<Size> data = layer.word("size").flatMap(word -> Size.parse(word.text()));
    Optional<Value.Word> chunk = layer.word("chunk");
    if (data.isEmpty() || chunk.isEmpty()) {
      return;
    }
    Size least = PoolMetadata.leastChunkOf(data.get());
    if (size(chunk.get()).compareTo(least) < 0) {
      problems.add(
          problems
              .at(ProblemCode.METADATA_RANGE, chunk.get().at())
              .saw("'" + chunk.get().text() + "' for " + data.get(), "at least " + least)
              .because(
                  "A pool has "
                      + PoolMetadata.MOST_THIN
                      + " of metadata at most, which is too little for this many chunks.")
              .correct(least.exactText()));
    }
  }

  private static Size chunkOf(Value.Fields layer, Size data) {
    return layer
        .word("chunk")
        .map(VolumeChecks::size)
        .filter(chunk -> chunk.compareTo(PoolMetadata.LEAST_CHUNK) >= 0)
        .orElseGet(() -> PoolMetadata.chunkOf(data));
  }

  /** Explicit metadata must be large enough for the data; a percentage size cannot be checked. */
  private void metadata(Value.Fields fields, UnaryOperator<Size> needed) {
    Optional<Size> data = fields.word("size").flatMap(word -> Size.parse(word.text()));
    Size least = needed.apply(data.orElse(new Size(0)));
    fields
        .word("metadata")
        .filter(word -> size(word).compareTo(least) < 0)
        .ifPresent(
            word ->
                metadata(
                    word,
                    "at least " + least + data.map(size -> " for " + size).orElse(""),
                    "When the metadata is full, all writes to the pool fail."));
  }

  private void metadata(Value.Word word, String wanted, String why) {
    problems.add(
        problems
            .at(ProblemCode.METADATA_RANGE, word.at())
            .saw("'" + word.text() + "'", wanted)
            .because(why));
  }

  private static Size size(Value.Word word) {
    return Size.parse(word.text()).orElseThrow();
  }
}
