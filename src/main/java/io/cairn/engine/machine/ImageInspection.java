package io.cairn.engine.machine;

import io.cairn.graph.VmType;
import io.cairn.graph.unit.Size;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.List;

/**
 * The scripts that read an exported VM where it lies, with the same checks as {@code apply}. They
 * change nothing, and need qemu-img.
 */
public final class ImageInspection {
  /** Far more than a descriptor with its license texts. */
  private static final int LARGEST_DESCRIPTOR = 4 << 20;

  private ImageInspection() {}

  /**
   * An OVF descriptor.
   *
   * @param directory the path to which its file names are relative, with a final slash
   */
  public record Descriptor(String directory, String base64) {
    public static Descriptor parse(String out) {
      List<String> lines = out.lines().toList();
      return new Descriptor(lines.getFirst(), String.join("", lines.subList(1, lines.size())));
    }
  }

  /**
   * A disk image.
   *
   * @param format as qemu-img names it
   * @param base64 the start of the disk, with its partition table
   */
  public record Disk(String format, Size size, String base64) {
    public static Disk parse(String out) {
      String[] words = out.strip().split("\\s+");
      return new Disk(words[0], new Size(Long.parseLong(words[1])), words[2]);
    }
  }

  /** Prints the {@link Descriptor} of an OVA archive, or of an OVF file. */
  public static String descriptor(String path) {
    return script("print_descriptor " + Shell.quote(path));
  }

  /**
   * Prints a {@link Disk}.
   *
   * @param image a value for {@code image}
   * @param directory the directory that the image's file must be in or below
   */
  public static String disk(String image, String directory) {
    VmImage parsed = VmImage.of(image);
    return script(
        "require_below %s\n%s\nprint_disk"
            .formatted(
                Shell.join(List.of(directory, parsed.requiredFile().orElseThrow())),
                parsed.open(VmType.KVM)));
  }

  private static String script(String commands) {
    return "set -eu\n"
        + VmImage.FUNCTIONS
        + Script.resource(ImageInspection.class, "inspect-image.sh")
            .with("largest", LARGEST_DESCRIPTOR)
            .text()
        + commands
        + "\n";
  }
}
