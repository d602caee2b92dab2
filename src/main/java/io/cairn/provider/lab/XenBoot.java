package io.cairn.provider.lab;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;

/**
 * The boot of a node whose /boot has Xen: Xen starts first and loads the kernel, as with Debian's
 * boot loader (/etc/default/grub.d/xen.cfg of xen-hypervisor-common).
 *
 * @param links a directory without spaces in its path, since QEMU ends a file name at the first
 *     space (hw/i386/multiboot.c)
 */
record XenBoot(BootDisk disk, Path links) {
  /**
   * Like the kernel's mitigations=off (xen-command-line, "spec-ctrl"). With page table isolation,
   * every entry into Xen empties the emulator's TLB twice.
   */
  private static final String OPTIONS = "spec-ctrl=no";

  /** Adapts the boot arguments to Xen, if the node's /boot has it. */
  List<String> over(List<String> arguments, String kernel) throws IOException {
    Optional<String> packed =
        disk.names().stream()
            .filter(name -> name.matches("xen-[0-9.]+-amd64\\.gz"))
            .max(Comparator.naturalOrder());
    if (packed.isEmpty()) {
      return arguments;
    }
    Path image = disk.directory().resolve("xen");
    Path vmlinuz = disk.kernel(kernel);
    disk.dump(packed.get(), image);
    try (InputStream in = new GZIPInputStream(Files.newInputStream(image))) {
      Path unpacked = Files.createTempFile(disk.directory(), "xen", "");
      Files.copy(in, unpacked, StandardCopyOption.REPLACE_EXISTING);
      Files.move(unpacked, image, StandardCopyOption.REPLACE_EXISTING);
    }

    List<String> changed = new ArrayList<>(arguments);
    String ofKernel = replace(changed, "-append", OPTIONS);
    replace(changed, "-kernel", image.toString());
    replace(
        changed,
        "-initrd",
        "%s %s,%s".formatted(link(vmlinuz), ofKernel.replace(",", ",,"), link(disk.initrd())));
    return changed;
  }

  /** Recreates the symbolic links of the last boot in a new socket directory. */
  void relink() throws IOException {
    link(disk.directory().resolve("vmlinuz"));
    link(disk.initrd());
  }

  private static String replace(List<String> arguments, String option, String value) {
    return arguments.set(arguments.indexOf(option) + 1, value);
  }

  private Path link(Path file) throws IOException {
    Path link = links.resolve(disk.directory().getFileName() + "-" + file.getFileName());
    Files.deleteIfExists(link);
    return Files.createSymbolicLink(link, file);
  }
}
