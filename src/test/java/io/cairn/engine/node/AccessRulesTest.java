package io.cairn.engine.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Context;
import io.cairn.contract.Engines;
import io.cairn.contract.Stack;
import io.cairn.contract.fact.Observed;
import io.cairn.contract.fact.Observed.NodeSurvey;
import io.cairn.diagnostic.AccessFailure;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.NodeName;
import io.cairn.host.LoginErrors;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AccessRulesTest {
  private static final NodeName NODE = new NodeName("n2");

  private static final String REFUSED = LoginErrors.NO_ROOT + ", and logged in as admin: ";

  private final Context declared =
      Stack.of("  r0: { type: drbd, over: /dev/disk/by-id/virtio-store1, nodes: [n1, n2] }\n")
          .context();
  private final Cluster cluster = declared.cluster();

  @Test
  void tellsAnotherHostKeyInOneSentence() {
    Finding finding =
        finding(
            """
            @    WARNING: REMOTE HOST IDENTIFICATION HAS CHANGED!     @
            The fingerprint for the ED25519 key sent by the remote host is
            SHA256:ogwSPRn3pSqBJ0MBKvZoc.
            Offending ED25519 key in /root/.ssh/known_hosts:2
              remove with:
              ssh-keygen -f "/root/.ssh/known_hosts" -R "10.1.0.6"
            Host key verification failed.""");
    assertThat(finding.code()).isEqualTo("NODE-14");
    assertThat(finding.title()).isEqualTo("Host key changed");
    assertThat(finding.seen())
        .isEqualTo("its host key has changed (now SHA256:ogwSPRn3pSqBJ0MBKvZoc)");
    assertThat(finding.correction())
        .endsWith(
            "\n  ssh-keygen -f \"/root/.ssh/known_hosts\" -R \"10.1.0.6\"\n  ssh -l root 10.1.0.6");
  }

  @Test
  void asksForTheFirstLoginWhereNoHostKeyIsKnown() {
    Finding finding =
        finding(
            "No ED25519 host key is known for 10.1.0.6 and you have requested strict checking.\n"
                + "Host key verification failed.");
    assertThat(finding.title()).isEqualTo("Unknown host key");
    assertThat(finding.correction())
        .startsWith("Log in once manually")
        .endsWith("ssh -l root 10.1.0.6");
  }

  @Test
  void tellsALoginWithoutRootFromSilence() {
    assertThat(finding("Cairn needs root there, and logged in as plain"))
        .extracting(Finding::code, Finding::seen)
        .containsExactly("NODE-02", "Cairn needs root there, and logged in as plain");
  }

  @Test
  void tellsHowToLetTheLoginUseSudo() {
    assertThat(
            List.of(
                remedy("sudo: not found"),
                remedy("admin is not in the sudoers file."),
                remedy("sudo: sorry, you must have a tty to run sudo"),
                remedy("sudo: 3 incorrect password attempts")))
        .containsExactly(
            "On n2, install sudo (apt-get install sudo), and let admin use sudo, with the line 'admin ALL=(root) NOPASSWD: ALL':",
            "On n2, let admin use sudo, with the line 'admin ALL=(root) NOPASSWD: ALL':",
            "Let admin use sudo without a terminal, with the line 'Defaults:admin !requiretty':",
            "Try again with the right password, or let admin use sudo without a password, with the line 'admin ALL=(root) NOPASSWD: ALL':");
  }

  private String remedy(String said) {
    return finding(REFUSED + said).correction().lines().findFirst().orElseThrow();
  }

  @Test
  void oneFindingForAllNodesThatLackThePassword() {
    String why = "sudo asks for a password there, and logged in as admin";
    SequencedMap<NodeName, NodeSurvey> silent = new LinkedHashMap<>();
    cluster
        .nodes()
        .keySet()
        .forEach(
            node ->
                silent.put(
                    node, new NodeSurvey.Unreachable(why, new AccessFailure.NoPassword("admin"))));
    Engines engines = new Engines(List.of(new NodeEngine(List.of())));
    Context context = new Context(cluster, new Observed(silent), engines, Set.of());
    Finding finding = new NodeEngine(List.of()).check(context).getFirst();
    assertThat(finding)
        .extracting(Finding::code, Finding::place)
        .containsExactly("NODE-17", "n1, n2");
    assertThat(finding.correction())
        .endsWith(
            ", with the line 'admin ALL=(root) NOPASSWD: ALL':\n  visudo -f /etc/sudoers.d/cairn");
    assertThat(new NodeEngine(List.of()).check(context)).containsExactly(finding);
    assertThat(new NodeEngine(List.of()).nodeStates(context))
        .allSatisfy(state -> assertThat(state.findings()).containsExactly(finding));
  }

  @Test
  void tellsWhoElseWorksThere() {
    assertThat(finding("another Cairn works on this node: cairn apply by root on desk"))
        .extracting(Finding::code, Finding::seen)
        .containsExactly(
            "NODE-15", "another Cairn works on this node: cairn apply by root on desk");
  }

  @Test
  void onlyAMessageFromTheNodeProvesItAlive() {
    assertThat(List.of(REFUSED, "banner\n" + LoginErrors.BUSY + ": ann"))
        .allMatch(errors -> LoginErrors.parse(errors).provesAlive());
    assertThat(List.of("", "No route to host", "Host key verification failed."))
        .noneMatch(errors -> LoginErrors.parse(errors).provesAlive());
  }

  private Finding finding(String errors) {
    return AccessRules.finding(
        declared, NODE, new NodeSurvey.Unreachable(errors, LoginErrors.parse(errors)));
  }
}
