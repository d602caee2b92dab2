package io.cairn.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.lab.scenario.Proves;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A partition and an array grow below DRBD, and both nodes lose power before DRBD is told: its
 * metadata are in the midst of a larger disk then.
 */
@Proves("DRBD's metadata is found after a power cut during growth")
@Tag("lab")
@Tag("long")
class FormerEndLabTest {
  private static final List<String> NODES = List.of("left", "right");
  private static final String HOLD =
      """
      mkdir -p /root/held && mv /usr/sbin/drbdadm /root/held/
      printf '%s\\n' '#!/bin/sh' '[ "$1" != resize ] || { echo "held back" >&2; exit 1; }' \
        'exec /root/held/drbdadm "$@"' > /usr/sbin/drbdadm
      chmod 755 /usr/sbin/drbdadm; sync""";
  private static final String LET_GO = "mv -f /root/held/drbdadm /usr/sbin/drbdadm; sync";

  private final Program program;

  FormerEndLabTest() throws IOException {
    program = Program.ofCopy("src/test/resources/lab/ends.yaml");
  }

  @Test
  void metadataFollowThoughDrbdWasNotToldBeforeThePowerWent() {
    program.cairn("lab", "down").exits(0);
    program.cairn("lab", "up").exits(0);
    String docs = program.write("left", "/srv/docs/data");
    String books = program.write("right", "/srv/books/data");

    losesPowerBeforeDrbdIsTold("r0", "grow", "docs", "+64M", "--yes", "--lab");
    for (String node : NODES) {
      program.cairn("lab", "disk", "grow", node, "one", "320M").exits(0);
      program.cairn("lab", "disk", "grow", node, "two", "320M").exits(0);
    }
    losesPowerBeforeDrbdIsTold("r1", "apply", "--yes", "--lab");

    assertThat(program.on("left", "sha256sum /srv/docs/data").exits(0).text()).isEqualTo(docs);
    assertThat(program.on("right", "sha256sum /srv/books/data").exits(0).text()).isEqualTo(books);
    String sizes = "cat /sys/block/drbd0/size /sys/block/drbd1/size";
    List<String> sectors = program.on("left", sizes).exits(0).text().lines().toList();
    assertThat(sectors).allMatch(each -> Long.parseLong(each) * 512 > 315L << 20);
    assertThat(program.on("right", sizes).exits(0).text().lines())
        .containsExactlyElementsOf(sectors);
    program.cairn("verify", "r0", "--lab").exits(0);
    program.cairn("verify", "r1", "--lab").exits(0);
    program.cairn("lab", "down").exits(0);
  }

  private void losesPowerBeforeDrbdIsTold(String resource, String... command) {
    NODES.forEach(node -> program.on(node, HOLD).exits(0));
    assertThat(program.cairn(command).exits(1).text()).contains("held back");
    for (String state : List.of("off", "on")) {
      NODES.forEach(node -> program.cairn("lab", "power", state, node).exits(0));
    }
    program.awaitHealthy("ends");
    String journal = "journalctl --boot --unit cairn-drbd-" + resource;
    assertThat(NODES.stream().map(node -> program.on(node, journal).exits(0).text()))
        .anyMatch(said -> said.contains(resource + ": moving the metadata from byte"));
    NODES.forEach(node -> program.on(node, LET_GO).exits(0));
    program.cairn("apply", "--yes", "--lab").exits(0);
    program.cairn("plan", "--lab").exits(0);
  }
}
