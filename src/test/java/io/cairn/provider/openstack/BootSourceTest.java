package io.cairn.provider.openstack;

import static io.cairn.provider.openstack.Project.commands;
import static io.cairn.shell.Jackson.JSON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cairn.provider.openstack.CloudFacts.Kind;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Root volumes and disk buses. */
class BootSourceTest {
  private static final String ROOT = "cairn-shop-web1:root";
  private static final String ID = "795b006f-a89a-46c2-9532-600daf497ee6";

  private static Project project(String keys) {
    return new Project(
        """
        cluster: shop
        provider: { openstack: { cloud: shop, image: debian-13, flavor: m1.small, %s } }
        nodes: { web1: { flavor: c1 } }
        """
            .formatted(keys));
  }

  /** The commands for the instance and its root volume, up to the flavor. */
  private static List<String> boot(Project project, Map<String, ?> image, int disk) {
    return commands(project.steps(image, disk)).stream()
        .filter(command -> command.matches("(volume|server) create .*"))
        .map(command -> command.replaceFirst(" --flavor .*", ""))
        .toList();
  }

  @Test
  void bootsFromTheFlavorsDiskIfItHasOne() {
    assertThat(boot(project(""), Map.of(), 10)).containsExactly("server create --image debian-13");
  }

  @ParameterizedTest
  @CsvSource({"min_disk, 0, 20", "min_disk, 30, 30", "virtual_size, 26843545601, 26"})
  void givesAFlavorWithoutADiskAVolumeThatHoldsTheImage(String key, long value, int size) {
    assertThat(boot(project(""), Map.of(key, value), 0))
        .containsExactly(
            "volume create --size %d --image debian-13 --property cairn=shop %s"
                .formatted(size, ROOT),
            "server create --volume " + ROOT);
  }

  @Test
  void aDeclaredRootDiskReplacesThatOfTheFlavor() {
    assertThat(boot(project("root-disk: { size: 8G, type: SSD }"), Map.of(), 10))
        .containsExactly(
            "volume create --size 8 --type SSD --image debian-13 --property cairn=shop " + ROOT,
            "server create --volume " + ROOT);
  }

  @Test
  void refusesARootDiskThatIsTooSmallForTheImage() {
    assertThatThrownBy(() -> boot(project("root-disk: 8G"), Map.of("min_disk", 10), 0))
        .hasMessageContaining("at least 10G");
  }

  @Test
  void neverRebuildsAnInstanceForARootDisk() {
    assertThat(boot(project("root-disk: 8G").instance("web1", "10.20.0.7"), Map.of(), 0)).isEmpty();
  }

  @Test
  void aRootVolumeOutlivesItsInstanceUntilTheClusterIsDestroyed() {
    Project project = project("").with(Kind.VOLUME, ROOT, Map.of("Size", 20));
    assertThat(boot(project, Map.of(), 10)).containsExactly("server create --volume " + ROOT);
    assertThat(commands(project.instance("web1", "10.20.0.7").planner().removal()))
        .startsWith("server delete --wait id-web1", "volume delete id-" + ROOT);
  }

  @Test
  void anInstanceOfAScsiImageRemembersItsBus() {
    assertThat(commands(project("").steps(Map.of("properties", Map.of("hw_disk_bus", "scsi")), 10)))
        .anyMatch(command -> command.contains("--property cairn-disk-bus=scsi"));
    assertThat(path(Map.of("cairn-disk-bus", "scsi")))
        .isEqualTo("/dev/disk/by-id/scsi-0QEMU_QEMU_HARDDISK_" + ID);
    assertThat(path(Map.of())).isEqualTo("/dev/disk/by-id/virtio-795b006f-a89a-46c2-9");
  }

  private static String path(Map<String, String> properties) {
    return DiskBus.ofInstance(JSON.valueToTree(Map.of("Properties", properties))).path(ID).text();
  }

  @Test
  void refusesOtherBuses() {
    assertThatThrownBy(
            () -> project("").steps(Map.of("properties", Map.of("hw_disk_bus", "ide")), 10))
        .hasMessageContaining("attaches disks by ide");
  }
}
