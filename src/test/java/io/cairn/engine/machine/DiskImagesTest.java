package io.cairn.engine.machine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Stack;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.LayerName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The step that writes the images of two disks, with the real qemu-img on loop devices. */
@Tag("slow")
final class DiskImagesTest {
  /** Each loop device is detached when the shell ends (losetup(8), --detach). */
  private static final String SETUP =
      """
      PATH=$PWD:$PATH:/usr/sbin
      progress() { echo "$*"; }
      { perl -e 'print pack("x446 C x3 C x3 V V x48 n", 0x80, 0x83, 2048, 2048, 0x55aa)'; head -c 4193792 /dev/urandom; } > boot.raw
      head -c 4M /dev/urandom > data.raw
      qemu-img convert -O vmdk -o subformat=streamOptimized boot.raw 'a,1.vmdk'
      qemu-img convert -O vhdx data.raw data.vhdx
      tar --create --file=a.ova 'a,1.vmdk'
      truncate --size=4M boot.img data.img
      boot=$(losetup --find --show boot.img) data=$(losetup --find --show data.img)
      exec 5< "$boot" 6< "$data"
      losetup --detach "$boot" "$data"
      step() { sed "s|/dev/BOOT|$boot|g; s|/dev/DATA|$data|g; 1i progress() { :; }" step.sh | sh -eu; }
      fail_on() { printf '#!/bin/sh\\ncase "$1 $*" in convert*%s) exit 1 ;; esac\\nexec /usr/bin/qemu-img "$@"\\n' "$1" > qemu-img; chmod +x qemu-img; }
      """;

  private final Path directory;

  DiskImagesTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
    Stack stack =
        Stack.of(
            """
            vg: { type: vg, over: /dev/disk/by-id/virtio-data }
            web: { type: kvm, storage: { over: vg, disks: { system: 4M, data: 4M } }, image: "%1$s/a.ova/a,1.vmdk", images: { web-data: %1$s/data.vhdx } }
            """
                .formatted(directory));
    DiskImages images =
        new DiskImages(
            (VirtualMachine) stack.layer("web"),
            new DevicePath("/dev/BOOT"),
            List.of(
                new FurtherDisk(
                    new LayerName("web-data"), "data", "vdc", new DevicePath("/dev/DATA"))));
    Files.writeString(
        directory.resolve("step.sh"),
        images.areWritable().stream()
                .map(guard -> "(" + guard.test().toShell() + "\n)\n")
                .collect(Collectors.joining())
            + images.write().toShell());
  }

  private String run(String script) throws Exception {
    Process process =
        new ProcessBuilder("sh", "-euc", SETUP + script)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }

  @Test
  void writesBothDisksOnce() throws Exception {
    run("step; cmp $boot boot.raw; cmp $data data.raw; ! step");
  }

  @ParameterizedTest
  @ValueSource(strings = {"$data", "$boot"})
  void completesAnInterruptedRun(String device) throws Exception {
    run(
        """
        fail_on %s
        if step; then exit 1; fi
        head -c 4096 $boot | grep -q -a 'not finished'
        rm qemu-img
        # the VM was exported again
        head -c 4M /dev/urandom > data.raw; qemu-img convert -O vhdx data.raw data.vhdx
        step; cmp $boot boot.raw; cmp $data data.raw"""
            .formatted(device));
  }

  @Test
  void writesNothingIfAFurtherDiskHasData() throws Exception {
    run(
        "echo mine > $data; if step; then exit 1; fi; head -c 4 $data | grep -q mine; cmp --bytes=4M $boot /dev/zero");
  }

  @Test
  void keepsAFileSystemThatAppearsAfterAnInterruption() throws Exception {
    assertThat(
            run(
                "fail_on $data; step || rm qemu-img; mkfs.ext4 -q $data; cp $data kept; step; cmp $data kept"))
        .contains("web-data has data already");
  }

  @Test
  void writesNothingIfAnImageIsTooLarge() throws Exception {
    assertThat(
            run(
                "qemu-img create -q -f vhdx data.vhdx 8M; if step; then exit 1; fi; cmp --bytes=4M $boot /dev/zero"))
        .contains("is a disk of 8388608 bytes");
  }
}
