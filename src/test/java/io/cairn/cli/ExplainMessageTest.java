package io.cairn.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.Golden;
import io.cairn.view.explain.MessageHelp;
import io.cairn.view.terminal.Screen;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class ExplainMessageTest {
  private final Desk desk;

  ExplainMessageTest(@TempDir Path folder) throws IOException {
    desk = new Desk(folder);
  }

  @Test
  void explainsACodeWithoutAClusterFile() throws IOException {
    Files.delete(desk.file());
    var result = desk.cairn("explain", "DRBD-25");
    assertThat(result.exit()).isZero();
    assertThat(result.err()).isEmpty();
    // the line breaks depend on COLUMNS
    assertThat(result.out()).isEqualToNormalizingWhitespace(lostDisk());
  }

  @Test
  void wrapsTheReasonButNoCommand() {
    Golden.check("view/explain-message.txt", lostDisk());
  }

  private static String lostDisk() {
    return MessageHelp.all().stream()
        .filter(help -> help.code().equals("DRBD-25"))
        .findFirst()
        .orElseThrow()
        .text(Screen.plain(90));
  }

  @Test
  void explainsAnErrorOfTheFileWhileTheFileHasIt() throws IOException {
    Files.writeString(desk.file(), "cluster: [");
    var result = desk.cairn("explain", "file-02");
    assertThat(result.out()).startsWith("FILE-02: Invalid YAML\n");
    assertThat(result.err()).isEmpty();
  }

  @Test
  void prefersALayerThatIsNamedLikeACode() throws IOException {
    Files.writeString(desk.file(), Files.readString(desk.file()).replace("mysql", "lxc-07"));
    assertThat(desk.cairn("explain", "lxc-07").out()).contains("lxc-07", "store1");
    assertThat(desk.cairn("explain", "LXC-07").out()).startsWith("LXC-07: ");
  }

  @Test
  void tellsAnUnknownCodeFromAnUnknownLayer() {
    var result = desk.cairn("explain", "DRBD-999");
    assertThat(result.exit()).isOne();
    assertThat(result.err()).contains("no message DRBD-999", "docs/messages.md");
    assertThat(desk.cairn("explain", "store-1").err()).contains("no layer 'store-1'");
  }

  @Test
  void refusesLiveForACode() {
    assertThat(desk.cairn("explain", "DRBD-25", "--live").err()).contains("--live needs a layer");
  }

  @Test
  void printsJson() throws IOException {
    JsonNode json = new ObjectMapper().readTree(desk.cairn("explain", "DRBD-25", "--json").out());
    assertThat(json.path("code").asString()).isEqualTo("DRBD-25");
    assertThat(json.path("title").asString()).isEqualTo("Node has lost its disk");
    assertThat(json.path("text").asString()).contains("drbdadm attach NAME");
  }
}
