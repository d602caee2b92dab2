package io.cairn.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.app.revision.Inputs;
import io.cairn.app.revision.PulledFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code cairn pull}. */
final class PullTest extends Checkouts {
  PullTest(@TempDir Path folder) throws IOException {
    super(folder);
  }

  @Test
  void pullNeedsOneNodeAndNoSecretIsStored() throws IOException {
    declareFiles();
    apply("ann");
    sh("! grep -r hush nodes ann/cluster.yaml.journal");
    assertThat(revision(1).path("files").propertyNames())
        .containsExactly("conf/site.conf", "wiki/compose.yaml");

    sh("touch nodes/node1/dead");
    cairn(1, "night", "pull root@node1");
    assertThat(cairn(0, "night", "pull root@node2"))
        .contains("revision 1", "Not pulled: wiki/compose.yaml");
    assertThat(folder.resolve("night/cluster.yaml")).hasContent(WITH_FILES);
    assertThat(folder.resolve("night/conf/site.conf")).hasContent("listen 80;");
    assertThat(cairn(0, "night", "status")).contains("node1 does not answer");

    sh("rm nodes/node1/dead; edit night more");
    assertThat(apply("night")).doesNotContain(NOT_SEEN);
    assertThat(revision(2).path("files")).isEqualTo(revision(1).path("files"));
  }

  @Test
  void pullOverwritesNothing() throws IOException {
    assertThat(cairn(1, "night", "pull node1")).contains("has no readable revision");
    declareFiles();
    apply("ann");
    cairn(0, "ann", "pull node1");
    sh("mkdir -p night/conf; echo mine > night/conf/site.conf");
    assertThat(cairn(1, "night", "pull node1")).contains("site.conf", "differ");
    assertThat(folder.resolve("night/conf/site.conf")).hasContent("mine");
    assertThat(folder.resolve("night/cluster.yaml")).doesNotExist();
  }

  @Test
  void pullStaysInItsDirectory() throws IOException {
    sh("mkdir night outside; ln -s ../outside night/link");
    List<String> unsafe =
        List.of(
            "../a",
            "b/../../a",
            folder + "/outside/a",
            "~/a",
            "link/a",
            ".git/config",
            "cluster.yaml",
            "./cluster.yaml.journal",
            "",
            ".");
    SortedMap<String, Inputs.Input> files = new TreeMap<>();
    unsafe.forEach(name -> files.put(name, new Inputs.Input("", Optional.of("text"))));
    files.put("./conf/a", new Inputs.Input("", Optional.of("text")));
    Path file = folder.resolve("night/cluster.yaml");

    PulledFiles pulled = PulledFiles.of(new Inputs("", files), file);

    assertThat(pulled.texts()).containsOnlyKeys(folder.resolve("night/conf/a"), file);
    assertThat(pulled.omitted()).containsExactlyInAnyOrderElementsOf(unsafe);
  }
}
