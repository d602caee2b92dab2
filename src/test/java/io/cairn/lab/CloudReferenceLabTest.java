package io.cairn.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.lab.scenario.Proves;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * The cloud resources of the three reference systems in src/test/resources/cloud. Nothing runs in
 * the instances, so each command ends when it finds the nodes unreachable (NODE-01).
 */
@Proves(
    value = "the cloud resources of the A4 reference systems are created",
    covers = "provider.openstack app.cloud examples/reference/")
@Tag("lab")
@Tag("cloud")
@ResourceLock("src/test/cloud")
class CloudReferenceLabTest {
  private CloudBed bed = CloudBed.NONE;

  @BeforeEach
  void cloudUp() throws IOException {
    bed = CloudBed.up();
    bed.imitateSsh();
  }

  @AfterEach
  void cloudDown() {
    bed.down();
  }

  private Program program(String system) throws IOException {
    return Program.ofCopy(
        "src/test/resources/cloud/" + system + ".yaml", "~/.ssh/id_rsa.pub", bed.key().toString());
  }

  private void flavor(int id, int disk) {
    bed.openstack(
        "admin", "flavor create --id %1$d --disk %2$d --ram 512 size%1$d".formatted(id, disk));
  }

  /** Runs Cairn with its state, such as the instances' details, in the test's directory. */
  private String cairn(Program program, String... command) {
    List<String> argv = new ArrayList<>(bed.cairn(program, command));
    argv.add(1, "XDG_STATE_HOME=" + bed.folder());
    return program.run(argv).text();
  }

  private void build(Program program) {
    assertThat(cairn(program, "apply", "--yes"))
        .contains("NODE-01")
        .doesNotContain("CLOUD-", "FILE-");
    assertThat(cairn(program, "plan")).contains("NODE-01").doesNotContain("[cloud]", "CLOUD-");
  }

  /** What Cairn tells its engines about an instance. */
  private JsonNode known(String cluster, String node) throws IOException {
    return new ObjectMapper()
        .readTree(bed.folder().resolve("cairn/clouds/" + cluster + ".json").toFile())
        .path(node);
  }

  private Map<String, JsonNode> byName(String kind) throws IOException {
    Map<String, JsonNode> rows = new HashMap<>();
    bed.ask(kind + " list --long").forEach(row -> rows.put(row.path("Name").asString(""), row));
    return rows;
  }

  @Test
  void drbdBootsFromVolumesAndLeavesNothingBehind() throws IOException {
    flavor(2, 0);
    Program program = program("a4-drbd");
    build(program);
    JsonNode port = bed.ask("port show cairn-drbd-drbd0:drbd0");
    JsonNode nic = known("drbd", "drbd0").path("nics").path(0);
    assertThat(nic.path("address").asString("")).isEqualTo("172.16.16.4");
    assertThat(nic.path("mac")).isEqualTo(port.path("mac_address"));
    assertThat(nic.path("mtu")).isEqualTo(bed.ask("network show cairn-drbd:drbd0").path("mtu"));
    assertThat(bed.ask("subnet show cairn-drbd:drbd0").path("gateway_ip").isNull()).isTrue();

    // an instance is replaced, and keeps its volumes and ports
    JsonNode root = bed.ask("volume show cairn-drbd-drbd0:root").path("id");
    bed.openstack("shop", "server delete --wait drbd0");
    assertThat(cairn(program, "apply", "--yes"))
        .contains("with its existing root volume", "NODE-01");
    JsonNode server = bed.ask("server show drbd0");
    assertThat(server.path("volumes_attached").findValues("id")).hasSize(2).contains(root);
    assertThat(server.path("addresses").toString()).contains("172.16.16.4");

    assertThat(cairn(program, "destroy", "--machines", "drbd", "--yes"))
        .contains("Delete the volume cairn-drbd-drbd0:root", "has nothing of drbd");
    for (String kind : List.of("server", "volume", "port", "network")) {
      assertThat(bed.ask(kind + " list").toString()).as(kind).doesNotContain("drbd");
    }
  }

  @Test
  void gfs2HasScsiDisksAndFencingAndIsWarnedAboutASharedHost() throws IOException {
    flavor(2, 10);
    bed.openstack("admin", "image set --property hw_disk_bus=scsi debian-13");
    Program program = program("a4-gfs2");
    build(program);
    JsonNode known = known("pacemaker", "drbd1");
    JsonNode server = bed.ask("server show drbd1");
    assertThat(known.path("disks").path("drbd1").asString(""))
        .isEqualTo(
            "/dev/disk/by-id/scsi-0QEMU_QEMU_HARDDISK_"
                + server.path("volumes_attached").findValue("id").asString(""));
    assertThat(known.path("fence").path("server")).isEqualTo(server.path("id"));
    assertThat(known.path("nics").findValuesAsString("address")).containsExactly("172.16.16.3");

    bed.moveInstance("drbd1", "drbd0");
    Path file = Path.of(program.file());
    Files.writeString(
        file, Files.readString(file).replace("flavor: 2", "flavor: m1.small, dns: [192.0.2.54]"));
    assertThat(cairn(program, "apply", "--yes"))
        .contains("CLOUD-03", "drbd0 and drbd1 on one host", "CLOUD-05", "flavor is size2");
    assertThat(bed.ask("subnet show cairn-pacemaker").path("dns_nameservers").toString())
        .contains("192.0.2.54");
  }

  @Test
  void glusterHasSsdVolumesAndANetworkForItsServersOnly() throws IOException {
    flavor(3, 10);
    flavor(4, 10);
    Program program = program("a4-gluster");
    assertThat(cairn(program, "apply", "--yes"))
        .contains("no volume type SSD. Its types are: __DEFAULT__.");
    assertThat(bed.ask("keypair list")).isEmpty();

    bed.openstack("admin", "volume type create SSD");
    build(program);
    assertThat(bed.ask("volume list --long").findValuesAsString("Type"))
        .hasSize(4)
        .containsOnly("SSD");
    Map<String, String> management = new HashMap<>();
    byName("server")
        .forEach(
            (name, server) -> {
              JsonNode networks = server.path("Networks");
              assertThat(networks.path("cairn-gluster").toString())
                  .contains("192.168.50.", "203.0.113.");
              assertThat(server.path("Flavor Name").asString(""))
                  .isEqualTo(name.startsWith("web") ? "size3" : "size4");
              management.put(
                  name, networks.path("cairn-gluster:storageManagement").path(0).asString(""));
            });
    assertThat(management)
        .isEqualTo(
            Map.of(
                "gluster-00", "192.168.25.3",
                "gluster-01", "192.168.25.2",
                "gluster-02", "192.168.25.6",
                "gluster-03", "192.168.25.5",
                "webHead0", "",
                "webHead1", ""));
    assertThat(
            bed.ask("security group rule list cairn-gluster --ingress")
                .findValuesAsString("Port Range"))
        .contains("22:22", "80:80");
  }
}
