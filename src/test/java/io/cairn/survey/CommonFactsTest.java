package io.cairn.survey;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.fact.BlockDevices.Device;
import io.cairn.graph.unit.Size;
import io.cairn.shell.Reply;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CommonFactsTest {
  private static Optional<Size> sector(String more) {
    String json =
        "{\"blockdevices\": [{\"name\": \"/dev/sda\", \"size\": 4096, \"type\": \"disk\""
            + more
            + "}]}";
    return CommonFacts.blocks(new Reply(0, json, ""), new Reply(0, "", "")).devices().stream()
        .map(Device::sector)
        .findFirst()
        .orElseThrow();
  }

  @Test
  void readsHowLargeTheSectorsOfADiskAre() {
    assertThat(sector(", \"log-sec\": 4096")).contains(new Size(4096));
  }

  @Test
  void doesNotKnowTheSectorsWhereANodeWasNotAsked() {
    assertThat(sector("")).isEmpty();
  }
}
