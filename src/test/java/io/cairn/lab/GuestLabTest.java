package io.cairn.lab;

import static io.cairn.lab.LibvirtNode.ENGINE;
import static io.cairn.lab.LibvirtNode.NAME;
import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Context;
import io.cairn.contract.QuiesceHooks;
import io.cairn.graph.Layer;
import io.cairn.graph.name.LayerName;
import io.cairn.lab.scenario.Proves;
import io.cairn.shell.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A guest like Debian's cloud image in Cairn's own libvirt domain, emulated directly on this
 * computer: in a lab VM it would be emulated twice. Needs root.
 */
@Proves(
    value = "a guest like Debian's cloud image boots, freezes and shuts down under libvirt",
    covers = "engine.machine")
@Tag("lab")
@Tag("guest")
class GuestLabTest {
  private static final String FILE =
      """
      cluster: guest
      nodes:
        n1: { ssh: root@10.1.0.5 }
      networks:
        lan: { subnet: 10.1.0.0/24, interface: eth0, bridge: br0, gateway: 10.1.0.1 }
      layers:
        vms: { type: ext4, over: /dev/disk/by-id/virtio-vms, mount: /srv/vms }
        web: { type: kvm, over: vms, image: /srv/image.img, size: 3G, memory: 512M, network: lan, address: 10.1.0.40/24 }
      backup: { to: /mnt/backup }
      """;
  private static final String GROWN = FILE.replace("size: 3G", "size: 4G");
  private static final String DISK = "/srv/vms/machines/web.qcow2";
  private static final String SSH =
      "ssh -o BatchMode=yes -o StrictHostKeyChecking=accept-new -o LogLevel=error -o ConnectTimeout=30 debian@10.1.0.40 ";

  private final Path work;
  private final LibvirtNode node;

  GuestLabTest(@TempDir Path work) throws IOException {
    this.work = work;
    node = new LibvirtNode(work);
  }

  @AfterEach
  void end() throws IOException {
    node.close();
  }

  @Test
  void debianBootsIsFrozenGrowsAndShutsDown() throws IOException {
    Files.copy(GuestImages.disk(), work.resolve("srv/image.img"));
    assertThat(apply(FILE)).endsWith("web/register@n1", "web/create@n1", "web/start@n1");

    itsAddressAndKeyArrive();
    itsDiskFileIsRepairedWhileItRuns();
    aSnapshotFreezesItsFileSystem();
    itSeesALargerDisk();
    itShutsDownCleanly();
    theSnapshotPassesTheRestoreTest();
  }

  @Test
  void aDiskWithoutABootLoaderIsNotRunning() {
    node.run("truncate --size=1M /srv/image.img").exits(0);
    apply(FILE);
    node.run("sleep 20").exits(0);

    assertThat(role()).isEqualTo("booting");
  }

  private void itsAddressAndKeyArrive() {
    node.run(
            "timeout 900 sh -c "
                + Shell.quote("until " + SSH + "true 2> /dev/null; do sleep 5; done"))
        .exits(0);
    assertThat(inGuest("cloud-init status --wait")).contains("status: done");
    assertThat(inGuest("hostname; ip -4 -brief address; ip route show default; resolvectl dns"))
        .containsSubsequence("web\n", " 10.1.0.40/24", "via 10.1.0.1 ", ": 10.1.0.5");
    assertThat(role()).isEqualTo("running");
    assertThat(apply(FILE)).isEmpty();
  }

  private void itsDiskFileIsRepairedWhileItRuns() {
    assertThat(node.run("stat --format=%a " + DISK).text()).isEqualTo("600\n");
    node.run("chmod 644 " + DISK).exits(0);

    assertThat(apply(FILE)).containsExactly("web/restrict@n1");

    assertThat(node.run("stat --format=%a " + DISK).text()).isEqualTo("600\n");
  }

  /** Only a freeze or an unmount clears needs_recovery (Linux, fs/ext4/super.c, ext4_freeze). */
  private void aSnapshotFreezesItsFileSystem() {
    Context context = node.survey(FILE);
    QuiesceHooks still = ENGINE.quiesceHooks(web(context), NAME, context).orElseThrow();
    inGuest("echo not synced > /root/note");

    assertThat(node.run(still.hold()).exits(0).text()).isBlank();
    node.run("mkdir /srv/snapshot && cp --parents " + DISK + " /srv/snapshot").exits(0);
    node.run(still.resumeScript()).exits(0);

    assertThat(debugfs("/srv/snapshot" + DISK, "features"))
        .contains("has_journal")
        .doesNotContain("needs_recovery");
    assertThat(debugfs("/srv/snapshot" + DISK, "cat /root/note")).endsWith("not synced\n");
    inGuest("echo thawed > /root/note && sync");
  }

  private void itSeesALargerDisk() {
    assertThat(apply(GROWN)).containsExactly("web/grow@n1");

    assertThat(inGuest("blockdev --getsize64 /dev/vda")).isEqualTo((4L << 30) + "\n");
    // the commands of docs/virtual-machines.md
    inGuest("growpart /dev/vda 1 && resize2fs /dev/vda1");
    assertThat(inGuest("df --output=size --block-size=G /")).contains("4G");
  }

  private void itShutsDownCleanly() {
    Context context = node.survey(GROWN);

    node.run(ENGINE.stop(web(context), NAME, context));

    assertThat(node.run("cat /run/cairn-machine-web.service.log").text().strip())
        .isEqualTo("ended with 0");
    assertThat(node.run("virsh domstate --reason web").text()).contains("shut off (shutdown)");
    assertThat(debugfs(DISK, "features")).contains("has_journal").doesNotContain("needs_recovery");
  }

  private void theSnapshotPassesTheRestoreTest() {
    Context context = node.survey(GROWN);
    node.run(ENGINE.restoreCheck(web(context), "/srv/snapshot", context).orElseThrow()).exits(0);
  }

  private List<String> apply(String file) {
    return node.run(ENGINE.plan(node.survey(file)));
  }

  private String role() {
    return ENGINE.states(node.survey(FILE)).getFirst().role();
  }

  private static Layer web(Context context) {
    return context.cluster().layer(new LayerName("web"));
  }

  private String inGuest(String script) {
    return node.run(SSH + Shell.quote("sudo sh -c " + Shell.quote(script) + " 2> /dev/null"))
        .exits(0)
        .text();
  }

  /** What debugfs(8) says about the root file system, which begins at 4 MiB. */
  private String debugfs(String disk, String request) {
    return node.run(
            "qemu-img convert -O raw %s /srv/raw && debugfs -R %s '/srv/raw?offset=4194304'"
                .formatted(disk, Shell.quote(request)))
        .exits(0)
        .text();
  }
}
