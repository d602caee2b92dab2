package io.cairn.engine.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Stack;
import io.cairn.contract.Unprivileged;
import io.cairn.contract.step.Step;
import io.cairn.graph.name.NodeName;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An unattended upgrade restarts no guest, and nothing of the cluster stack. */
class NeedrestartTest {
  private static final NodeEngine ENGINE = new NodeEngine(List.of());

  // how needrestart 3.6 reads its snippets and decides
  private static final String RESTARTED =
      """
      perl -e 'our %nrconf = (override_rc => { qr(^dbus) => 0 });
        eval `cat etc/needrestart/conf.d/*.conf`; die $@ if $@;
        for my $name (@ARGV) {
          my $rules = $nrconf{$name =~ /[.]/ ? "override_rc" : "override_cont"};
          print "$name\\n" unless grep { $name =~ /$_/ && !$rules->{$_} } keys %$rules;
        }' \\
      """;

  private final Unprivileged shell;
  private final Stack stack =
      Stack.of(
              """
              store: { type: btrfs, over: /dev/disk/by-id/virtio-store, nodes: [n1], mount: /srv/store }
              web: { type: lxc, over: store, image: debian/13 }
              """)
          .with(ENGINE);

  NeedrestartTest(@TempDir Path directory) {
    shell = new Unprivileged(directory);
  }

  private static String moved(String script) {
    return script.replace("/etc/needrestart", "/srv/etc/needrestart");
  }

  private List<Step> plan() {
    String probe =
        ENGINE.probes(stack.context().cluster(), new NodeName("n1")).stream()
            .filter(each -> each.name().equals(NodeProbes.CANDIDATES))
            .findAny()
            .orElseThrow()
            .script();
    stack
        .node("n1")
        .reply(NodeProbes.CANDIDATES, shell.run("set +e; alias apt-cache=:\n" + moved(probe)));
    return ENGINE.plan(stack.context()).stream()
        .filter(step -> step.id().equals("packages/needrestart@n1"))
        .toList();
  }

  @Test
  void nothingIsWrittenWhereItIsNotInstalled() {
    assertThat(plan()).isEmpty();
  }

  @Test
  void exemptsGuestsAndTheClusterStackAndNothingElse() {
    stack.node("n1").installed("needrestart", "3.6-7ubuntu4");
    assertThat(plan()).hasSize(1);

    assertThat(shell.run(moved(plan().getFirst().commands().getFirst().toShell())))
        .endsWith("syntax OK\n");

    assertThat(
            shell.run(
                RESTARTED
                    + "cairn-machine-db.service cairn-lxc-web.service corosync.service"
                    + " corosync-qdevice.service pacemaker.service sbd.service dlm.service"
                    + " dbus.service ssh.service web web2"))
        .isEqualTo("ssh.service\nweb2\n");
    assertThat(plan()).isEmpty();
  }
}
