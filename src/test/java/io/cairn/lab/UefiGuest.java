package io.cairn.lab;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.GZIPOutputStream;

/** The disk image of guest/uefi.c, which boots only with UEFI. */
final class UefiGuest {
  private static final int SECTOR = 512;

  /** The offset of the EFI system partition, and also its size. */
  private static final int MIB = 1 << 20;

  private static final int CLUSTER = 32 * SECTOR;

  private UefiGuest() {}

  /** Shell that writes the image to that path on a node. */
  static String install(Program program, Path work, String path) throws IOException {
    String object = work.resolve("uefi.o").toString();
    Path loader = work.resolve("uefi.efi");
    String compile =
        "gcc -std=c17 -O -fpie -ffreestanding -fno-stack-protector -mno-red-zone -fno-ident -fno-asynchronous-unwind-tables -c src/test/resources/guest/uefi.c -o \"$1\"";
    String link = "ld -m i386pep --subsystem 10 --entry start --strip-all \"$1\" -o \"$2\"";
    program
        .run(List.of("sh", "-c", compile + " && " + link, "sh", object, loader.toString()))
        .exits(0);
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
      out.write(disk(Files.readAllBytes(loader)));
    }
    return "echo %s | base64 --decode | gunzip > %s"
        .formatted(Base64.getEncoder().encodeToString(packed.toByteArray()), path);
  }

  /** An MBR, and a FAT12 whose clusters 2 to 4 are EFI, EFI/BOOT and EFI/BOOT/BOOTX64.EFI. */
  private static byte[] disk(byte[] loader) {
    ByteBuffer disk = ByteBuffer.allocate(2 * MIB).order(ByteOrder.LITTLE_ENDIAN);
    HexFormat hex = HexFormat.of();
    disk.put(446, hex.parseHex("00000000ef0000000008000000080000")).put(510, hex.parseHex("55aa"));
    // one reserved sector, one FAT of one sector, and a root directory of one sector
    disk.put(MIB, hex.parseHex("eb3c90202020202020202000022001000110000008f80100"));
    disk.put(MIB + 510, hex.parseHex("55aa"));
    disk.put(MIB + SECTOR, hex.parseHex("f8ffffffffffff0f"));
    int data = MIB + 3 * SECTOR;
    entry(disk.position(MIB + 2 * SECTOR), "EFI        ", 2, 0);
    entry(disk.position(data), "BOOT       ", 3, 0);
    entry(disk.position(data + CLUSTER), "BOOTX64 EFI", 4, loader.length);
    return disk.put(data + 2 * CLUSTER, loader).array();
  }

  /** A directory entry; with the size 0, of a directory. */
  private static void entry(ByteBuffer at, String name, int cluster, int size) {
    at.put(name.getBytes(US_ASCII)).put((byte) (size == 0 ? 0x10 : 0x20)).put(new byte[14]);
    at.putShort((short) cluster).putInt(size);
  }
}
