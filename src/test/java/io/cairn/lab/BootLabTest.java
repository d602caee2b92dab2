package io.cairn.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.cluster.ExamplesTest;
import io.cairn.lab.scenario.Proves;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every example on every system: all nodes lose power at once, and come back through Debian's own
 * initramfs with everything where it was, without {@code apply}, and with nothing left to plan.
 */
@Proves(
    value = "the examples have their mounts and containers after a power cut of all nodes",
    covers = "contract engine")
@Tag("lab")
@Tag("boot")
class BootLabTest {
  private static final Pattern SYSTEM = Pattern.compile("(?m)^lab:\n(  system: .*\n)?");
  private static final Pattern NODE = Pattern.compile("(?m)^  (\\w+): +\\{ ssh: ");

  /**
   * Xen needs a reboot first, cloud declares no servers, and compose needs a container registry.
   * The others have lab tests of their own.
   */
  private static final List<String> SKIPPED =
      List.of(
          "xen.yaml",
          "cloud.yaml",
          "ha.yaml",
          "encrypted.yaml",
          "gfs2.yaml",
          "gluster.yaml",
          "backup.yaml",
          "compose.yaml",
          "container.yaml",
          "alerts.yaml",
          "web.yaml");

  /** The scenario blackout cuts the power of these. */
  private static final List<String> IN_BLACKOUT =
      List.of(
          "erp on debian/13",
          "erp-partitions on debian/13",
          "exports on debian/13",
          "files on debian/13",
          "machine on debian/13",
          "single on debian/13",
          "sites on debian/12",
          "storage on debian/13");

  /** An example on a system, as in {@code erp on debian/12}. */
  record Boot(Path example, String system) {
    String cluster() {
      return example.getFileName().toString().replace(".yaml", "");
    }

    @Override
    public String toString() {
      return cluster() + " on " + system;
    }
  }

  /**
   * All; one of them with {@code -Dcairn.turn=NUMBER}, some with {@code -Dcairn.boot=WORDS}, as in
   * {@code "storage on debian/12"}.
   */
  static List<Boot> boots() throws IOException {
    List<Boot> boots = new ArrayList<>();
    for (Path example : ExamplesTest.examples()) {
      if (!SKIPPED.contains(example.getFileName().toString())) {
        boots.add(new Boot(example, "debian/12"));
        boots.add(new Boot(example, "debian/13"));
      }
    }
    boots.removeIf(boot -> IN_BLACKOUT.contains(boot.toString()));
    String turn = System.getProperty("cairn.turn", "");
    if (!turn.isEmpty()) {
      return List.of(boots.get(Integer.parseInt(turn) % boots.size()));
    }
    String words = System.getProperty("cairn.boot", "");
    return boots.stream().filter(boot -> boot.toString().contains(words)).toList();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("boots")
  void everythingIsBackAfterAllPowerWasCut(Boot boot) throws IOException {
    String text = Files.readString(boot.example());
    Path file = Files.createTempDirectory("cairn-boot").resolve("cluster.yaml");
    Files.writeString(
        file, SYSTEM.matcher(text).replaceFirst("lab:\n  system: " + boot.system() + "\n"));
    List<String> nodes = NODE.matcher(text).results().map(found -> found.group(1)).toList();
    assertThat(nodes).isNotEmpty();

    Program program = new Program(Path.of("").toAbsolutePath(), file.toString());
    program.cairn("lab", "down").exits(0);
    program.cairn("lab", "up").exits(0);
    program.awaitHealthy(boot.cluster());
    String before = whatIsInUse(program, nodes);
    for (String node : nodes) {
      program.cairn("lab", "power", "off", node).exits(0);
    }
    // brings up whatever has no power, all nodes at once
    program.cairn("lab", "up", "--no-apply").exits(0);
    program.awaitHealthy(boot.cluster());
    assertThat(whatIsInUse(program, nodes)).isEqualTo(before);
    program.cairn("plan", "--lab").exits(0);
    program.cairn("lab", "down").exits(0);
  }

  /** Mount points and running containers of each node. */
  private static String whatIsInUse(Program program, List<String> nodes) {
    StringBuilder text = new StringBuilder();
    for (String node : nodes) {
      Matcher lines =
          Pattern.compile("(?m)^(?:mount|container) .*$")
              .matcher(
                  program
                      .on(
                          node,
                          "findmnt -rno TARGET | grep ^/srv | sort | sed 's/^/mount /';"
                              + " lxc-ls --running -1 | sed 's/^/container /'")
                      .text());
      text.append(node).append('\n');
      lines.results().forEach(line -> text.append(line.group()).append('\n'));
    }
    return text.toString();
  }
}
