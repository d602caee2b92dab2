package io.cairn.provider.lab;

import io.cairn.graph.unit.Size;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The base VM of every node, without its own disks and NICs; a saved state belongs to such a
 * machine.
 */
record QemuMachine(NodeImage image, Acceleration acceleration, Size memory) {
  /**
   * One CPU, plus a hotplug slot that is never used. Up to version 8.0, QEMU omits the memory
   * barriers of a machine that can have only one CPU. Its devices run in other threads, and then
   * sometimes miss a request of the node, or the node misses its completion: the disk never answers
   * again (QEMU, c914d46d0a; seen with 7.2.22).
   */
  private static final String CPUS = "cpus=1,maxcpus=2";

  /** The node's own address on the NIC that leads to this computer; see resource customize. */
  private static final String INSIDE = "169.254.77.15";

  private static final String MANAGEMENT_MAC = "52:54:00:00:00:01";

  /** PCI slots 0 and 1 belong to the chipset, and 2 to 6 to the devices defined below. */
  static final int FIRST_FREE_SLOT = 7;

  static final int LAST_SLOT = 31;

  /** The way in which a machine uses its memory file. */
  enum MemoryUse {
    /** Writes go to the file; used to create a saved state. */
    WRITTEN("on"),
    /** Writes are private, and unmodified pages are shared with other nodes. */
    COPIED_ON_WRITE("off");

    private final String share;

    MemoryUse(String share) {
      this.share = share;
    }
  }

  /**
   * The files of one machine.
   *
   * @param system its system disk, in the format qcow2
   * @param console the log of the first serial port
   * @param pid QEMU's PID file
   * @param qmp QEMU's control socket
   */
  record Files(Path initrd, Path system, BootDisk boot, Path console, Path pid, Path qmp) {}

  /** The arguments for anonymous memory. */
  List<String> ownMemory() {
    return List.of("-object", "memory-backend-ram,id=ram,size=" + memory.bytes());
  }

  /** The arguments for file-backed memory. */
  List<String> memoryFile(Path file, MemoryUse use) {
    return List.of(
        "-object",
        "memory-backend-file,id=ram,size=%d,mem-path=%s,share=%s"
            .formatted(memory.bytes(), option(file), use.share));
  }

  /**
   * The QEMU arguments that all nodes share.
   *
   * <p>cache=unsafe: data that the node flushed is in this computer's page cache, and survives when
   * QEMU is killed; unflushed data may be lost, as in a power failure. Only the flush to this
   * computer's own disk is skipped, and that disk does not lose power (block/io.c of QEMU,
   * bdrv_co_flush).
   */
  List<String> arguments(Files files, int sshPort) {
    List<String> arguments = new ArrayList<>();
    arguments.addAll(List.of("qemu-system-x86_64", "-nodefaults", "-no-user-config"));
    arguments.addAll(
        List.of(
            "-machine",
            "pc,accel=%s,memory-backend=ram,usb=off,vmport=off".formatted(acceleration.word()),
            "-cpu",
            acceleration.processor(),
            "-smp",
            CPUS,
            "-m",
            "size=" + memory.bytes() / Size.mebibytes(1).bytes() + "M"));
    arguments.addAll(List.of("-display", "none", "-serial", "file:" + option(files.console())));
    arguments.addAll(
        List.of(
            "-kernel", image.kernel().toString(),
            "-initrd", files.initrd().toString()));
    arguments.addAll(
        List.of(
            "-drive",
            "if=none,id=system,file=%s,format=qcow2,cache=unsafe,discard=unmap"
                .formatted(option(files.system())),
            "-device",
            "virtio-blk-pci,drive=system,serial=system,bus=pci.0,addr=3"));
    arguments.addAll(
        List.of(
            "-drive",
            "if=none,id=boot,file=%s,format=raw,cache=unsafe"
                .formatted(option(files.boot().path())),
            "-device",
            "virtio-blk-pci,drive=boot,serial=boot,bus=pci.0,addr=6"));
    arguments.addAll(
        List.of(
            "-object",
            "rng-random,id=random,filename=/dev/urandom",
            "-device",
            "virtio-rng-pci,rng=random,bus=pci.0,addr=4"));
    arguments.addAll(
        List.of(
            "-netdev",
            "user,id=lab0,ipv6=off,net=169.254.77.0/24,host=169.254.77.2,restrict=on,hostfwd=tcp:127.0.0.1:%d-%s:22"
                .formatted(sshPort, INSIDE),
            "-device",
            "virtio-net-pci,netdev=lab0,mac=%s,bus=pci.0,addr=5".formatted(MANAGEMENT_MAC)));
    // a hardware watchdog, as servers have one; when it expires, it resets the machine
    arguments.addAll(List.of("-device", "i6300esb,bus=pci.0,addr=2"));
    arguments.addAll(List.of("-qmp", "unix:" + option(files.qmp()) + ",server=on,wait=off"));
    arguments.addAll(List.of("-daemonize", "-pidfile", files.pid().toString()));
    return arguments;
  }

  /**
   * The kernel arguments, most of which shorten the boot.
   *
   * <p>norandmaps: the emulator caches translated code by address, so with address space
   * randomization it translates a program again at every start; that took three quarters of a short
   * program's run time.
   *
   * <p>clocksource=hpet: QEMU drives the HPET from this computer's clock. The TSC frequency is
   * calibrated at boot, and under load is wrong by a factor of several. Reading the clock takes 1.5
   * instead of 0.7 microseconds.
   */
  static List<String> kernelArguments(List<LabVmSpec.Card> nics) {
    String names =
        nics.stream()
            .map(nic -> " cairn.nic=" + nic.mac() + "," + nic.name())
            .collect(Collectors.joining());
    return List.of(
        "-append",
        "root=/dev/disk/by-id/virtio-system ro console=ttyS0 quiet loglevel=3 systemd.show_status=no 8250.nr_uarts=2 net.ifnames=0"
            + " mitigations=off norandmaps cryptomgr.notests no_timer_check clocksource=hpet"
            + " random.trust_cpu=on audit=0 panic=-1 cairn.nic="
            + MANAGEMENT_MAC
            + ",lab0"
            + names);
  }

  /** A path as part of an option: a comma in it is written twice (qemu(1)). */
  static String option(Path path) {
    return path.toString().replace(",", ",,");
  }
}
