package io.cairn.view.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.Golden;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Step;
import io.cairn.graph.name.NodeName;
import io.cairn.plan.Plan;
import io.cairn.view.Erp;
import io.cairn.view.ErpPlan;
import io.cairn.view.terminal.Glyphs;
import io.cairn.view.terminal.Screen;
import io.cairn.view.terminal.Style;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PlanTextTest {
  private static final Screen SCREEN = Screen.plain(100);

  @Test
  void showsOneLineAStepGroupedByLayerFromTheBottomUp() {
    Golden.check("view/plan.txt", PlanText.of(ErpPlan.create(), Erp.cluster(), SCREEN));
  }

  @Test
  void wrapsButNeverCutsOnANarrowScreen() {
    Golden.check(
        "view/plan-60-columns.txt", PlanText.of(ErpPlan.create(), Erp.cluster(), Screen.plain(60)));
  }

  @Test
  void putsALongListOfNodesAboveTheText() {
    List<Step> steps =
        IntStream.range(10, 18)
            .mapToObj(
                number ->
                    Step.node("packages", "install", new NodeName("storage-" + number))
                        .says("Install glusterfs-server", "it is not installed")
                        .runs(Command.exec("true"))
                        .build())
            .toList();
    assertThat(PlanText.of(Plan.of(steps), Erp.cluster(), SCREEN))
        .contains("storage-17]\n")
        .contains("Install glusterfs-server — it is not installed");
  }

  @Test
  void showsDestructionFromTheTopDown() {
    Golden.check("view/plan-destroy.txt", PlanText.of(ErpPlan.destroy(), Erp.cluster(), SCREEN));
  }

  @Test
  void saysThatThereIsNothingToDo() {
    assertThat(PlanText.of(Plan.EMPTY, Erp.cluster(), SCREEN))
        .isEqualTo("erp: nothing to do, all is as declared\n")
        .isEqualTo(PlanText.withCommands(Plan.EMPTY, Erp.cluster(), SCREEN));
  }

  @Test
  void showsExactCommandsGuardsChecksAndFilesInTheOrderOfExecution() {
    Golden.check(
        "view/plan-commands.txt", PlanText.withCommands(ErpPlan.create(), Erp.cluster(), SCREEN));
  }

  @Test
  void coloursOnlyWhereAskedTo() {
    Screen colour = new Screen(Style.COLOUR, Glyphs.UNICODE, 100);
    String coloured = PlanText.of(ErpPlan.create(), Erp.cluster(), colour);
    String plain = PlanText.of(ErpPlan.create(), Erp.cluster(), SCREEN);
    assertThat(coloured).isNotEqualTo(plain);
    assertThat(coloured.replaceAll("\u001b\\[[0-9]*m", "")).isEqualTo(plain);
  }

  @Test
  void usesNothingButAsciiWhereAskedTo() {
    Screen ascii = new Screen(Style.PLAIN, Glyphs.ASCII, 100);
    assertThat(
            PlanText.of(ErpPlan.create(), Erp.cluster(), ascii)
                + PlanText.withCommands(ErpPlan.create(), Erp.cluster(), ascii))
        .matches("\\p{ASCII}*");
  }
}
