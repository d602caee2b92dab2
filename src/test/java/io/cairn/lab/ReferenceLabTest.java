package io.cairn.lab;

import io.cairn.lab.scenario.Proves;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The systems of examples/reference, each through its {@link ReferenceScenarios scenario}. */
@Proves(
    value = "each reference system passes its scenario",
    covers =
        "engine operate examples/reference/ src/test/java/io/cairn/lab/ReferenceScenarios.java")
@Tag("lab")
@Tag("reference")
class ReferenceLabTest {
  private static final List<String> ALL = List.of("a0", "a1", "a4-drbd", "a4-gfs2", "a4-gluster");

  /** The others take 20 to 40 minutes without KVM, which CI does not have beside the gate. */
  private static final List<String> IN_TURN = List.of("a0", "a4-drbd", "a4-gfs2");

  /** All; one of them with {@code -Dcairn.turn=NUMBER} or {@code -Dcairn.reference=NAME}. */
  static List<String> systems() {
    Integer turn = Integer.getInteger("cairn.turn");
    String name =
        System.getProperty(
            "cairn.reference", turn == null ? "" : IN_TURN.get(turn % IN_TURN.size()));
    return name.isEmpty() ? ALL : List.of(name);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("systems")
  void doesItsJobAndSurvivesABlackout(String name) throws IOException {
    ReferenceSystem lab = new ReferenceSystem(name);
    switch (name) {
      case "a0" -> ReferenceScenarios.a0(lab);
      case "a1" -> ReferenceScenarios.a1(lab);
      case "a4-drbd" -> ReferenceScenarios.a4Drbd(lab);
      case "a4-gfs2" -> ReferenceScenarios.a4Gfs2(lab);
      default -> ReferenceScenarios.a4Gluster(lab);
    }
    lab.program().cairn("lab", "down").exits(0);
  }
}
