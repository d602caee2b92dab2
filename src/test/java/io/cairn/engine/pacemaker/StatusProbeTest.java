package io.cairn.engine.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatusProbeTest {
  @ParameterizedTest
  @CsvSource({"hold-cairn-r0, 'lease\n<resource managed=\"false\"/>'", "cairn-r0, <resource/>"})
  void anUnmanagedResourceComesWithItsLeaseOrIsReadAgain(
      String id, String expected, @TempDir Path folder) throws Exception {
    AgentBed node = AgentBed.in(folder);
    node.write("usr/local/lib/cairn/probe.sh", Scripts.text("status-probe.sh"));
    node.program(
        "crm_mon",
        "if [ -e asked ]; then echo '<resource/>'; else : > asked; echo '<resource managed=\"false\"/>'; fi");
    node.program("cibadmin", "echo '<meta_attributes id=\"" + id + "\"/>'");

    assertThat(node.run("probe.sh")).isZero();
    assertThat(folder.resolve("said")).hasContent(expected);
  }
}
