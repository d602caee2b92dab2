package io.cairn.cluster.grammar;

import io.cairn.cluster.yaml.Value.Fields;
import io.cairn.cluster.yaml.Value.Word;
import io.cairn.graph.VmVolumes;
import io.cairn.graph.unit.Extents;
import io.cairn.graph.unit.Size;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.Stream;

/**
 * The volume group and the volumes that {@code disks} in a VM's {@code storage} stands for
 * (decision 0043). The volumes for UEFI variables and TPM always exist, so that those keys can
 * change freely.
 */
record DiskExpansion(String vm, Fields disks) {
  /** The keys of the VM that the expansion sets. */
  static final List<String> KEYS = List.of("dedicated", "nvram-volume", "tpm-volume");

  /**
   * The size of the volume below DRBD. DRBD's metadata takes 32 KiB for each GiB, plus 36 KiB (DRBD
   * User's Guide 8.4, "Estimating meta data size"); LVM's takes another extent.
   */
  Size backingSize() {
    Extents volumes =
        Stream.concat(
                disks.byKey().keySet().stream()
                    .map(disk -> FieldValues.size(disks, disk).orElseThrow()),
                Stream.of(VmVolumes.NVRAM_SIZE, VmVolumes.TPM_SIZE))
            .map(Extents::holding)
            .reduce(Extents.NONE, Extents::plus);
    return volumes.plus(new Extents(volumes.count() / 16384 + 3)).size();
  }

  /** The names of the volumes, the boot disk first. */
  List<String> volumes() {
    return Stream.concat(
            disks.byKey().keySet().stream().map(this::volumeOf),
            Stream.of(ImpliedLayer.NVRAM.of(vm), ImpliedLayer.TPM.of(vm)))
        .toList();
  }

  /** The whole expansion, given the layers up to the DRBD resource. */
  KeyExpansion over(SequencedMap<String, Fields> lower) {
    SequencedMap<String, Fields> layers = new LinkedHashMap<>(lower);
    layers.put(
        ImpliedLayer.GROUP.of(vm),
        ImpliedKeys.of("vg", disks.at()).with("over", ImpliedLayer.RESOURCE.of(vm)).fields());
    disks
        .byKey()
        .forEach((disk, size) -> layers.put(volumeOf(disk), volume().with("size", size).fields()));
    layers.put(
        ImpliedLayer.NVRAM.of(vm),
        volume().with("size", VmVolumes.NVRAM_SIZE.exactText()).fields());
    layers.put(
        ImpliedLayer.TPM.of(vm), volume().with("size", VmVolumes.TPM_SIZE.exactText()).fields());
    SequencedMap<String, Word> keys = new LinkedHashMap<>();
    keys.put("dedicated", word("true"));
    keys.put("nvram-volume", word(ImpliedLayer.NVRAM.of(vm)));
    keys.put("tpm-volume", word(ImpliedLayer.TPM.of(vm)));
    return new KeyExpansion.Added(layers, volumes().stream().map(this::word).toList(), keys);
  }

  private String volumeOf(String disk) {
    return vm + "-" + disk;
  }

  private ImpliedKeys volume() {
    return ImpliedKeys.of("lv", disks.at()).with("over", ImpliedLayer.GROUP.of(vm));
  }

  private Word word(String text) {
    return new Word(disks.at(), text);
  }
}
