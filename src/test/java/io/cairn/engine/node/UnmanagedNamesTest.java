package io.cairn.engine.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Context;
import io.cairn.contract.Stack;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class UnmanagedNamesTest {
  private static final NodeEngine ENGINE = new NodeEngine(List.of());
  private static final String NAMED =
      "10.0.254.1 n1 n1-replication\n10.0.254.2 n2 n2-replication\n";

  private static Context pair(String layer, String first, String second) {
    Stack stack =
        Stack.file(
            """
   cluster: test
   nodes:
     n1: { ssh: root@n1, address: 10.0.254.1 }
     n2: { ssh: root@n2, address: 10.0.254.2 }
   networks: { replication: { subnet: 10.0.254.0/30, interface: eth1 } }
   layers:
     data: { type: xfs, over: /dev/vdb, mount: /srv/data }
     %s
   """
                .formatted(layer));
    stack.node("n1").file(NodeProbes.HOSTS, first);
    stack.node("n2").file(NodeProbes.HOSTS, second);
    return stack.context();
  }

  private static String block(String lines) {
    return "# BEGIN Cairn hosts\n" + lines + "# END Cairn hosts\n";
  }

  private static List<Step> steps(Context context) {
    return ENGINE.plan(context).stream().filter(step -> step.id().startsWith("hosts/")).toList();
  }

  private static List<Command> writing(String lines) {
    return List.of(Command.put(ManagedFile.block(NodeProbes.HOSTS, "hosts", lines)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "10.1.0.5 n1.example.org n1\n10.1.0.6 n2\n", "127.0.1.1 n1\n"})
  void addsOnlyTheAliases(String own) {
    String aliases = "10.0.254.1 n1-replication\n10.0.254.2 n2-replication\n";
    assertThat(ENGINE.check(pair("", own, own))).isEmpty();
    assertThat(steps(pair("", own, own)))
        .map(Step::commands)
        .containsExactly(writing(aliases), writing(aliases));
    assertThat(steps(pair("", own + block(aliases), own + block(aliases)))).isEmpty();
  }

  @Test
  void keepsTheNamesOfAnExistingClusterAlsoOnAReinstalledNode() {
    assertThat(steps(pair("", block(NAMED), block(NAMED)))).isEmpty();
    assertThat(steps(pair("", block(NAMED), "")))
        .map(Step::commands)
        .containsExactly(writing(NAMED));
  }

  @Test
  void glusterNeedsTheNamesAndThePlanSaysSo() {
    String volume = "www: { type: gluster, over: data, replica: 2, mount: /srv/www }";
    Step step = steps(pair(volume, "", "")).getFirst();
    assertThat(step.commands()).isEqualTo(writing(NAMED));
    assertThat(step.effect()).isEqualTo(Effect.DISRUPTIVE);
    assertThat(ENGINE.check(pair(volume, "10.1.0.5 n1\n", "")))
        .map(Finding::code)
        .containsExactly("NODE-11");
  }
}
