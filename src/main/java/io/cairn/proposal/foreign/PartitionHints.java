package io.cairn.proposal.foreign;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;

/**
 * What the partition table of a boot disk suggests about its VM (UEFI specification 2.10, chapter
 * 5).
 */
public record PartitionHints(boolean hasTable, boolean needsUefi, boolean isWindows) {
  // type GUIDs in the byte order of the disk
  private static final String EFI_SYSTEM = "28732ac11ff8d211ba4b00a0c93ec93b";
  private static final String BIOS_BOOT = "4861682149646f6e744e656564454649";
  private static final String MICROSOFT_RESERVED = "16e3c9e35c0bb84d817df92df00215ae";

  private static final int SECTOR = 512;

  /** The hints in the first 20 KiB of a disk. */
  public static PartitionHints of(byte[] start) {
    byte[] disk = Arrays.copyOf(start, 34 * SECTOR);
    HexFormat hex = HexFormat.of();
    // the status and the type of each entry
    List<String> mbr =
        IntStream.range(0, 4)
            .map(index -> 446 + 16 * index)
            .mapToObj(at -> hex.toHexDigits(disk[at]) + hex.toHexDigits(disk[at + 4]))
            .toList();
    List<String> gpt =
        IntStream.range(0, mbr.stream().anyMatch(entry -> entry.endsWith("ee")) ? 128 : 0)
            .map(index -> 2 * SECTOR + 128 * index)
            .mapToObj(at -> hex.formatHex(disk, at, at + 16))
            .toList();
    return new PartitionHints(
        hex.formatHex(disk, 510, SECTOR).equals("55aa")
            && mbr.stream().anyMatch(entry -> entry.matches("[08]0(?!00)..")),
        (gpt.contains(EFI_SYSTEM) && !gpt.contains(BIOS_BOOT)) || mbr.contains("00ef"),
        gpt.contains(MICROSOFT_RESERVED) || mbr.contains("8007"));
  }
}
