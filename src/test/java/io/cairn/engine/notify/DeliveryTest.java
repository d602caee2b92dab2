package io.cairn.engine.notify;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The spool of the installed script, and the real wget against a receiver on loopback. */
@Timeout(120)
@Tag("slow")
class DeliveryTest {
  private final WebhookReceiver receiver = new WebhookReceiver();
  private final Path directory;

  DeliveryTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
  }

  @AfterEach
  void stopReceiver() {
    receiver.close();
  }

  private String run(String notify, String scenario) throws IOException {
    String file =
        WatchedNode.MANUAL.replace(
            "notify: { mail: root }",
            "notify: " + notify.replace("URL", '"' + receiver.url() + "/hook\""));
    return new WatchedNode(directory, file, "db1").run("cd /var/lib/cairn/notify\n" + scenario);
  }

  @Test
  void messagesOutliveAnOutageAndARebootAndKeepTheirOrder() throws IOException {
    receiver.refuse(503, 302);
    String output =
        run(
            "{ webhook: URL }",
            """
            { alone Primary; pass 70; } > /dev/null; cat webhook.error
            { active; pass 60; } > /dev/null; cat webhook.error; ls spool/webhook | wc -l
            boot 15; pass 5; ls spool/webhook webhook.error 2> /dev/null
            """);
    assertThat(output)
        .isEqualTo(
            """
            the receiver answers with HTTP status 503
            the receiver answers with HTTP status 302
            2
            spool/webhook:
            """);
    assertThat(receiver.all("event")).containsExactly("replica-lost", "replica-recovered");
    assertThat(receiver.requests().getFirst().headers().getFirst("Content-Type"))
        .isEqualTo("application/json");
  }

  @Test
  void aFullSpoolDropsItsOldestMessages() throws IOException {
    run(
        "{ webhook: URL }",
        "for n in $(seq 103); do record failover critical r0 title \"$n\"; done; pass 5");
    assertThat(receiver.all("message"))
        .isEqualTo(IntStream.rangeClosed(4, 103).mapToObj(Integer::toString).toList());
  }

  @Test
  void theHistoryKeepsAThousandEvents() throws IOException {
    assertThat(
            run(
                "{ webhook: URL }",
                """
                seq 1000 > history; record move info r0 title message > /dev/null
                wc -l < history; head -n 1 history; ls spool 2> /dev/null
                """))
        .isEqualTo("1000\n2\n");
  }

  @Test
  void aToolsErrorStaysText() throws IOException {
    run(
        "{ webhook: URL }",
        """
        printf '"a\\\\n" <!channel> & $(id) %%s\\t\\303\\244\\303' > ../backup/data.error; pass 10
        """);
    assertThat(receiver.all("message")).containsExactly("\"a\\n\" <!channel> & $(id) %s ä");
    assertThat(receiver.all("text").getFirst())
        .startsWith(
            """
            ha: the backup of data failed on db1
            "a\\n" &lt;!channel&gt; &amp; $(id) %s ä
            Run: `cairn backup run data`
            db1, 2""");
  }

  @Test
  void aFullDiskDelaysNoAlertAndTheStateIsSavedLater() throws IOException {
    String output =
        run(
            "{ webhook: URL }",
            """
            standby; pass 5; cp -a . /tmp/copy; mount -t tmpfs -o size=64k full "$PWD" 2> /dev/null; cd "$PWD"; cp -a /tmp/copy/. .
            cat /dev/urandom > filler 2> /dev/null
            alone Primary; pass 90 > /dev/null 2>&1; cat active/r0
            rm filler; pass 30; cat active/r0; ls open
            """);
    assertThat(output).isEqualTo("peer\nhere\nreplica-r0\n");
    assertThat(receiver.all("event")).containsExactly("failover");
  }

  @Test
  void aReadOnlyDiskNeitherLosesNorRepeatsMessages() throws IOException {
    receiver.refuse(503, 502);
    String output =
        run(
            "{ webhook: URL }",
            """
            status() {
              unit() { :; }
              %s
            }
            alone Primary; pass 70 > /dev/null
            { mount --bind "$PWD" "$PWD"; mount -o remount,bind,ro "$PWD" "$PWD"; } 2> /dev/null
            { active; pass 60; status | grep :webhook >&3; pass 60; } 3>&1 > /dev/null 2>&1
            { drbd Connected Primary/Secondary Diskless/UpToDate; pass 90; } > /dev/null 2>&1
            status | grep :webhook
            """
                .formatted(NotifyFacts.probe().script()));
    assertThat(output)
        .isEqualTo("waiting:webhook 2\nerror:webhook the receiver answers with HTTP status 502\n");
    assertThat(receiver.all("event"))
        .containsExactly("replica-lost", "replica-recovered", "disk-lost");
  }

  @Test
  void anAlertThatCannotBeSpooledAnywhereIsRaisedLater() throws IOException {
    run(
        "{ webhook: URL }",
        """
            mkdir spool; mount -t tmpfs -o size=4k full spool 2> /dev/null; head -c 4096 /dev/zero > spool/filler
            mkdir -p /run/cairn/notify/spool; mount --bind spool /run/cairn/notify/spool 2> /dev/null
            alone Primary; pass 90; [ ! -e history ] || exit
            rm spool/filler; pass 30
            """);
    assertThat(receiver.all("event")).containsExactly("replica-lost");
  }

  @Test
  void aReusedProcessIdDoesNotStopDelivery() throws IOException {
    run(
        "{ webhook: URL }",
        """
            record failover critical r0 title first; pass 10
            kill() { :; } # from now on every process ID is in use
            record failover critical r0 title second; pass 5
            """);
    assertThat(receiver.all("message")).containsExactly("first", "second");
  }

  @Test
  void mailIsSentWhileTheWebhookIsDown() throws IOException {
    receiver.close();
    String output =
        run(
            "{ webhook: URL, mail: ops@example.com }",
            """
            printf '#!/bin/sh\\n{ echo "$*"; cat; } >> /tools/mail\\n' > /usr/local/bin/sendmail; chmod +x /usr/local/bin/sendmail
            alone Primary; pass 200 > /dev/null; cat webhook.error; grep -v -e ^Date -e '^db1, ' /tools/mail
            """);
    assertThat(output)
        .isEqualTo(
            """
            the receiver cannot be reached, or does not answer
            -i -- ops@example.com
            To: ops@example.com
            Subject: ha: r0 has lost its replica on db2
            Auto-Submitted: auto-generated
            MIME-Version: 1.0
            Content-Type: text/plain; charset=UTF-8
            Content-Transfer-Encoding: 8bit

            The replicas are disconnected. db1 continues, and its writes do not reach db2.

            Run:
              cairn status

            """);
  }
}
