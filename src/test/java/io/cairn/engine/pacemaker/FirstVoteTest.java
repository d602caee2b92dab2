package io.cairn.engine.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The checks of the witness's first vote that the failover model has no state for. */
@Timeout(120)
class FirstVoteTest {
  /** As iproute2 6.15 prints it, after the connection of a monitoring plugin. */
  private static final String SOCKETS =
      """
      0      0      10.1.0.6:40000 10.1.0.8:5403 users:(("check_tcp",pid=900,fd=3)) ino:9999 sk:2 cgroup:/ <->
      0      0      10.1.0.6:36016 10.1.0.8:5403 users:(("corosync-qdevic",pid=576,fd=13)) ino:4453 sk:1 cgroup:/system.slice/corosync-qdevice.service <->""";

  private final AgentBed node;

  FirstVoteTest(@TempDir Path folder) throws IOException {
    node = AgentBed.in(folder);
    Files.writeString(
        folder.resolve("usr/local/lib/cairn/cluster.sh"),
        "witness_port=5403\n",
        StandardOpenOption.APPEND);
    node.write("proc/576/fdinfo/13", "pos:\t0\nino:\t4453\n");
    node.write("proc/600", "");
    node.program("ss", "echo '" + SOCKETS + "'");
    node.program("pidof", "echo 600");
    node.program("crm_node", "echo a b");
    node.program("corosync-qdevice-tool", "echo 'State:\tConnected'");
    node.program(
        "corosync-quorumtool",
        "printf 'Date: x\\nNodes:  1\\nNode ID: 1\\nQuorate:  Yes\\nQuorum: 2\\nFlags:  Quorate Qdevice\\n'");
    // a handler that waits finds DRBD taken down, and ends
    node.program("sleep", ": > proc/drbd");
    node.drbd("cs:Connected ro:Primary/Secondary ds:UpToDate/UpToDate C r-----");
  }

  @ParameterizedTest
  @CsvSource({"suicide, one, true", "fence, one, true", "freeze, one, false", "fence, both, false"})
  void onlyASinglePrimaryResumesAndOnlyIfARefusedVoteResetsThePeer(
      String policy, String use, boolean resumes) throws Exception {
    node.run("node.sh", "start");
    assertThat(resumesBeforeFencing(policy, use)).isEqualTo(resumes);
  }

  @Test
  void aNewSocketWithTheSameDescriptorIsNotConfirmed() throws Exception {
    node.run("node.sh", "start");
    node.write("proc/576/fdinfo/13", "pos:\t0\nino:\t44530\n");
    assertThat(resumesBeforeFencing("fence", "one")).isFalse();
  }

  @Test
  void aNewControllerMayHaveMissedALossOfQuorum() throws Exception {
    node.run("node.sh", "start");
    Files.delete(node.root().resolve("proc/600"));
    assertThat(resumesBeforeFencing("fence", "one")).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "corosync-qdevice-tool, echo State: Waiting for init reply",
    "cibadmin, case $* in *--node*) echo banned ;; esac"
  })
  void aConnectionIsNotConfirmedTooEarly(String tool, String answer) throws Exception {
    node.program(tool, answer);
    node.run("node.sh", "start");
    assertThat(resumesBeforeFencing("fence", "one")).isFalse();
  }

  @Test
  void aConfirmedConnectionCostsAMonitorNoCall() throws Exception {
    node.run("node.sh", "start");
    node.calls();
    node.run("node.sh", "monitor");
    assertThat(node.calls()).isEmpty();
  }

  private boolean resumesBeforeFencing(String policy, String use) throws Exception {
    node.drbd("cs:WFConnection ro:Primary/Unknown ds:UpToDate/DUnknown C s-----");
    node.program(
        "crm_mon",
        """
        echo '<current_dc with_quorum="true"/><cluster_options no-quorum-policy="%s"/>'
        echo '<node name="b" id="2" online="false" unclean="true"/>'"""
            .formatted(policy));
    return node.run("fence-peer.sh", "r0", "a", "b", use) == 4;
  }
}
