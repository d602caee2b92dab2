package io.cairn.app;

import io.cairn.app.port.UserException;
import io.cairn.engine.machine.ImageInspection;
import io.cairn.graph.VirtualMachine;
import io.cairn.host.Host;
import io.cairn.host.ScriptOutcome;
import io.cairn.proposal.VmProposal;
import io.cairn.proposal.foreign.ForeignVm;
import io.cairn.proposal.foreign.OvfDescriptor;
import io.cairn.proposal.foreign.PartitionHints;
import io.cairn.shell.Printable;
import io.cairn.shell.Reply;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * An exported VM, on this computer or on a node.
 *
 * @param path the absolute path of its OVA archive, OVF descriptor or disk image
 * @param shell runs a script there, and returns its output
 */
record VmSource(String path, UnaryOperator<String> shell) {
  /**
   * The VM with its disks.
   *
   * @param disks with their paths at the source
   */
  record Contents(ForeignVm vm, List<VmProposal.Disk> disks, PartitionHints hints) {}

  static VmSource local(String path) {
    return new VmSource(
        Path.of(path).toAbsolutePath().normalize().toString(),
        script -> output(runLocally(script)));
  }

  static VmSource on(Host host, String path) {
    return new VmSource(
        path,
        script ->
            switch (host.run(script, "", _ -> {})) {
              case ScriptOutcome.Ended(var reply) -> output(reply);
              case ScriptOutcome.Lost lost ->
                  throw new UserException(host.node() + ": " + lost.why());
            });
  }

  String directory() {
    return path.substring(0, path.lastIndexOf('/') + 1);
  }

  Contents read() {
    if (path.matches(".*\\.(ova|OVA|ovf|OVF)")) {
      ImageInspection.Descriptor descriptor =
          ImageInspection.Descriptor.parse(shell.apply(ImageInspection.descriptor(path)));
      try {
        return measure(
            OvfDescriptor.read(Base64.getDecoder().decode(descriptor.base64())),
            descriptor.directory(),
            directory());
      } catch (OvfDescriptor.Unreadable e) {
        throw new UserException(
            Printable.line(path + " cannot be imported: " + e.getMessage() + "."), e);
      }
    }
    if (!path.matches("(?i).*\\.(vmdk|vhdx|qcow2|raw|img)")) {
      throw new UserException(
          Printable.line(path)
              + " does not end in .ova, .ovf, .vmdk, .vhdx, .qcow2, .raw or .img. Convert another disk format with 'qemu-img convert'.");
    }
    return measure(ForeignVm.ofDisk(path.substring(directory().length())), directory(), "/");
  }

  /**
   * The names of the disks are relative to {@code base}, and their files lie below {@code root}.
   */
  private Contents measure(ForeignVm vm, String base, String root) {
    List<VmProposal.Disk> disks = new ArrayList<>();
    List<PartitionHints> hints = new ArrayList<>();
    for (ForeignVm.Disk disk : vm.disks()) {
      switch (disk) {
        case ForeignVm.Disk.Empty(var size) ->
            disks.add(new VmProposal.Disk(Optional.empty(), "", size));
        case ForeignVm.Disk.Stored(var file) -> {
          if (VirtualMachine.isInstaller(file)) {
            throw new UserException(Printable.line(file) + " is a CD, but is described as a disk.");
          }
          // the archive itself may be a link
          String below = base.startsWith(path + "/") ? "/" : root;
          ImageInspection.Disk seen =
              ImageInspection.Disk.parse(shell.apply(ImageInspection.disk(base + file, below)));
          disks.add(new VmProposal.Disk(Optional.of(base + file), seen.format(), seen.size()));
          hints.add(PartitionHints.of(Base64.getDecoder().decode(seen.base64())));
        }
      }
    }
    if (!hints.getFirst().hasTable()) {
      throw new UserException(
          Printable.line(disks.getFirst().image().orElseThrow())
              + " has no partition table, so a VM cannot boot from it.");
    }
    return new Contents(vm, disks, hints.getFirst());
  }

  private static String output(Reply reply) {
    if (!reply.ok()) {
      throw new UserException(Printable.text(reply.err().strip()));
    }
    return reply.out();
  }

  /** The script goes through standard input, where no locale changes the bytes of a file name. */
  private static Reply runLocally(String script) {
    try {
      Path errors = Files.createTempFile("cairn-import", ".err");
      try {
        Process process = new ProcessBuilder("sh").redirectError(errors.toFile()).start();
        try (Writer input = process.outputWriter(StandardCharsets.UTF_8)) {
          input.write("{\n" + script + "} < /dev/null\n");
        }
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Reply(
            process.waitFor(), out, new String(Files.readAllBytes(errors), StandardCharsets.UTF_8));
      } finally {
        Files.delete(errors);
      }
    } catch (IOException e) {
      throw new UserException("the image cannot be read: " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UserException("interrupted.", e);
    }
  }
}
