package io.cairn.proposal;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.cluster.ClusterFile;
import io.cairn.cluster.ParseResult;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.ProblemCode;
import io.cairn.proposal.HeartbeatProposal.Result;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class HeartbeatProposalTest {
  private static final String HA_CF =
      """
      keepalive 5
      deadtime 90
      ucast eth1 10.0.0.1
      ucast eth1 10.0.0.2
      auto_failback on
      node milo1
      node milo2
      """;

  private static final String HARESOURCES =
      """
      # the web shop
      milo1 drbddisk::r1 Filesystem::/dev/drbd1::/var/www::ext4 \\
            IPaddr2::10.1.0.30/24/eth0 apache2 MailTo::root@example.com
      """;

  private static final String DRBD =
      """
      global { usage-count no; }
      resource r1 {
        protocol C;
        disk { on-io-error detach; }
        on milo1 { device /dev/drbd1; disk /dev/sda3; address 10.0.0.1:7789; meta-disk internal; }
        on milo2 { device /dev/drbd1; disk /dev/hdd3; address 10.0.0.2:7789; meta-disk internal; }
      }
      """;

  private static String written(Result result) {
    return switch (result) {
      case Result.Written(var text, _) -> text;
      case Result.Refused(var why) -> String.join("\n", why);
    };
  }

  @Test
  void doesWhatHeartbeatDid() {
    Result result = HeartbeatProposal.of(HA_CF, HARESOURCES, DRBD);
    assertThat(written(result))
        .contains(
            """
            nodes:
              milo1: { ssh: root@milo1, address: 10.0.0.1 }
              milo2: { ssh: root@milo2, address: 10.0.0.2 }
            """,
            """
              r1: { type: drbd, over: { milo1: /dev/sda3, milo2: /dev/hdd3 }, prefer: milo1 }
              www: { type: ext4, over: r1, mount: /var/www }
              ip: { type: vip, over: www, network: lan, address: 10.1.0.30/24 }
              apache2: { type: service, over: [www, ip], unit: apache2.service }
            """);
    assertThat(((Result.Written) result).left())
        .containsExactly(
            "haresources: MailTo::root@example.com",
            "ha.cf: auto_failback on (no automatic failback: use cairn move)");
  }

  @Test
  void readsFilesAsOtherSystemsSaveThem() {
    Result result =
        HeartbeatProposal.of(
            "\ufeff" + HA_CF.replace("\n", "\r\n"),
            HARESOURCES.replace("\n", "\r\n").replace(" ", "\t"),
            DRBD.replace("\n", "\r\n"));
    assertThat(written(result)).isEqualTo(written(HeartbeatProposal.of(HA_CF, HARESOURCES, DRBD)));
  }

  @Test
  void namesWhatContradictsItself() {
    Result result =
        HeartbeatProposal.of(
            HA_CF + "node milo3\n",
            HARESOURCES + "other drbddisk::r1 drbddisk::r2 MailTo::root@example.com\n",
            DRBD);
    assertThat(result)
        .isEqualTo(
            new Result.Refused(
                List.of(
                    "ha.cf names 3 nodes, but haresources supports only two.",
                    "haresources names other, which is not in ha.cf.",
                    "haresources has drbddisk::r1 twice: it would run on two nodes.",
                    "drbd.conf does not define a replica of r1 on each node of ha.cf.",
                    "haresources uses the DRBD resource 'r2', but no drbd.conf defines it.")));
  }

  /**
   * Pieces of such files in any order: a valid cluster file, or a reason. That an address is in two
   * places, the cluster file's own check says.
   */
  @Test
  void whateverStandsThereTheFileIsValidOrRefused() {
    String[] words =
        (HA_CF + HARESOURCES + DRBD + " \" \\ :: / { } ; # \u0007 'x y' ::::").split("(?<=\\s)");
    for (int seed = 0; seed < 500; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      StringBuilder more = new StringBuilder();
      for (int i = random.nextInt(12); i > 0; i--) {
        more.append(words[random.nextInt(words.length)]);
      }
      Result result =
          HeartbeatProposal.of(HA_CF, HARESOURCES.stripTrailing() + " " + more + "\n", DRBD + more);
      if (result instanceof Result.Written(var text, _)
          && ClusterFile.parse("cluster.yaml", text)
              instanceof ParseResult.Rejected(var problems)) {
        assertThat(problems)
            .as("seed %d\n%s", seed, text)
            .filteredOn(problem -> problem.severity() == Finding.Severity.ERROR)
            .allMatch(problem -> problem.code() == ProblemCode.ADDRESS_TWICE);
      }
    }
  }
}
