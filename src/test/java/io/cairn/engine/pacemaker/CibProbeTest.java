package io.cairn.engine.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The probe with the real cibadmin, which reads a file (cibadmin(8), CIB_file). */
class CibProbeTest {
  private static final String CIB =
      """
      <cib admin_epoch="70" epoch="%d" num_updates="0" validate-with="pacemaker-3.0">
        <configuration>
          <crm_config>
            <cluster_property_set id="set">
              <nvpair id="cairn-option" name="stonith-enabled" value="true"/>
              <nvpair id="theirs" name="password" value="secret"/>
            </cluster_property_set>
          </crm_config>
          <nodes/><resources/><constraints/>
        </configuration>
        <status/>
      </cib>
      """;

  @ParameterizedTest
  @CsvSource({"9, cib unsaved", "10, ''", "11, ''"})
  void printsTheConfigurationAndComparesTheSavedEpoch(
      int savedEpoch, String error, @TempDir Path root) throws IOException {
    Path live = Files.writeString(root.resolve("live.xml"), CIB.formatted(10));
    Files.writeString(root.resolve("cib.xml"), CIB.formatted(savedEpoch));
    String script = Scripts.text("cib-probe.sh").replace("/var/lib/pacemaker/cib", root.toString());
    ProcessBuilder shell = new ProcessBuilder("dash", "-c", "sleep() { :; }\n" + script);
    shell
        .environment()
        .putAll(Map.of("CIB_file", live.toString(), "PATH", "/usr/sbin:/usr/bin:/bin"));

    Process probe = shell.start();

    CibElement configuration =
        CibElement.parse(probe.inputReader().readAllAsString()).orElseThrow();
    assertThat(configuration.tag()).isEqualTo("configuration");
    assertThat(configuration.all("nvpair"))
        .extracting(pair -> pair.attribute("value"))
        .containsExactly("true", "***");
    assertThat(probe.errorReader().readAllAsString().strip()).isEqualTo(error);
  }
}
