package io.cairn.lab;

import java.util.List;

/** The disk image of guest/uefi.c, which boots only with UEFI. */
final class UefiGuest {
  private UefiGuest() {}

  /** Shell that writes the image to that path on a node. */
  static String install(Program program, String path) {
    String packed =
        program
            .run(
                List.of(
                    "sh", "-c", "sh scenarios/fixtures/uefi-disk.sh . | gzip | base64 --wrap=0"))
            .exits(0)
            .text()
            .strip();
    return "echo %s | base64 --decode | gunzip > %s".formatted(packed, path);
  }
}
