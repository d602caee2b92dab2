package io.cairn.graph;

import io.cairn.graph.name.LayerName;
import io.cairn.graph.unit.Size;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The roles of the volumes in a VM's {@code over} (decision 0043).
 *
 * @param images the initial content of further disks, as paths on the node
 * @param nvram the volume with the UEFI variables, which is no disk
 * @param tpm the volume with the TPM's state, which is no disk
 * @param isDedicated whether the volumes are alone on their DRBD resource, and are snapshotted and
 *     backed up as one
 */
public record VmVolumes(
    Map<LayerName, String> images,
    Optional<LayerName> nvram,
    Optional<LayerName> tpm,
    boolean isDedicated) {
  /** Two flash devices of OVMF must fit into 8 MiB; see {@code engine.machine.Ovmf}. */
  public static final Size NVRAM_SIZE = Size.mebibytes(4);

  /** Enough for an ext4 journal with blocks of 4 KiB (mke2fs(8), -J). */
  public static final Size TPM_SIZE = Size.mebibytes(16);

  public VmVolumes {
    images = Map.copyOf(images);
  }

  /** Whether the guest sees the volume as a disk. */
  public boolean isDisk(LayerName volume) {
    return Stream.concat(nvram.stream(), tpm.stream()).noneMatch(volume::equals);
  }
}
