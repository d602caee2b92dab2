package io.cairn.engine.filesystem;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Context;
import io.cairn.contract.Health;
import io.cairn.contract.LayerState;
import io.cairn.contract.Stack;
import io.cairn.contract.fact.Probe;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.NodeName;
import io.cairn.provider.lab.local.LocalCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.aggregator.ArgumentsAccessor;
import org.junit.jupiter.params.provider.CsvSource;

/** The probes and the alert, on real file systems in image files. Needs root. */
@Tag("slow")
class FileSystemDamageTest {
  private static final FileSystemEngine ENGINE = new FileSystemEngine();
  private static final NodeName NODE = new NodeName("n1");
  private static final String SCRIPT =
      """
      mount --bind "$1" /srv
      cd /srv
      PATH=$PATH:/usr/sbin
      error() { echo test > "/sys/fs/ext4/$(basename "$(findmnt -n -o SOURCE "$PWD/data")")/trigger_fs_error"; sync -f data || :; }
      offline() { umount data; "$@" image; mount image data; }
      corrupt() { printf x | dd of=image bs=1 conv=notrunc seek="$(head -c 128M image | grep -a -b -o -m 1 payload | cut -d : -f 1)"; }
      bad_block() { yes payload | head -c 8192 > data/file; offline corrupt; ! cat data/file; }
      break_directory() { xfs_db -x -c "inode $inode" -c 'dblock 0' -c 'write -c bhdr.hdr.magic 0' "$1"; }
      bad_directory() { mkdir data/directory; (cd data/directory; touch $(seq 100)); inode=$(stat -c %i data/directory); offline break_directory; ! ls data/directory; }
      fill() { fallocate --length $(($(df --output=avail data | tail -n 1) - $1))K data/file; }
      mkdir data
      truncate --size 320M image
      "mkfs.$2" -q image
      mount image data
      eval "$3"
      findmnt -n -o OPTIONS --mountpoint "$PWD/data" > options
      for probe in *.probe; do sh "$probe" > "$probe.out" || :; done
      sh alert > alert.out
      umount "$PWD/data"
      sh alert > unmounted.out
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      ext4  | rw | :                                              | OK       | ''          | ''
      xfs   | rw | :                                              | OK       | ''          | ''
      btrfs | rw | :                                              | OK       | ''          | ''
      ext4  | ro | mount -o remount,ro data                       | OK       | ''          | ''
      ext4  | rw | mount -o remount,errors=remount-ro data        | OK       | ''          | ''
      ext4  | rw | error; offline :                               | DEGRADED | FS-14       | Errors .*: 1.
      ext4  | rw | error; offline e2fsck -f -y                    | OK       | ''          | ''
      ext4  | rw | offline tune2fs -E force_fsck                  | DEGRADED | FS-14       | ''
      ext4  | rw | mount -o remount,errors=remount-ro data; error | FAILED   | FS-.. FS-14 | /.*
      ext4  | rw | xfs_io -x -c shutdown data                     | FAILED   | FS-15       | .* has shut down.*
      xfs   | rw | xfs_io -x -c shutdown data                     | FAILED   | FS-15       | .* has shut down.*
      xfs   | rw | bad_directory                                  | DEGRADED | FS-17       | XFS has detected corruption .*
      xfs   | rw | bad_directory; offline xfs_repair              | OK       | ''          | ''
      ext4  | rw | fill 2000                                      | DEGRADED | FS-16       | Only .* KiB are free.*
      ext4  | rw | fill 20000                                     | OK       | ''          | ''
      btrfs | rw | mount -o remount,ro data                       | FAILED   | FS-07       | .* is read-only.
      btrfs | rw | bad_block                                      | DEGRADED | FS-08       | Errors .*: corruption_errs .*
      """)
  void reportsWhatTheKernelHasNoticed(ArgumentsAccessor row, @TempDir Path folder)
      throws IOException {
    List<String> cells = row.toList().stream().map(String::valueOf).toList();
    Context context = surveyAfter(cells.get(0), cells.get(1), cells.get(2), folder);

    LayerState state = ENGINE.states(context).getFirst();

    assertThat(String.join(" ", state.findings().stream().map(Finding::code).toList()))
        .matches(cells.get(4));
    assertThat(state.health()).isEqualTo(Health.valueOf(cells.get(3)));
    assertThat(Files.readString(folder.resolve("alert.out")).strip()).matches(cells.get(5));
    assertThat(folder.resolve("unmounted.out")).isEmptyFile();
    assertThat(ENGINE.check(context)).as("the findings that refuse a plan").isEmpty();
  }

  private static Context surveyAfter(String format, String option, String fault, Path folder)
      throws IOException {
    Stack stack =
        Stack.of(
                "data: { type: %s, over: /dev/disk/by-id/virtio-data, nodes: [n1], mount: /srv/data, options: [%s] }"
                    .formatted(format, option))
            .with(ENGINE);
    Cluster cluster = stack.context().cluster();
    List<Probe> probes =
        ENGINE.probes(cluster, NODE).stream()
            .filter(probe -> probe.name().matches("filesystem:.*:data"))
            .toList();
    for (Probe probe : probes) {
      Files.writeString(
          folder.resolve(probe.name() + ".probe"), "unit() { :; }\n" + probe.script());
    }
    Files.writeString(
        folder.resolve("alert"),
        ENGINE.alerts(NODE, cluster).stream()
            .map(alert -> "(\n" + alert.script() + "\n)\n")
            .collect(Collectors.joining()));
    LocalCommand.Result result =
        LocalCommand.of(
                "unshare", "--mount", "sh", "-euc", SCRIPT, "sh", folder.toString(), format, fault)
            .run(_ -> {});
    assertThat(result.status()).as(result.output()).isZero();
    stack
        .node("n1")
        .disk("/dev/vdb", "320M")
        .link("/dev/disk/by-id/virtio-data", "/dev/vdb")
        .mount(
            "/srv/data", "/dev/vdb", format, Files.readString(folder.resolve("options")).strip());
    for (Probe probe : probes) {
      stack
          .node("n1")
          .reply(probe.name(), Files.readString(folder.resolve(probe.name() + ".probe.out")));
    }
    return stack.context();
  }

  @Test
  void watchesTheFileSystemOfAContainerOnItsOwnVolume() {
    Stack stack =
        Stack.of(
            """
        r0: { type: drbd, over: /dev/disk/by-id/virtio-data, nodes: [n1, n2] }
        shop: { type: lxc, over: r0, image: debian/13 }
        """);

    assertThat(ENGINE.alerts(NODE, stack.context().cluster()))
        .extracting(alert -> alert.layer().text())
        .containsExactly("shop-data", "shop-data");
  }
}
