package io.cairn.proposal;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.cluster.ClusterFile;
import io.cairn.cluster.ParseResult;
import io.cairn.diagnostic.ProblemCode;
import io.cairn.proposal.audit.Audit;
import io.cairn.proposal.foreign.DrbdConf;
import io.cairn.proposal.foreign.HeartbeatFiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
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

  private static HeartbeatProposal of(String haCf, String haresources, String drbd) {
    return new HeartbeatProposal(
        HeartbeatFiles.parse(haCf, haresources, Set.of()), DrbdConf.parse(drbd));
  }

  @Test
  void carriesExternalMetadataOver() {
    ProposedFile file = of(HA_CF, HARESOURCES, DRBD.replace("internal", "/dev/sda4")).file();

    assertThat(file.text()).contains("metadata: /dev/sda4");
    assertThat(file.left()).noneMatch(line -> line.contains("meta-disk"));
  }

  @Test
  void doesWhatHeartbeatDid() {
    ProposedFile file = of(HA_CF, HARESOURCES, DRBD).file();

    assertThat(file.text())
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
    assertThat(file.left())
        .containsExactly(
            "DRBD resource r1: on-io-error detach",
            "haresources: MailTo::root@example.com",
            "ha.cf: deadtime 90 (with automatic failover: node-timeout)",
            "ha.cf: auto_failback on (with automatic failover: failback)");
  }

  @Test
  void carriesTheTuningThatAClusterFileAllows() {
    String tuning =
        """
        disk { al-extents 3389; c-fill-target 2048; c-min-rate 4096; c-plan-ahead 010; disk-flushes no; }
        net { sndbuf-size 0; rcvbuf-size 512k; tcp-cork no; max-buffers "80 }, x: {"; max-epoch-size 20001; }
        """;
    ProposedFile file =
        of(HA_CF, HARESOURCES, DRBD.replace("disk { on-io-error detach; }", tuning)).file();

    assertThat(file.text())
        .contains(
            "    options: { al-extents: 3389, c-fill-target: 1M, c-min-rate: 4M, rcvbuf-size: 512K, sndbuf-size: 0, tcp-cork: no }\n");
    assertThat(file.left())
        .contains(
            "DRBD resource r1: c-plan-ahead 010; disk-flushes no; max-buffers 80 }, x: {; max-epoch-size 20001");
    assertThat(ClusterFile.parse("cluster.yaml", file.text()))
        .isInstanceOf(ParseResult.Parsed.class);
  }

  @Test
  void readsFilesAsOtherSystemsSaveThem() {
    HeartbeatProposal saved =
        of(
            "\ufeff" + HA_CF.replace("\n", "\r\n"),
            HARESOURCES.replace("\n", "\r\n").replace(" ", "\t"),
            "\ufeff" + DRBD.replace("\n", "\r\n"));

    assertThat(saved.file()).isEqualTo(of(HA_CF, HARESOURCES, DRBD).file());
  }

  @Test
  void namesWhatContradictsItself() {
    HeartbeatProposal proposal =
        of(
            HA_CF + "node milo3\n",
            HARESOURCES + "other drbddisk::r1 drbddisk::r2 MailTo::root@example.com\n",
            DRBD);

    assertThat(proposal.contradictions())
        .containsExactlyInAnyOrder(
            "ha.cf names 3 nodes, but haresources supports only two.",
            "haresources names other, which is not in ha.cf.",
            "haresources: drbddisk::r1 is listed twice: it would run on two nodes.",
            "drbd.conf does not define a replica of r1 on each node of ha.cf.",
            "haresources uses the DRBD resource 'r2', but no drbd.conf defines it.");
  }

  /** Words of such files inserted anywhere: nothing throws, and users' text never becomes YAML. */
  @Test
  void damagedFilesAreRefusedOrBecomeWellFormedYaml() {
    String[] words =
        (HA_CF
                + HARESOURCES
                + DRBD
                + " \" \\ :: / { } ; # \u0007 \u2028 'x y' :::: LVM::vg Filesystem::/dev/vg/lv::/a,b IPaddr::::1 10.1.0.1/99 "
                + " stacked-on-top-of volume minor rate 99999999999999999999G \"a\nb\" [ * & : ")
            .split("(?<=\\s)");
    for (int seed = 0; seed < 2000; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      HeartbeatProposal proposal =
          of(
              damaged(HA_CF, words, random),
              damaged(HARESOURCES, words, random),
              damaged(DRBD, words, random));
      assertThat(Audit.of(proposal.files(), "", proposal.drbd())).as("seed %d", seed).isNotEmpty();
      if (proposal.contradictions().isEmpty()
          && ClusterFile.parse("cluster.yaml", proposal.file().text())
              instanceof ParseResult.Rejected(var problems)) {
        assertThat(problems)
            .as("seed %d\n%s", seed, proposal.file().text())
            .noneMatch(
                problem ->
                    problem.code().level() == ProblemCode.Level.YAML
                        || problem.code() == ProblemCode.UNKNOWN_KEY);
      }
    }
  }

  private static String damaged(String text, String[] words, SplittableRandom random) {
    List<String> parts = new ArrayList<>(List.of(text.split("(?<=\\s)")));
    for (int i = random.nextInt(4); i > 0; i--) {
      parts.add(random.nextInt(parts.size() + 1), words[random.nextInt(words.length)]);
    }
    return String.join("", parts);
  }
}
