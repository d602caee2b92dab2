package io.cairn.cluster;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.cluster.edit.FromEdit;
import io.cairn.cluster.edit.NameEdit;
import io.cairn.cluster.grammar.LocalFiles;
import io.cairn.cluster.yaml.FileText;
import io.cairn.graph.Cluster;
import io.cairn.graph.Service;
import io.cairn.graph.name.LayerName;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The text of a service's file, from the cluster file or from a file beside it. */
class ServiceFileTextTest {
  private static final String AWKWARD =
      "Cé\t“a”\u00a0– \uD83D\uDE00 $(id) 'b' \"c\" \\n # d\n\tindented\n";

  private static final String CLUSTER =
      """
      cluster: test
      nodes: { n1: { ssh: root@10.1.0.5 } }
      layers:
        data: { type: ext4, over: /dev/disk/by-id/virtio-data, mount: /srv/data }
        app:
          type: service
          over: data
          unit: app
          files:
      """;

  private static String file(String files) {
    return CLUSTER
        + files.lines().map(line -> "      " + line + "\n").collect(Collectors.joining());
  }

  private static Cluster parse(String text, LocalFiles local) {
    return switch (ClusterFile.parse("c.yaml", new FileText(text, UTF_8), Map.of(), local)) {
      case ParseResult.Parsed(var file) -> file.cluster();
      case ParseResult.Rejected(var problems) -> throw new AssertionError(problems.toString());
    };
  }

  private static LocalFiles all(byte[] bytes) {
    return _ -> new LocalFiles.Bytes(ByteBuffer.wrap(bytes));
  }

  private static List<String> texts(Cluster cluster) {
    return ((Service) cluster.layer(new LayerName("app")))
        .files().stream().map(file -> file.text().orElse("unknown")).toList();
  }

  @Test
  void contentKeepsTabsAndTypographicCharacters() {
    String text =
        file(
            "/etc/a:\n  content: |\n"
                + AWKWARD.replaceAll("(?m)^", "    ")
                + "/etc/b:\t{ content: 'a\tb' }");
    assertThat(texts(parse(text, LocalFiles.NONE))).containsExactly(AWKWARD, "a\tb\n");
    assertThat(texts(parse(text.replace("\n", "\r\n"), LocalFiles.NONE)))
        .containsExactly(AWKWARD, "a\tb\n");
  }

  @Test
  void fromGivesTheSameTextHoweverAnEditorSavedIt() {
    String windows = AWKWARD.replace("\n", "\r\n");
    assertThat(
            List.of(
                AWKWARD.getBytes(UTF_8),
                AWKWARD.stripTrailing().getBytes(UTF_8),
                AWKWARD.replace('\n', '\r').getBytes(UTF_8),
                ("\ufeff" + windows).getBytes(UTF_8),
                ("\ufeff" + windows).getBytes(UTF_16LE)))
        .allSatisfy(
            bytes ->
                assertThat(texts(parse(file("/etc/a: { from: a }"), all(bytes))))
                    .containsExactly(AWKWARD));
  }

  @Test
  void secretGetsNoFinalNewline() {
    Cluster cluster =
        parse(file("/etc/a: { from: a, secret: true }"), all("hunter2".getBytes(UTF_8)));
    assertThat(texts(cluster)).containsExactly("hunter2");
    assertThat(cluster.toString()).doesNotContain("hunter2");
  }

  @Test
  void copyForBackupsNeedsNoOtherFileExceptForSecrets() {
    String text =
        file(
            """
            /etc/a: { from: "conf/a b", mode: "0640" }
            /etc/b: &b
              from: b # comment
            /etc/c: *b
            /etc/key: { from: key, secret: true }
            """);
    LocalFiles local =
        name -> all((name.equals("key") ? "hunter2" : AWKWARD).getBytes(UTF_8)).read(name);
    String copy = FromEdit.inlined(text, parse(text, local));
    assertThat(copy).doesNotContain("hunter2");
    assertThat(texts(parse(copy, LocalFiles.NONE)))
        .containsExactly(AWKWARD, AWKWARD, AWKWARD, "unknown");
  }

  @Test
  void copyHasEachLayersOwnTextForTheSamePath() {
    String text =
        file("/etc/a: { from: one }")
            + "  box: { type: lxc, over: data, image: debian/13, files: { /etc/a: { from: two } } }\n";
    assertThat(FromEdit.inlined(text, parse(text, name -> all(name.getBytes(UTF_8)).read(name))))
        .isEqualTo(text.replaceAll("from: (\\w+)", "content: \"$1\\\\n\""));
  }

  @Test
  void copyIsUnchangedWhereAnAliasPreventsTheEdit() {
    String text = file("/etc/a: { from: &same a }\n/etc/b: { from: *same }");
    assertThat(FromEdit.inlined(text, parse(text, all("a".getBytes(UTF_8))))).isEqualTo(text);
  }

  @Test
  void renameLeavesFromAsItIs() {
    String text = file("/etc/a: { from: data }");
    assertThat(NameEdit.edit(text, new LayerName("data"), new LayerName("store")).orElseThrow())
        .contains("over: store", "{ from: data }");
  }
}
