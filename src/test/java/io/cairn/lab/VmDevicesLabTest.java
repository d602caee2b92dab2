package io.cairn.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.lab.scenario.Proves;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * UEFI guests: web has two disks and two NICs, and solo is migrated live. Each counts its boots on
 * its disks; see guest/uefi.c. Each method continues where the one before has ended.
 */
@Proves(value = "VMs with UEFI, several disks and several NICs", covers = "engine.machine")
@Tag("lab")
@Tag("machines")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class VmDevicesLabTest {
  private static final Path FILE = Path.of("target/devices-lab/devices.yaml").toAbsolutePath();

  private static final String CLUSTER =
      """
      cluster: devices
      nodes:
        host1: { ssh: root@10.1.0.5, address: 10.0.254.1 }
        host2: { ssh: root@10.1.0.6, address: 10.0.254.2 }
      networks:
        replication: { subnet: 10.0.254.0/30, interface: eth1 }
        lan: { subnet: 10.1.0.0/24, interface: eth0, bridge: br0, gateway: 10.1.0.1 }
        dmz: { subnet: 10.2.0.0/24, interface: eth2, bridge: br1 }
      layers:
        r0:     { type: drbd, over: /dev/disk/by-id/virtio-store0, prefer: host1 }
        vms:    { type: vg, over: r0 }
        system: { type: lv, over: vms, size: 8M }
        data:   { type: lv, over: vms, size: 8M }
        web:    { type: kvm, over: [system, data], image: /srv/uefi.img, firmware: uefi, memory: 128M,
                  network: lan, address: 10.1.0.40, nics: [{ network: dmz, address: 10.2.0.40 }] }
        r1:     { type: drbd, over: /dev/disk/by-id/virtio-store1, prefer: host2 }
        solo:   { type: kvm, over: r1, image: /srv/uefi.img, firmware: uefi, memory: 128M, backup: false }
      failover: manual
      backup: { to: "sftp:root@10.1.0.6:/srv/backup" }
      lab:
        memory: 1536M
        disks: { store0: 128M, store1: 64M }
      """;

  private final Program program = new Program(Path.of("").toAbsolutePath(), FILE.toString());

  @Test
  @Order(1)
  void theGuestBootsWithItsDisksAndNics() throws IOException {
    Files.createDirectories(FILE.getParent());
    Files.writeString(FILE, CLUSTER);
    String install = UefiGuest.install(program, "/srv/uefi.img");
    program.cairn("lab", "down").exits(0);
    program.cairn("lab", "up", "--no-apply").exits(0);
    List.of("host1", "host2").forEach(node -> program.on(node, install).exits(0));
    program.cairn("apply", "--yes", "--lab").exits(0);
    BackupPlace.letIn(program, "host2");
    // OVMF takes minutes in an emulated node, and this guest is idle afterwards
    List.of("host1", "host2")
        .forEach(
            node ->
                program
                    .on(node, "systemctl set-property --runtime machine.slice CPUQuota=")
                    .exits(0));

    webHasBooted("host1", 1);
    program.awaitHealthy("devices");
    program.cairn("plan", "--lab").exits(0);
    assertThat(program.on("host1", "virsh qemu-monitor-command web --hmp info qtree").text())
        .contains("serial = \"data\"");
  }

  @Test
  @Order(2)
  void aMoveRestartsTheGuestWithBothDisks() {
    program.cairn("snapshot", "create", "web", "first", "--lab").exits(0);

    assertThat(program.cairn("move", "web", "host2", "--yes", "--lab").exits(0).text())
        .contains("because it has several disks");

    webHasBooted("host2", 2);
    program.cairn("plan", "--lab").exits(0);
  }

  @Test
  @Order(3)
  void aUefiGuestIsMigratedLive() {
    awaitBoots("host2", "/dev/drbd1", 1);

    assertThat(program.cairn("move", "solo", "host1", "--yes", "--lab").exits(0).text())
        .contains("migrated live");

    awaitBoots("host1", "/dev/drbd1", 1);
  }

  @Test
  @Order(4)
  void theGuestIsNotifiedThatAFurtherDiskHasGrown() {
    program.cairn("snapshot", "delete", "web", "first", "--yes", "--lab").exits(0);

    program.cairn("grow", "data", "+8M", "--yes", "--lab").exits(0);

    program.on("host2", "grep -x 16777216 /run/cairn/machines/web.size-vdc").exits(0);
    program.cairn("lab", "down").exits(0);
  }

  private void webHasBooted(String node, int boots) {
    awaitBoots(node, "/dev/vms/system", boots);
    awaitBoots(node, "/dev/vms/data", boots);
    for (String bridge : List.of("br0", "br1")) {
      program
          .on(
              node,
              "bridge fdb show br %s | grep ' dev vnet' | grep -v permanent".formatted(bridge))
          .exits(0);
    }
  }

  /** The count in the UEFI variable is 1: the variables do not follow a VM that is restarted. */
  private void awaitBoots(String node, String device, int boots) {
    String read =
        "dd if=%s bs=512 skip=1 count=1 iflag=direct status=none | od -An -tu4 -N8"
            .formatted(device);
    program
        .on(
            node,
            "timeout 900 sh -c 'until %1$s | grep -q -x \" *%2$d  *1\"; do sleep 2; done' || { %1$s; exit 1; }"
                .formatted(read, boots))
        .exits(0);
  }
}
