package io.cairn.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.lab.scenario.Proves;
import io.cairn.provider.lab.LabPaths;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import tools.jackson.databind.JsonNode;

/**
 * From an empty cloud to a file system on two of its machines, by examples/cloud.yaml. The services
 * of the cloud are OpenStack's own; its hypervisors are none, so that lab VMs with the same disks
 * and addresses stand in for the machines.
 */
@Proves(
    value = "examples/cloud.yaml is built against OpenStack's services",
    covers = "provider.openstack app.cloud")
@Tag("lab")
@Tag("cloud")
@ResourceLock("src/test/cloud")
class CloudLabTest {
  private static final List<String> NODES = List.of("web1", "web2");

  private static final String LAB = "lab: { system: debian/12, memory: 640M }\n";

  private CloudBed bed = CloudBed.NONE;

  @BeforeEach
  void cloudUp() throws IOException {
    bed = CloudBed.up();
    bed.script(
        "ssh",
        "config='%s'\n[ -e \"$config\" ] || exit 255\nexec /usr/bin/ssh -F \"$config\" \"$@\""
            .formatted(bed.folder().resolve("ssh_config")));
  }

  @AfterEach
  void cloudDown() {
    bed.down();
  }

  @Test
  void fromAnEmptyCloudToAFileSystem() throws Exception {
    Program program =
        Program.ofCopy(
            "examples/cloud.yaml",
            "external: public }",
            "external: public, user: root, key: " + bed.key() + " }");
    assertThat(program.run(bed.cairn(program, "plan")).exits(2).text())
        .contains("Start web1, m1.medium");
    // what was begun before is gone on from
    bed.shell(
        "'%s/bin/openstack' --os-cloud shop network create --tag cairn-shop cairn-shop"
            .formatted(bed.folder()));

    // what lab VMs boot from may have to be made first, and a new machine is waited for ten minutes
    Program ready =
        Program.of(
            "ready.yaml", "cluster: inside\nnodes: { web1: { ssh: root@10.20.0.9 } }\n" + LAB);
    ready.cairn("lab", "up", "--no-apply").exits(0);
    ready.cairn("lab", "down").exits(0);

    Path said = bed.folder().resolve("apply.out");
    Process apply = program.start(bed.cairn(program, "apply", "--yes"), said);
    Program inside = machines(apply, said);
    assertThat(apply.waitFor(20, TimeUnit.MINUTES)).isTrue();
    assertThat(apply.exitValue()).as(Files.readString(said)).isZero();
    program.run(bed.cairn(program, "plan")).exits(0);
    inside.on("web1", "mountpoint /srv/www").exits(0);

    String before = Files.readString(Path.of(program.file()));
    Path grown = bed.folder().resolve("grow.out");
    Process grow = program.start(bed.cairn(program, "grow", "www", "+1G", "--yes"), grown);
    largerDisks(grow, grown, inside);
    assertThat(grow.waitFor(10, TimeUnit.MINUTES)).isTrue();
    assertThat(grow.exitValue()).as(Files.readString(grown)).isZero();
    assertThat(Path.of(program.file())).hasContent(before.replace("www: 2G", "www: 3G"));
    inside
        .on("web1", "[ $(findmnt --noheadings --bytes --output SIZE /srv/www) -gt 2600000000 ]")
        .exits(0);
    program.run(bed.cairn(program, "plan")).exits(0);

    // a node can fail while the cloud does not answer
    bed.shell("mv '%1$s/bin/openstack' '%1$s/bin/away'".formatted(bed.folder()));
    assertThat(program.run(bed.cairn(program, "status")).exits(0).text()).contains("shop: healthy");
    bed.shell("mv '%1$s/bin/away' '%1$s/bin/openstack'".formatted(bed.folder()));

    program.run(bed.cairn(program, "destroy", "--machines", "other", "--yes")).exits(1);
    String[] dryRun = {"destroy", "--machines", "shop", "--yes", "--dry-run"};
    program.run(bed.cairn(program, dryRun)).exits(2);
    // the first one has deleted nothing
    program.run(bed.cairn(program, dryRun)).exits(2);
    program.run(bed.cairn(program, "destroy", "--machines", "shop", "--yes")).exits(0);
    for (String kind : List.of("server", "volume", "port", "router", "floating ip", "keypair")) {
      assertThat(bed.ask(kind + " list")).as(kind).isEmpty();
    }
    inside.cairn("lab", "down").exits(0);
  }

  /** What the cloud's hypervisor does to the disk of a machine. */
  private void largerDisks(Process grow, Path said, Program inside) throws Exception {
    JsonNode volumes = bed.ask("volume list --long");
    while (!volumes.findValuesAsString("Size").equals(List.of("3", "3"))) {
      assertThat(grow.waitFor(2, TimeUnit.SECONDS)).as(Files.readString(said)).isFalse();
      volumes = bed.ask("volume list --long");
    }
    for (String node : NODES) {
      String disk = id(volumes, "cairn-shop-" + node + "-www").substring(0, 20);
      inside.cairn("lab", "disk", "grow", node, disk, "3G").exits(0);
    }
  }

  /** A lab VM for each server, as soon as the cloud has attached all volumes. */
  private Program machines(Process apply, Path said) throws Exception {
    JsonNode volumes = bed.ask("volume list --long");
    while (volumes.size() < NODES.size()
        || volumes.findValuesAsString("Status").contains("available")) {
      assertThat(apply.waitFor(5, TimeUnit.SECONDS)).as(Files.readString(said)).isFalse();
      volumes = bed.ask("volume list --long");
    }
    StringBuilder nodes = new StringBuilder();
    StringBuilder layers = new StringBuilder();
    for (String node : NODES) {
      nodes.append("  %s: { ssh: root@%s }\n".formatted(node, address(node)));
      String id = id(volumes, "cairn-shop-" + node + "-www");
      layers.append(
          "  %1$s-disk: { type: partition, over: /dev/disk/by-id/virtio-%2$s, nodes: [%1$s] }\n"
              .formatted(node, id.substring(0, 20)));
    }
    Program inside =
        Program.of(
            "inside.yaml",
            "cluster: inside\nnodes:\n%snetworks: { lan: { subnet: 10.20.0.0/24, interface: eth0 } }\nlayers:\n%s%s"
                .formatted(nodes, layers, LAB));
    inside.cairn("lab", "down").exits(0);
    inside.cairn("lab", "up", "--no-apply").exits(0);
    for (String node : NODES) {
      // as the cloud's DHCP does
      inside
          .on(
              node,
              "printf 'auto eth0\\niface eth0 inet static\\n  address %1$s/24\\n' > /etc/network/interfaces.d/eth0; ifup eth0; ip address show to %1$s | grep -q eth0"
                  .formatted(address(node)))
          .exits(0);
    }
    String config =
        Files.readString(
            LabPaths.ofUser(System.getenv()).state().resolve("labs/inside/ssh_config"));
    for (String node : NODES) {
      config = config.replace("Host " + node + "\n", "Host " + outside(node) + "\n");
    }
    Files.writeString(bed.folder().resolve("ssh_config"), config);
    return inside;
  }

  private static String id(JsonNode rows, String name) {
    for (JsonNode row : rows) {
      if (row.path("Name").asString("").equals(name)) {
        return row.path("ID").asString("");
      }
    }
    throw new AssertionError("no " + name + " in " + rows);
  }

  private JsonNode port(String node) throws IOException {
    return bed.ask("port show cairn-shop-" + node);
  }

  private String address(String node) throws IOException {
    return port(node).path("fixed_ips").path(0).path("ip_address").asString("");
  }

  private String outside(String node) throws IOException {
    String port = port(node).path("id").asString("");
    for (JsonNode row : bed.ask("floating ip list")) {
      if (row.path("Port").asString("").equals(port)) {
        return row.path("Floating IP Address").asString("");
      }
    }
    throw new AssertionError("no address for the outside of " + node);
  }
}
