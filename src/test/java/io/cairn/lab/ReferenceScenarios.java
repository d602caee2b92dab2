package io.cairn.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.shell.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The jobs of the systems of docs/reference-systems.md that have no scenario file. */
final class ReferenceScenarios {
  private ReferenceScenarios() {}

  /** Containers and a KVM guest in the system's own volume group. */
  static void a0(ReferenceSystem lab) throws IOException {
    String foreign =
        "lvs --noheadings --options lv_uuid,seg_pe_ranges VG1/bootlv VG1/swaplv VG1/rootlv";
    String install = Files.readString(Path.of("examples/reference/a0-install.sh"));
    lab.program().cairn("lab", "up", "--no-apply").exits(0);
    List.of("livenode1", "livenode2", "livenode3").parallelStream()
        .forEach(node -> lab.on(node, install));
    String before = lab.on("livenode1", foreign);
    lab.run("apply");
    lab.assertSettled();
    Marks.await(lab.program(), "livenode1", "starts=x\n");

    restores(lab, "client1", "livenode1", "client1");
    lab.run("grow", "cachedlv", "+512M");
    lab.run("grow", "cachedDRBDthinpool", "+512M");
    grows(lab, "LXC_CLIENT2LV", "livenode1", "client2");
    lab.run("move", "vm", "livenode3");
    assertThat(lab.on("livenode3", "virsh domstate vm")).contains("running");

    lab.blackout();
    assertThat(lab.on("livenode1", foreign)).isEqualTo(before);
    assertThat(inside(lab, "livenode1", "client1", "cat /root/state")).isEqualTo("kept\n");
  }

  /** Snapshots above and below DRBD, and growth from the cached volume up to the container. */
  static void a1(ReferenceSystem lab) throws IOException {
    up(lab);
    restores(lab, "my-container-lv", "livenode5", "my-container");
    restores(lab, "DRBDLV1", "livenode5", "my-container");

    for (String layer : List.of("cachedlv", "DRBDpool", "DRBDLV1", "VPSthinpool")) {
      lab.run("grow", layer, "+256M");
    }
    grows(lab, "my-container-lv", "livenode5", "my-container");

    lab.blackout();
    lab.run("move", "my-container", "livenode7");
    assertThat(inside(lab, "livenode7", "my-container", "cat /root/state")).isEqualTo("kept\n");
  }

  /** A file survives the loss of the instance that wrote it. */
  static void a4Drbd(ReferenceSystem lab) throws IOException {
    up(lab);
    String written = lab.program().write("drbd0", "/drbd/orders");
    lab.power("off", List.of("drbd0"));
    lab.run("failover", "drbd", "drbd1");
    lab.power("on", List.of("drbd0"));
    lab.run("rejoin", "drbd0");

    lab.blackout();
    assertThat(lab.on("drbd1", "sha256sum /drbd/orders")).isEqualTo(written);
  }

  /** Both web heads serve one page, and one goes on under load while the other dies. */
  static void a4Gfs2(ReferenceSystem lab) throws IOException {
    List<String> heads = List.of("drbd0", "drbd1");
    up(lab);
    lab.on("drbd1", "echo hello > /clustered/page && sync /clustered/page");
    serve(lab, heads);

    losesUnderLoad(lab, "drbd1", "drbd0");
    serve(lab, List.of("drbd0"));
    lab.on("drbd0", "echo alone > /clustered/later && sync /clustered/later");
    // the fence device has powered the node on again
    lab.assertSettled();

    lab.blackout();
    serve(lab, heads);
    assertThat(lab.on("drbd1", "cat /clustered/later")).isEqualTo("alone\n");
  }

  /**
   * Both web heads go on under load while a brick server dies; then the volume gets a third pair.
   */
  static void a4Gluster(ReferenceSystem lab) throws IOException {
    List<String> heads = List.of("webHead0", "webHead1");
    String twoPairs = lab.text();
    String threePairs =
        twoPairs
            .replace("gluster-03]", "gluster-03, gluster-04, gluster-05]")
            .replace(
                "\n\nnetworks:",
                """

                  gluster-04: { address: 192.168.25.7, disks: { glusterbrick: 1G } }
                  gluster-05: { address: 192.168.25.8, disks: { glusterbrick: 1G } }

                networks:""");
    // a lab cannot get more VMs later
    lab.declare(threePairs);
    lab.program().cairn("lab", "up", "--no-apply").exits(0);
    lab.declare(twoPairs);
    lab.run("apply");
    lab.assertSettled();
    lab.on(
        "webHead1",
        "cd /webData && echo hello > page && for n in $(seq 40); do echo $n > f$n; done && sync");
    serve(lab, heads);
    assertThat(lab.on("gluster-00", "ss -Htn state established '( sport = :24007 )'"))
        .contains("192.168.25.2", "192.168.50.15");
    String connect = "timeout 5 bash -c ': > /dev/tcp/gluster-00/7777'";
    lab.on("gluster-00", "systemd-run --quiet systemd-socket-activate --accept --listen=7777 true");
    lab.awaitOn("gluster-00", connect);
    // the firewall drops the packets, so the attempt times out
    lab.program().on("webHead0", connect).exits(124);

    // the second server of its pair: without the first, the pair has no quorum (GL-01)
    losesUnderLoad(lab, "gluster-01", "webHead0");
    serve(lab, heads);
    lab.power("on", List.of("gluster-01"));
    lab.assertSettled();

    long before = size(lab.on("webHead0", "df --output=size /webData"));
    lab.program().cairn("load", "webData", "--for", "15s", "--lab").exits(0);
    lab.declare(threePairs);
    lab.run("apply");
    lab.assertSettled();
    assertThat(size(lab.on("webHead0", "df --output=size /webData"))).isGreaterThan(before * 7 / 5);
    lab.program().cairn("load", "webData", "--for", "15s", "--lab").exits(0);
    lab.on("gluster-04", "ls /exports/glusterlv00/webData/f*");

    lab.blackout();
    serve(lab, heads);
    lab.on("webHead0", "for n in $(seq 40); do grep -qx $n /webData/f$n || exit; done");
  }

  private static void up(ReferenceSystem lab) throws IOException {
    lab.program().cairn("lab", "up").exits(0);
    lab.assertSettled();
  }

  private static String inside(ReferenceSystem lab, String node, String container, String script) {
    return lab.on(
        node, Shell.join(List.of("lxc-attach", "--name", container, "--", "sh", "-c", script)));
  }

  /** A snapshot of that layer brings a file of the container back. */
  private static void restores(ReferenceSystem lab, String layer, String node, String container) {
    inside(lab, node, container, "echo kept > /root/state");
    lab.program().cairn("snapshot", "create", layer, "good", "--lab").exits(0);
    inside(lab, node, container, "echo damaged > /root/state");
    lab.run("snapshot", "restore", layer, "good");
    assertThat(inside(lab, node, container, "cat /root/state")).isEqualTo("kept\n");
  }

  private static void grows(ReferenceSystem lab, String layer, String node, String container) {
    long before = size(inside(lab, node, container, "df --output=size /"));
    lab.run("grow", layer, "+128M");
    assertThat(size(inside(lab, node, container, "df --output=size /")))
        .isGreaterThan(before + 100_000);
  }

  /** The KiB in the output of df(1). */
  private static long size(String df) {
    return Long.parseLong(df.lines().toList().getLast().strip());
  }

  /** Drops the page cache first, so that the page comes from the shared file system. */
  private static void serve(ReferenceSystem lab, List<String> heads) {
    for (String head : heads) {
      lab.on(head, "echo 3 > /proc/sys/vm/drop_caches");
      assertThat(lab.on(head, "wget -q -T 300 -t 1 -O - http://localhost/page"))
          .isEqualTo("hello\n");
    }
  }

  /** Cuts the server's power while wrk requests the page from that web head. */
  private static void losesUnderLoad(ReferenceSystem lab, String server, String head) {
    lab.on(head, "apt-get install --yes --quiet --no-install-recommends wrk");
    CompletableFuture<Program.CommandResult> load =
        CompletableFuture.supplyAsync(
            () ->
                lab.program()
                    .cairn(
                        "load",
                        "nginx",
                        "--from",
                        head,
                        "--url",
                        "http://localhost/page",
                        "--for",
                        "90s",
                        "--lab"));
    lab.awaitOn(head, "pgrep -x wrk && grep -q 'GET /page.* 200 ' /var/log/nginx/access.log");
    lab.power("off", List.of(server));
    // requests that wait for the dead server time out (exit code 2), but none gets an error page
    assertThat(load.join().exit()).isIn(0, 2);
    lab.on(head, "! grep 'GET /page.*\" [45][0-8][0-9] ' /var/log/nginx/access.log");
  }
}
