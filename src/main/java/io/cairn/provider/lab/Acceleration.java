package io.cairn.provider.lab;

import io.cairn.provider.lab.local.LabFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The way in which QEMU runs a node's processor. */
enum Acceleration {
  /** Hardware virtualisation. */
  KVM("kvm", "host"),
  /**
   * Software emulation of a 2008 CPU. Newer models have wide registers, which the C library would
   * use and which cost more to emulate than they save, and extensions for which the kernel loads
   * and tests modules.
   */
  EMULATION("tcg", "Nehalem");

  /**
   * Native KVM finishes the probe in a tenth of a second. KVM nested in an emulator takes many
   * seconds, and its guests would be just as slow.
   */
  private static final long PROBE_MILLISECONDS = 2_000;

  private static final int PROBE_STATUS = 85;

  private final String word;
  private final String processor;

  Acceleration(String word, String processor) {
    this.word = word;
    this.processor = processor;
  }

  /** QEMU's name for the accelerator. */
  String word() {
    return word;
  }

  /** The CPU model that the node sees. */
  String processor() {
    return processor;
  }

  /**
   * The acceleration that works on this computer; probed once per boot.
   *
   * @param remembered the file that caches the result
   */
  static Acceleration of(Path remembered) {
    try {
      if (!virtualizes(Files.readString(Path.of("/proc/cpuinfo")))) {
        return EMULATION;
      }
      String boot = Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip() + " ";
      String known = Files.exists(remembered) ? Files.readString(remembered) : "";
      for (Acceleration acceleration : values()) {
        if (known.equals(boot + acceleration.word)) {
          return acceleration;
        }
      }
      Acceleration found = probe();
      Files.createDirectories(remembered.getParent());
      Files.writeString(remembered, boot + found.word);
      return found;
    } catch (IOException e) {
      throw new LabFailure("Could not find out whether KVM works on this computer", e);
    }
  }

  /**
   * Whether the CPU has the flag that KVM needs to run an unmodified kernel: {@code vmx} or {@code
   * svm} (proc_cpuinfo(5)). Without it {@code /dev/kvm} may still exist, provided by a software
   * hypervisor for specially built guests. There the probe passes, but Debian's kernel then stops
   * with a KVM internal error.
   *
   * @param cpuinfo the content of {@code /proc/cpuinfo}
   */
  static boolean virtualizes(String cpuinfo) {
    return cpuinfo
        .lines()
        .filter(line -> line.startsWith("flags"))
        .flatMap(line -> Arrays.stream(line.split("\\s+")))
        .anyMatch(flag -> flag.equals("vmx") || flag.equals("svm"));
  }

  /** Selects KVM if a test guest runs with it, and fast enough. */
  private static Acceleration probe() throws IOException {
    if (!Files.isWritable(Path.of("/dev/kvm"))) {
      return EMULATION;
    }
    Path sector = Files.createTempFile("cairn-probe", ".bin");
    try {
      Files.write(sector, bootSector());
      return runs(sector) ? KVM : EMULATION;
    } finally {
      Files.delete(sector);
    }
  }

  private static boolean runs(Path sector) throws IOException {
    Process process =
        new ProcessBuilder(
                List.of(
                    "qemu-system-x86_64",
                    "-machine",
                    "pc,accel=kvm",
                    "-m",
                    "32",
                    "-nodefaults",
                    "-no-user-config",
                    "-display",
                    "none",
                    "-device",
                    "isa-debug-exit,iobase=0x501,iosize=1",
                    "-drive",
                    "file=" + sector + ",format=raw,if=ide"))
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    try {
      boolean ended = process.waitFor(PROBE_MILLISECONDS, TimeUnit.MILLISECONDS);
      return ended && process.exitValue() == PROBE_STATUS;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    } finally {
      process.destroyForcibly();
    }
  }

  /**
   * {@code mov dx,0x501; mov al,42; out dx,al; hlt; jmp -3}: asks the debug-exit device to end QEMU
   * with status 2 x 42 + 1.
   */
  private static byte[] bootSector() {
    byte[] code = {
      (byte) 0xba, 0x01, 0x05, (byte) 0xb0, 0x2a, (byte) 0xee, (byte) 0xf4, (byte) 0xeb, (byte) 0xfd
    };
    byte[] sector = Arrays.copyOf(code, 512);
    sector[510] = 0x55;
    sector[511] = (byte) 0xaa;
    return sector;
  }
}
