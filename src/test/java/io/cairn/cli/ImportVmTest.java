package io.cairn.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.Golden;
import io.cairn.app.session.AllEngines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code cairn import vm} on local files, with the real qemu-img and tar. */
class ImportVmTest {
  private static final String FILE =
      """
      cluster: c
      nodes:
        n1: { ssh: root@10.1.0.5, address: 10.0.254.1 }
        n2: { ssh: root@10.1.0.6, address: 10.0.254.2 }
      networks:
        replication: { subnet: 10.0.254.0/30, interface: eth1 }
        lan: { subnet: 10.1.0.0/24, interface: eth0, bridge: br0 }
      layers:
          # the storage
          vg: { type: vg, over: /dev/disk/by-id/virtio-data }

      # no fencing yet
      failover: manual
      """;

  /** system.raw has an MBR with one partition, of the type that the function gets. */
  private static final String SHELL =
      """
      partition() { perl -e 'print pack("x446 H2 x3 H2 x59 n", @ARGV, 0x55aa)' "$@" | dd of=system.raw conv=notrunc status=none; }
      export_disks() {
        qemu-img convert -O vmdk -o subformat=streamOptimized system.raw 'Shop app-disk1.vmdk'
        qemu-img create -q -f vmdk -o subformat=streamOptimized 'Shop app-disk2.vmdk' 6M
      }
      truncate --size=8M system.raw
      partition 80 83
      """;

  private final Path directory;
  private final Path file;

  ImportVmTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
    file = Files.writeString(directory.resolve("cluster.yaml"), FILE);
    Files.copy(Path.of("src/test/resources/ovf/shop.ovf"), directory.resolve("shop.ovf"));
  }

  private void prepare(String script) throws Exception {
    Process process =
        new ProcessBuilder("sh", "-euc", SHELL + script)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
  }

  private Typed importVm(String source, String... options) {
    return Typed.run(
        AllEngines.build(),
        (_, _) -> {
          throw new AssertionError("no node is needed");
        },
        Stream.concat(
                Stream.of(
                    "import", "vm", directory.resolve(source).toString(), "-f", file.toString()),
                Stream.of(options))
            .toArray(String[]::new));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--format=ustar shop.ovf Shop*",
        "--format=pax shop.ovf Shop*",
        "./Shop* ./shop.ovf"
      })
  void addsAnOvaAfterTheLastLayer(String arguments) throws Exception {
    prepare("export_disks; tar --create --file=shop.ova " + arguments);

    Typed typed = importVm("shop.ova");

    assertThat(typed.exit()).as(typed.err()).isZero();
    assertThat(typed.out()).contains("scp://root@10.1.0.5//srv/import/shop/");
    Golden.check("import-vm/cluster.yaml", Files.readString(file));
    assertThat(directory.resolve("cluster.yaml.before-import")).hasContent(FILE);
  }

  @Test
  void keepsTheLineEndsOfWindows() throws Exception {
    prepare("export_disks");
    Files.writeString(file, FILE.replace("\n", "\r\n"));

    assertThat(importVm("shop.ovf").exit()).isZero();

    assertThat(Files.readString(file)).contains("shop-data1: ").doesNotContainPattern("[^\r]\n");
  }

  @Test
  void aSecondImportIsRefused() throws Exception {
    prepare("export_disks");
    importVm("shop.ovf");
    String once = Files.readString(file);

    assertThat(importVm("shop.ovf").err()).contains("--name");
    assertThat(importVm("shop.ovf", "--name", "copy").err()).contains("FILE-289");
    assertThat(file).hasContent(once);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "qemu-img convert -O qcow2 system.raw a.qcow2 | a.qcow2 | bus: virtio",
        "qemu-img create -q -f qcow2 -b system.raw -F raw a.qcow2 | a.qcow2 | size: 12M",
        "qemu-img convert -O vmdk -o subformat=monolithicFlat system.raw a.vmdk | a.vmdk | bus: sata",
        "partition 80 07; qemu-img convert -O vhdx system.raw 'a, b.vhdx' | a, b.vhdx | os: windows",
        "partition 00 ef | system.raw | disks: { system: 8M }"
      })
  void readsASingleDisk(String script, String source, String line) throws Exception {
    prepare(script);

    Typed typed = importVm(source, "--dry-run");

    assertThat(typed.out())
        .as(typed.err())
        .contains(line, "Guessed", "The cluster file was not changed.");
    assertThat(file).hasContent(FILE);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "mkdir a; qemu-img create -q -f qcow2 -b ../system.raw -F raw a/a.qcow2 | a/a.qcow2 | not a file in the same directory",
        "mkdir a; ln -s ../system.raw a/b; qemu-img create -q -f qcow2 -b b -F raw a/a.qcow2 | a/a.qcow2 | not a file in the same directory",
        "mkdir a; qemu-img create -q -f qcow2 -b ../system.raw -F raw a/b; qemu-img create -q -f qcow2 -b b -F qcow2 a/a.img | a/a.img | not a file in the same directory",
        "qemu-img create -q -f qcow2 -o data_file=$PWD/b a.qcow2 8M | a.qcow2 | its data in another file",
        "qemu-img convert -O vmdk -o subformat=monolithicFlat system.raw a.vmdk; mkdir a; sed s,a-flat,../a-flat, a.vmdk > a/a.vmdk | a/a.vmdk | not a file in the same directory",
        "export_disks; qemu-img create -q -f vmdk -o subformat=monolithicFlat b.vmdk 8M; sed s,b-flat,$PWD/b-flat, b.vmdk > 'Shop app-disk2.vmdk'; truncate --size=1K Shop*2.vmdk; tar -cf a.ova shop.ovf Shop* | a.ova | refers to other files",
        "export_disks; mkdir a; mv shop.ovf Shop*1.vmdk a; ln -s '../Shop app-disk2.vmdk' a | a/shop.ovf | a link that leads out",
        "export_disks; mkdir a; cd a; tar -cPf ../a.ova ../system.raw; cd ..; tar -rPf a.ova shop.ovf Shop* | a.ova | may lead out of the archive",
        "export_disks; ln -s / link; tar -cf a.ova shop.ovf Shop* link | a.ova | may lead out of the archive",
        "export_disks; tar -cf a.ova shop.ovf Shop*1.vmdk | a.ova | does not contain Shop app-disk2.vmdk",
        "export_disks; tar -cf a.ova shop.ovf Shop*; truncate --size=40K a.ova | a.ova | not a complete OVA",
        "export_disks; tar -czf a.ova shop.ovf Shop* | a.ova | cannot be read in place",
        "head -c 4M /dev/urandom >> system.raw; qemu-img convert -O qcow2 system.raw a.qcow2; truncate --size=2M a.qcow2 | a.qcow2 | incomplete or damaged",
        "head -c 4M /dev/urandom >> system.raw; qemu-img convert -O vmdk system.raw a.vmdk; truncate --size=2M a.vmdk | a.vmdk | incomplete or damaged",
        "qemu-img convert -O vmdk -o subformat=monolithicFlat system.raw a.vmdk; truncate --size=2M a-flat.vmdk | a.vmdk | an incomplete extent",
        "qemu-img convert -O vmdk system.raw a.vmdk; touch a-000001.vmdk | a.vmdk | lacks the changes in",
        "qemu-img convert -O vhdx system.raw a.vhdx; touch a_0C1D.avhdx | a.vhdx | lacks the changes in",
        "truncate --size=8M a.qcow2 | a.qcow2 | damaged, or not a disk image",
        "gzip -c system.raw > a.vmdk | a.vmdk | damaged, compressed",
        "truncate --size=8M a.raw | a.raw | no partition table",
        ": | a.vdi | does not end in",
        ": | a.vmdk | not a readable file"
      })
  void refusesWithTheCause(String script, String source, String cause) throws Exception {
    prepare(script);

    Typed typed = importVm(source);

    assertThat(typed.exit()).isOne();
    assertThat(typed.err()).contains(cause);
    assertThat(file).hasContent(FILE);
  }
}
