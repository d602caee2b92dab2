package io.cairn.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code cairn destroy --machines} in its own process, with a stand-in for openstack(1). */
class DestroyInstancesTest {
  private static final String OPENSTACK =
      """
      #!/bin/sh
      echo "$*" >> calls
      case $* in
        *' volume list '*) echo '[{"ID": "v1", "Name": "cairn-shop-web1-www", "Properties": {"cairn": "shop"}}]' ;;
        *) echo '[]' ;;
      esac
      """;

  private final Path directory;

  DestroyInstancesTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
    Files.setPosixFilePermissions(
        Files.writeString(directory.resolve("openstack"), OPENSTACK),
        PosixFilePermissions.fromString("rwx------"));
    Files.writeString(
        directory.resolve("cluster.yaml"),
        """
        cluster: shop
        provider:
          openstack: { cloud: shop, image: debian-13, flavor: m1.medium }
        nodes:
          web1: { disks: { www: 1G } }
        layers:
          www: { type: ext4, over: /dev/disk/by-id/virtio-www, mount: /srv/www }
        """);
  }

  @Test
  void dryRunDeletesNothingEvenWithYes() throws Exception {
    assertThat(destroy("--yes", "--dry-run")).isEqualTo(2);
    assertThat(directory.resolve("output")).content().contains("web1-www");
    assertThat(directory.resolve("calls")).content().doesNotContain("delete");

    assertThat(destroy("--yes")).isZero();
    assertThat(directory.resolve("calls")).content().contains("volume delete v1");
  }

  private int destroy(String... options) throws Exception {
    List<String> argv = new ArrayList<>();
    argv.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    argv.addAll(List.of("-XX:TieredStopAtLevel=1", "-cp", classPath(), Cairn.class.getName()));
    argv.addAll(List.of("destroy", "--machines", "shop"));
    argv.addAll(List.of(options));
    ProcessBuilder cairn =
        new ProcessBuilder(argv)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("output").toFile());
    cairn.environment().put("PATH", directory + ":/usr/bin:/bin");
    cairn.environment().put("XDG_STATE_HOME", directory.toString());
    return cairn.start().waitFor();
  }

  private static String classPath() {
    return Stream.of(System.getProperty("java.class.path").split(":"))
        .map(entry -> Path.of(entry).toAbsolutePath().toString())
        .collect(Collectors.joining(":"));
  }
}
