package io.cairn.app.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.cluster.CasesTest;
import io.cairn.cluster.ClusterFile;
import io.cairn.cluster.ParseResult;
import io.cairn.cluster.yaml.FileText;
import io.cairn.cluster.yaml.Problem;
import io.cairn.graph.ComposeApp;
import io.cairn.graph.ComposeProject;
import io.cairn.graph.name.LayerName;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compose projects in real directories. */
class ComposeProjectTest {
  private static final String CLUSTER =
      """
      cluster: shop
      nodes: { n1: { ssh: root@10.1.0.5 } }
      layers:
        data: { type: ext4, over: /dev/disk/by-id/virtio-data, mount: /srv/data }
        app: { type: compose, file: compose.yaml, over: data }
      """;
  private static final String FULL =
      """
      x-common: &common
        image: wiki:${TAG:-1}
        env_file: [{ path: absent.env, required: false }]
      services:
        base:
          <<: *common
          volumes: ["${PWD}/conf:/conf:ro", ./data:/data, "./$TOKEN:/token"]
        web:
          extends: base
          ports: ["${PORT}:80"]
          environment: { KEY: hunter2, TOKEN: "${TOKEN:?}" }
        db: { <<: *common, image: db, profiles: [db] }
        debug: { image: debug, profiles: [debug], network_mode: host }
      """;
  private static final String ENV = "TAG=2\nPORT=8080\nTOKEN=hunter2\nCOMPOSE_PROFILES=x,db\n";

  private final Path folder;

  ComposeProjectTest(@TempDir Path folder) {
    this.folder = folder;
  }

  @Test
  void readsTheEnabledServicesAsWindowsSavesThem() throws IOException {
    Files.writeString(
        folder.resolve("compose.yaml"), FULL.replace("\n", "\r\n"), StandardCharsets.UTF_16);
    write(".env", "\ufeff" + ENV.replace("\n", "\r\n"));
    assertThat(write("conf/bin/run", "a\r\n").toFile().setExecutable(true)).isTrue();
    write("conf/.git/HEAD", "");
    write("unrelated", "");
    assertThat(project())
        .isEqualTo(
            new ComposeProject(
                List.of(
                    member("compose.yaml", false, FULL),
                    member(".env", false, ENV),
                    member("conf/bin/run", true, "a\r\n")),
                List.of("wiki:2", "db"),
                List.of(new ComposeProject.Published(8080, 8080, false, false))));
  }

  @Test
  void copiesSecretsConfigsAndEnvFiles() throws IOException {
    write(
        "compose.yaml",
        "services: { web: { image:\twiki, env_file: e, secrets: [s], configs: [{ source: c }] } }\t\nsecrets: { s: { file: ./s } }\nconfigs: { c: { file: c } }");
    for (String name : List.of("e", "s", "c")) {
      write(name, "");
    }
    assertThat(project().files()).hasToString("[compose.yaml, c, e, s]");
  }

  @Test
  void aNewFileInABuildContextIsAChangeButTheJournalIsNot() throws IOException {
    service("build: .");
    String before = digest();
    write("cluster.yaml.journal", "");
    assertThat(digest()).isEqualTo(before);
    write("Dockerfile", "");
    assertThat(digest()).isNotEqualTo(before);
    assertThat(project().files()).hasToString("[compose.yaml, Dockerfile]");
    assertThat(project().images()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"./a/../..", "~/a", "${HOME}/a", "${PWD}/../a", "C:/a", "./link"})
  void refusesAPathThatLeaves(String source, @TempDir Path other) throws IOException {
    Files.createSymbolicLink(folder.resolve("link"), other);
    service("volumes: ['" + source + ":/data']");
    assertThat(messages()).contains("error FILE-213");
  }

  @Test
  void refusesLocalData() throws IOException {
    service("volumes: ['./db:/db']");
    write("db/0", "x".repeat(4 << 20));
    assertThat(messages()).contains("error FILE-214", "4 MiB");
    for (int i = 0; i < 499; i++) {
      write("db/" + i, "");
    }
    assertThat(project().files()).hasSize(500);
    write("db/more", "");
    assertThat(messages()).contains("error FILE-214", "500 files");
  }

  @Test
  void aCircularLinkEnds() throws IOException {
    service("build: .");
    Files.createSymbolicLink(folder.resolve("self"), Path.of("."));
    assertThat(messages()).contains("FILE-210");
  }

  @Test
  void withoutDotEnvNothingIsDeployedWithEmptyValues() throws IOException {
    service("environment: { KEY: a$hunter2 }");
    assertThat(app().project()).isEmpty();
    assertThat(messages()).contains("warning FILE-210").doesNotContain("hunter2");
  }

  @Test
  void damagedFilesNeitherCrashNorShowSecrets() throws IOException {
    Random random = new Random(64);
    for (int i = 0; i < 1500; i++) {
      write("compose.yaml", i % 3 == 0 ? FULL : damaged(FULL, random));
      write(".env", i % 3 == 0 ? damaged(ENV, random) : ENV);
      assertThat(messages()).as("round " + i).doesNotContain("hunter2");
    }
  }

  private static String damaged(String text, Random random) {
    String letters = "${}[]:,'\"\\\n\t &*!|#-/.~=\0";
    int at = random.nextInt(text.length());
    return new StringBuilder(text)
        .delete(at, at + random.nextInt(8))
        .insert(at, letters.charAt(random.nextInt(letters.length())))
        .toString();
  }

  private static ComposeProject.Member member(String path, boolean isExecutable, String text) {
    return new ComposeProject.Member(
        path,
        isExecutable,
        Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)));
  }

  private void service(String keys) throws IOException {
    write("compose.yaml", "services: { web: { image: wiki, " + keys + " } }");
  }

  private Path write(String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).resolveSibling(""));
    return Files.writeString(folder.resolve(name), text);
  }

  private ParseResult parse(StringBuilder digests) {
    return ClusterFile.parse(
        "cluster.yaml",
        new FileText(CLUSTER, StandardCharsets.UTF_8),
        Map.of(),
        new DigestedFiles(new NeighborFiles(folder.resolve("cluster.yaml")), digests));
  }

  private String digest() {
    StringBuilder digests = new StringBuilder();
    parse(digests);
    return digests.toString();
  }

  private String messages() {
    return CasesTest.problems(parse(new StringBuilder())).stream()
        .map(Problem::render)
        .collect(Collectors.joining());
  }

  private ComposeApp app() {
    if (parse(new StringBuilder()) instanceof ParseResult.Parsed(var file)) {
      return (ComposeApp) file.cluster().layer(new LayerName("app"));
    }
    throw new AssertionError(messages());
  }

  private ComposeProject project() {
    return app().project().orElseThrow();
  }
}
