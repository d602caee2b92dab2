package io.cairn.engine.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.app.session.AllEngines;
import io.cairn.cluster.ClusterFile;
import io.cairn.cluster.ParseResult;
import io.cairn.contract.Stack;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.NodeName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NotifyEngineTest {
  @Test
  void aNodeWithoutSendmailIsNamedBeforeAnythingIsInstalled() {
    Stack stack = Stack.file(WatchedNode.MANUAL);
    stack.node("db1").reply(NotifyFacts.NAME, "sendmail yes\n");
    stack.node("db2").reply(NotifyFacts.NAME, "active inactive\n");

    assertThat(new NotifyEngine().check(stack.context()))
        .extracting(finding -> finding.code() + " " + finding.place())
        .containsExactly("NOTIFY-04 db2");
  }

  @Test
  void aWatcherThatHasStoppedPollingIsAFinding() {
    Stack stack = Stack.file(WatchedNode.MANUAL);
    stack
        .node("db1")
        .reply(NotifyFacts.NAME, "active active\nenabled enabled\npolled 301\nsendmail yes\n");

    assertThat(new NotifyEngine().nodeStates(stack.context()).getFirst().findings())
        .extracting(Finding::seen)
        .containsExactly("cairn-notify.service has stopped polling");
  }

  @Test
  void theSettingsOfALabSaySo() {
    Cluster lab = Stack.file(WatchedNode.AUTOMATIC).context().cluster().inLab();

    assertThat(settingsOfDb2(lab))
        .contains("\"$1\" data critical file-system-damaged ")
        .contains(
            """
            cluster=ha
            lab=' (lab)'
            self=db2
            webhook=''
            mail=root
            members='db1 db2'
            witness=arbiter
            layers='vg-0 pool vol r0 data'
            checks='arrays smart system_space workloads split_brains hung_disks pools backups membership bans takeovers standbys conditions'
            each_resource() {
              "$1" r0 automatic second db1 '10.1.0.5 10.0.254.1'
              :
            }
            each_pool() {
              "$1" pool vg--0-pool 90
              :
            }
            each_standby() {
              :
            }
            each_workload() {
              :
            }
            # check_condition LAYER SEVERITY EVENT TITLE RECOVERY-EVENT RECOVERY-TITLE SCRIPT SECONDS
            """);
  }

  @ParameterizedTest
  @CsvSource({
    "gateway:2201, gateway:2202",
    "192.0.2.1:2201, 192.0.2.1:2202",
    "localhost:2201, 10.1.0.6",
    "127.0.0.1:2201, 10.1.0.6",
    "[::1]:2201, 10.1.0.6"
  })
  void aSharedOrLoopbackSshHostIsNotPinged(String peer, String own) {
    String file =
        WatchedNode.MANUAL.replace("root@10.1.0.5", "'root@" + peer + "'").replace("10.1.0.6", own);
    Cluster cluster = Stack.file(file).context().cluster();

    assertThat(settingsOfDb2(cluster)).contains("r0 manual second db1 10.0.254.1\n");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "webhook: 'https://user:password@example.com/hook'",
        "webhook: 'ftp://example.com/hook'",
        "webhook: 'https://example.com/a b'",
        "mail: '-oQ/tmp'",
        "mail: 'a@example.com, b@example.com'"
      })
  void refusesAnUnusableReceiver(String receiver) {
    String file = WatchedNode.MANUAL.replace("mail: root", receiver);

    assertThat(ClusterFile.parse("test.yaml", file)).isInstanceOf(ParseResult.Rejected.class);
  }

  private static String settingsOfDb2(Cluster cluster) {
    WatcherSettings settings =
        new WatcherSettings(
            cluster,
            cluster.notifications().orElseThrow(),
            new NodeName("db2"),
            AllEngines.build());
    return settings.file(settings.checks()).text();
  }
}
