package io.cairn.engine.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.cairn.Golden;
import io.cairn.contract.FakePrograms;
import io.cairn.contract.Health;
import io.cairn.contract.NodeState;
import io.cairn.contract.Stack;
import io.cairn.contract.Stack.NodeFactsBuilder;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import io.cairn.engine.drbd.DrbdEngine;
import io.cairn.engine.filesystem.FileSystemEngine;
import io.cairn.engine.lxc.LxcEngine;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Reply;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeEngineTest {
  private static final NodeEngine ENGINE =
      new NodeEngine(List.of(new DrbdEngine(), new FileSystemEngine(), new LxcEngine()));
  private static final List<String> NODES = List.of("n1", "n2");
  private static final String LAYERS =
      """
      r0: { type: drbd, over: /dev/disk/by-id/virtio-store1, nodes: [n1, n2] }
      store1: { type: btrfs, over: r0, mount: /srv/store1 }
      web: { type: lxc, over: store1, image: debian/13, network: lan, address: 10.1.0.20/24 }
      """;
  private static final List<String> PACKAGES =
      List.of(
          "iproute2",
          "iputils-ping",
          "drbd-utils",
          "btrfs-progs",
          "psmisc",
          "lxc",
          "uidmap",
          "apparmor",
          "wget",
          "ca-certificates",
          "xz-utils",
          "zstd");
  private static final String HOSTS = "127.0.0.1\tlocalhost\n127.0.1.1\tn1\n";
  private static final String STOPPED =
      """
      Id=chrony.service
      ActiveState=inactive
      UnitFileState=

      Id=systemd-timesyncd.service
      ActiveState=active
      UnitFileState=enabled
      """;
  // chronyc 4.3 of Debian 12, on a node that follows its peer
  private static final String RUNNING =
      """
      Id=chrony.service
      ActiveState=active
      UnitFileState=enabled

      Id=systemd-timesyncd.service
      ActiveState=inactive
      UnitFileState=
      0A00FE02,10.0.254.2,11,1763647000.123456789,0.000012345,0.000001234,0.000002345,-12.345,0.001,0.123,0.000200000,0.000300000,64.5,Normal
      ^,*,10.0.254.2,10,6,377,21,0.000001,0.000002,0.000123
      """;

  private static Stack fresh() {
    Stack stack = Stack.of(LAYERS).with(ENGINE);
    for (String node : NODES) {
      healthy(stack.node(node))
          .installed("iproute2", "6.1.0-3")
          .file("/etc/hosts", HOSTS.replace("n1", node))
          .noFile(ChronyConfig.PATH)
          .reply("node:time", STOPPED)
          .reply("node:candidates", "no lists\n");
    }
    return stack;
  }

  private static NodeFactsBuilder healthy(NodeFactsBuilder node) {
    return node.mountWithFree("/", "rw,relatime", 900)
        .reply(
            "node:modules",
            """
            name:           bridge
            filename:       (builtin)
            filename:       /lib/modules/6.1.0-31-amd64/kernel/fs/btrfs/btrfs.ko
            name:           btrfs
            filename:       /lib/modules/6.1.0-31-amd64/kernel/drivers/block/drbd/drbd.ko
            version:        8.4.11
            name:           drbd
            name:           veth
            filename:       (builtin)
            """)
        .reply("node:services", new Reply(1, "disabled\n", ""));
  }

  /** Everything as the first plan would leave it. */
  private static Stack built() {
    List<Step> first = ENGINE.plan(fresh().context());
    Stack stack = Stack.of(LAYERS).with(ENGINE);
    for (String node : NODES) {
      healthy(stack.node(node)).reply("node:candidates", "").reply("node:time", RUNNING);
      stack.node(node).filesOf(first, node).installed("chrony", "4.3-2+deb12u1");
      PACKAGES.forEach(name -> stack.node(node).installed(name, "1.0"));
    }
    return stack;
  }

  private static List<String> findings(Stack stack) {
    return ENGINE.check(stack.context()).stream()
        .map(f -> f.severity() + " " + f.code() + " " + f.place() + ": " + f.seen())
        .toList();
  }

  @Test
  void plansPackagesNamesAndTimeOfFreshNodes() {
    Golden.check("node/first-plan.txt", Stack.text(ENGINE.plan(fresh().context())));
  }

  /** It would stand for nothing else: the login is by a name, which ssh_config(5) may explain. */
  @Test
  void leavesTheLoopbackLineOfANodeWhoseAddressNobodyKnows() {
    Stack stack =
        Stack.file(
                """
                cluster: one
                nodes: { n1: { ssh: admin@n1 } }
                layers: { d: { type: ext4, over: /dev/disk/by-id/virtio-d, mount: /srv/d } }
                """)
            .with(ENGINE);
    stack.node("n1").file("/etc/hosts", HOSTS);
    assertThat(Stack.text(ENGINE.plan(stack.context())))
        .contains("getent hosts n1")
        .doesNotContain("taken out by Cairn");
  }

  @Test
  void findsNothingWrongWithFreshNodes() {
    assertThat(findings(fresh())).isEmpty();
  }

  @Test
  void plansNothingWhenAllIsAsDeclared() {
    assertThat(ENGINE.plan(built().context())).isEmpty();
    assertThat(findings(built())).isEmpty();
  }

  @Test
  void saysHowWellTheNodesAre() {
    assertThat(
            ENGINE.nodeStates(built().context()).stream().filter(s -> s.node().text().equals("n1")))
        .containsExactly(
            state("n1", "system", Health.OK, "debian 12, kernel 6.1.0-31-amd64"),
            state("n1", "packages", Health.OK, "all installed"),
            state("n1", "time", Health.OK, "chrony follows 10.0.254.2, offset 0.012 ms"));
  }

  private static NodeState state(String node, String aspect, Health health, String detail) {
    return new NodeState(new io.cairn.graph.name.NodeName(node), aspect, health, detail, List.of());
  }

  @Test
  void leavesTimesyncdAloneWhereItHasTheTime() {
    Stack stack = fresh();
    NODES.forEach(n -> stack.node(n).reply("node:time", STOPPED + "timesyncd synchronised\n"));
    assertThat(Stack.ids(ENGINE.plan(stack.context())))
        .containsExactly(
            "packages/install@n1", "hosts/write@n1", "packages/install@n2", "hosts/write@n2");
    assertThat(Stack.text(ENGINE.plan(stack.context()))).doesNotContain("chrony");
  }

  @Test
  void keepsTimesyncdAfterABootWithoutAnUplink() {
    Stack stack = fresh();
    NODES.forEach(
        n -> stack.node(n).file("/etc/hosts", HOSTS + "# BEGIN Cairn hosts\n# END Cairn hosts\n"));

    assertThat(Stack.text(ENGINE.plan(stack.context()))).doesNotContain("chrony");
    assertThat(ENGINE.check(stack.context())).anyMatch(it -> it.code().equals("NODE-46"));
    assertThat(ENGINE.nodeStates(stack.context()))
        .contains(state("n1", "time", Health.OK, "systemd-timesyncd has reached no time server"));
  }

  @Test
  void startsAChronyThatIsConfiguredAndStands() {
    Stack stack = built();
    stack.node("n2").reply("node:time", STOPPED);
    assertThat(Stack.ids(ENGINE.plan(stack.context()))).containsExactly("time/start@n2");
  }

  @Test
  void takesDrbdServiceOutOfTheBoot() {
    Stack stack = built();
    stack.node("n1").reply("node:services", "enabled\n");
    assertThat(Stack.ids(ENGINE.plan(stack.context()))).containsExactly("packages/disable-drbd@n1");
  }

  @Test
  void plansNothingOnAnUnreachableNodeAndSaysWhy() {
    Stack stack = Stack.of(LAYERS).with(ENGINE);
    healthy(stack.node("n1")).reply("node:time", RUNNING);
    assertThat(ENGINE.plan(stack.context())).allMatch(step -> step.node().text().equals("n1"));
    assertThat(findings(stack)).containsExactly("ERROR NODE-01 n2: no route to host");
  }

  @Test
  void tellsAModuleThatSomebodyForbade() {
    Stack stack = built();
    stack.node("n2").reply("node:modules", "filename: /lib/x/drbd.ko\ninstall drbd /bin/false\n");
    assertThat(findings(stack))
        .containsExactly("ERROR NODE-16 n2: an 'install' line in modprobe.d(5) blocks drbd");
  }

  @Test
  void notesDifferentUpstreamVersionsButNotASecurityUpdate() {
    Stack stack = built();
    stack.node("n1").installed("lxc", "1:5.0.2-1+deb12u3").installed("pacemaker", "2.1.5-1");
    stack.node("n2").installed("lxc", "1:5.0.2-1+deb12u4").installed("pacemaker", "3.0.0-2");
    assertThat(findings(stack))
        .containsExactly("WARNING NODE-20 n1, n2: pacemaker: n1 has 2.1.5, n2 has 3.0.0");
  }

  @Test
  void saysEverythingAboutNodesThatAreNotFit() {
    Stack stack = built();
    stack.node("n1").hostName("srv7");
    stack
        .node("n2")
        .loaded("drbd", "9.2.8")
        .installed("drbd-utils", "9.28.0-1")
        .file("/etc/hosts", "192.0.2.7 n1\n10.1.0.6 n2\n")
        .ahead(Duration.ofMillis(-30_400))
        .reply(
            "node:modules",
            """
            kernel gone
            modinfo: ERROR: Module bridge not found.
            modinfo: ERROR: Module btrfs not found.
            modinfo: ERROR: Module drbd not found.
            modinfo: ERROR: Module veth not found.
            """)
        .mountWithFree("/var", "ro,relatime", 63);
    Golden.check(
        "node/unfit.txt",
        ENGINE.check(stack.context()).stream()
            .map(NodeEngineTest::text)
            .collect(Collectors.joining("\n")));
  }

  private static String text(Finding f) {
    return "%s %s %s%n  at %s%n  seen: %s%n  wanted: %s%n  why: %s%n  correct: %s%n"
        .formatted(
            f.severity(),
            f.code(),
            f.title(),
            f.place(),
            f.seen(),
            f.wanted(),
            f.why(),
            f.correction());
  }

  @Test
  void refusesOtherSystemsByNameAndReportsNothingThatFollows() {
    Stack stack = built();
    stack
        .node("n1")
        .system("ubuntu 22.04")
        .reply("node:modules", "modinfo: ERROR: Module drbd not found.\n");
    assertThat(findings(stack)).containsExactly("ERROR NODE-03 n1: ubuntu 22.04");
  }

  @Test
  void namesThePackageWithModulesThatAKernelComesWithout() {
    Stack stack = built();
    stack
        .node("n1")
        .system("ubuntu 24.04")
        .reply("node:modules", "modinfo: ERROR: Module btrfs not found.\n");
    stack
        .node("n2")
        .system("ubuntu 26.04")
        .reply("node:modules", "modinfo: ERROR: Module btrfs not found.\n");
    assertThat(ENGINE.check(stack.context()))
        .extracting(Finding::code, Finding::correction)
        .containsExactly(
            tuple(
                "NODE-06",
                "Ubuntu has it in a package beside the kernel; linux-generic brings it for later kernels:\n  apt-get install linux-modules-extra-$(uname -r) linux-generic"),
            tuple(
                "NODE-06",
                "Ubuntu's generic kernel has it. Install it and restart:\n  apt-get install linux-generic && systemctl reboot"));
  }

  @Test
  void refusesProxmoxWhichLooksLikeDebian() {
    Stack stack = built();
    stack.node("n1").installed("pve-manager", "8.4.1");
    assertThat(findings(stack)).containsExactly("ERROR NODE-03 n1: Proxmox VE 8.4.1");
  }

  @Test
  void wantsRoomForAnotherInitialRamDiskBesideTheLargest() {
    Stack stack = fresh();
    stack
        .node("n1")
        .reply("node:candidates", "initrd 31457280\ninitrd 83886080\nno lists\n")
        .mountWithFree("/boot", "rw", 143);
    assertThat(findings(stack)).containsExactly("ERROR NODE-09 n1:/boot: 143 MiB free of 1000 MiB");
    stack.node("n1").mountWithFree("/boot", "rw", 144);
    assertThat(findings(stack)).isEmpty();
  }

  @Test
  void containersDoNotWaitForABridgeThatNothingMakes() {
    Stack stack = built();
    stack.node("n1").reply("node:services", "disabled\nlxc waits\n");
    assertThat(Stack.ids(ENGINE.plan(stack.context())))
        .containsExactly("packages/no-lxc-bridge@n1");
  }

  @Test
  void setsAClockThatIsWrongBeforeAnythingIsInstalled() {
    Stack stack = fresh();
    stack
        .node("n2")
        .ahead(Duration.ofMinutes(-10))
        .reply("node:time", STOPPED + "btime 1766288000\n");
    List<Step> plan = ENGINE.plan(stack.context());
    assertThat(findings(stack)).singleElement().asString().startsWith("WARNING NODE-05 n2, n1");
    assertThat(shown(plan, "time/set@n2")).isEqualTo("SAFE Set the clock 600.0 s forwards");
    assertThat(plan)
        .filteredOn(step -> step.id().startsWith("packages/install@"))
        .allMatch(step -> step.needs().contains(NodeCondition.CLOCK.on(new NodeName("n2"))));
  }

  @Test
  void aClockThatChronyTurnsSlowlyJumpsAndThatIsShownWhereItGoesBack() {
    Stack stack = built();
    String source = "C0000207,192.0.2.7,3,1763647000.1,%s,0,0,0,0,0,0,0,64.5,Normal\n";
    stack.node("n1").reply("node:time", chrony(source.formatted("0.0001")));
    stack
        .node("n2")
        .ahead(Duration.ofSeconds(125))
        .reply("node:time", chrony(source.formatted("-125.0")));
    List<Step> plan = ENGINE.plan(stack.context());
    assertThat(Stack.ids(plan)).containsExactly("time/set@n2");
    assertThat(shown(plan, "time/set@n2"))
        .isEqualTo("DISRUPTIVE Set the clock 125.0 s back, which affects all running services");
    assertThat(Stack.text(plan)).contains("chronyc makestep");
  }

  @Test
  void whoFollowedTheWrongClockStaysAndStartsAnew() {
    Stack stack = built();
    stack
        .node("n1")
        .ahead(Duration.ofHours(1))
        .reply("node:time", chrony("7F7F0101,,10,1.1,0,0,0,0,0,0,0,0,64.5,Normal\n"));
    stack
        .node("n2")
        .reply(
            "node:time", chrony("0A00FE01,10.0.254.1,11,1.1,3600.0,0,0,0,0,0,0,0,64.5,Normal\n"));
    List<Step> plan = ENGINE.plan(stack.context());
    assertThat(Stack.ids(plan))
        .containsExactly("time/set@n1", "time/restart@n1", "time/restart@n2");
    assertThat(shown(plan, "time/set@n1")).startsWith("DISRUPTIVE Set the clock 3600.0 s back");
    assertThat(plan.getLast().needs()).containsExactly(NodeCondition.CLOCK.on(new NodeName("n1")));
    assertThat(plan.get(1).needs())
        .as("it tells its time again when the other has forgotten the former one")
        .contains(NodeCondition.TIME.on(new NodeName("n2")));
  }

  @Test
  void whoMayHaveMeasuredTheWrongClockStartsAnewBeforeItJumpsThere() {
    Stack stack = built();
    String alone = chrony("7F7F0101,,10,1.1,0,0,0,0,0,0,0,0,64.5,Normal\n");
    stack.node("n1").ahead(Duration.ofMinutes(2)).reply("node:time", alone);
    stack.node("n2").reply("node:time", alone);
    assertThat(Stack.ids(ENGINE.plan(stack.context())))
        .containsExactly("time/set@n1", "time/restart@n1", "time/restart@n2");
  }

  private static String chrony(String tracking) {
    return "Id=chrony.service\nActiveState=active\nbtime 1766288000\n" + tracking;
  }

  private static String shown(List<Step> plan, String id) {
    return plan.stream()
        .filter(step -> step.id().equals(id))
        .map(step -> step.effect() + " " + step.intent())
        .collect(Collectors.joining("\n"));
  }

  @Test
  void warnsOfClocksThatAreALittleApart() {
    Stack stack = built();
    stack.node("n2").ahead(Duration.ofSeconds(4));
    assertThat(findings(stack))
        .containsExactly(
            "WARNING NODE-05 n1, n2: n1 is 4.0 s behind n2; compared with this computer, n1 is 0.0 s ahead"
                + " and n2 is 4.0 s ahead");
  }

  @Test
  void refusesPackagesThatAptDoesNotKnow() {
    Stack stack = fresh();
    stack
        .node("n1")
        .reply(
            "node:candidates",
            """
            apparmor:
              Installed: (none)
              Candidate: 3.0.8-3
              Version table:
                 3.0.8-3 500
                    500 http://deb.debian.org/debian bookworm/main amd64 Packages
            lxc:
              Installed: (none)
              Candidate: (none)
              Version table:
            """);
    assertThat(findings(stack))
        .containsExactly(
            "ERROR NODE-08 n1: apt has no installation candidate for btrfs-progs, ca-certificates, chrony,"
                + " drbd-utils, iputils-ping, lxc, psmisc, uidmap, wget, xz-utils, zstd");
  }

  @Test
  void wantsRoomForPackagesOnlyWhereItInstallsSome() {
    Stack stack = built();
    stack.node("n1").mountWithFree("/", "rw", 100);
    assertThat(findings(stack)).isEmpty();
    Stack installing = fresh();
    installing.node("n1").mountWithFree("/", "rw", 100);
    assertThat(findings(installing))
        .containsExactly("ERROR NODE-09 n1:/: 100 MiB free of 1000 MiB");
  }

  @Test
  void aFileSystemOfUnknownSizeIsNotFull() {
    Stack stack = built();
    stack.node("n1").mountWithoutSizes("/");
    assertThat(findings(stack)).isEmpty();
  }

  @Test
  void anUnknownHostsFileIsNotWritten() {
    Stack stack = built();
    stack.node("n1").reply("file:/etc/hosts", new Reply(1, "", "Input/output error"));
    assertThat(ENGINE.plan(stack.context())).isEmpty();
  }

  @Test
  void namesAStoppedTimeServiceThatChronyReplacesAndKeepsARunningOne() {
    Stack stack = fresh();
    stack.node("n1").installed("ntpsec", "1.2");
    stack
        .node("n2")
        .installed("ntpd-rs", "1.4")
        .reply("node:time", "Id=ntpd-rs.service\nActiveState=active\n");
    List<Step> plan = ENGINE.plan(stack.context());
    assertThat(shown(plan, "packages/install@n1"))
        .startsWith("DISRUPTIVE")
        .endsWith("chrony replaces the stopped ntpsec");
    assertThat(shown(plan, "packages/install@n2")).startsWith("SAFE").doesNotContain("chrony");
  }

  @Test
  void takingOverAnNtpServerIsDisruptive() {
    Stack stack = fresh();
    stack.node("n1").reply("node:time", RUNNING + "serves others\n");
    stack.node("n2").reply("node:time", RUNNING);
    List<Step> plan = ENGINE.plan(stack.context());
    assertThat(shown(plan, "time/configure@n1")).startsWith("DISRUPTIVE");
    assertThat(shown(plan, "time/configure@n2")).startsWith("SAFE");
  }

  @Test
  void findsAnIpv6PeerAmongTheSourcesOfChrony(@TempDir Path directory) throws IOException {
    Stack stack =
        Stack.file(
            """
  cluster: test
  nodes: { n1: { ssh: "root@[fd00::1]" }, n2: { ssh: "root@[fd00::2]" } }
  layers: { d: { type: ext4, over: /dev/vdb, mount: /srv/d } }
  """);
    stack.node("n1");
    String check = ENGINE.plan(stack.context()).getLast().checks().getFirst().test().toShell();
    // as chronyc 4.3 prints it
    FakePrograms node =
        new FakePrograms(directory)
            .with("chronyc", "echo '^,?,fd00::2,0,6,0,4294967295,0.0,0.0,0.0'");
    assertThat(node.run(check)).isEmpty();
  }
}
