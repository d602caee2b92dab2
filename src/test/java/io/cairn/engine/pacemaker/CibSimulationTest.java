package io.cairn.engine.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.ScratchRoot;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The check before a CIB update, with the real scheduler, on a cluster that runs r0 and r1 on db1.
 */
final class CibSimulationTest {
  private static final String CLUSTER =
      """
      cd /tmp; copy=cib.xml; cibadmin --empty > $copy; export CIB_file=$copy CIB_shadow_dir=/tmp
      add() { cibadmin --create --scope "$1" --xml-text "$2"; }
      resource() { add resources "<primitive id='cairn-$1' class='ocf' provider='cairn' type='stack'/>"; }
      crm_attribute --name stonith-enabled --update false
      add nodes '<node id="1" uname="db1"/>'; add nodes '<node id="2" uname="db2"/>'
      crm_attribute --node db1 --type rsc_defaults --name resource-stickiness --update 200
      resource r0; resource r1
      for node in db1 db2; do crm_simulate --simulate --quorum true --node-up $node -x $copy -O $copy > /dev/null; done
      cp $copy $copy.live
      """;

  private static final String MOVE =
      "add constraints '<rsc_location id=\"back\" rsc=\"cairn-r0\" node=\"db2\" score=\"300\"/>'";

  private static String verdict(Path directory, String change, String... announced) {
    return new ScratchRoot(directory)
        .run(
            CLUSTER
                + change
                + "\nunset CIB_file\n("
                + CibUpdate.simulation(List.of(announced))
                + "\necho accepted) 2>&1 | tail -n 1")
        .strip();
  }

  @Test
  void refusesToDeleteARunningResource(@TempDir Path directory) {
    assertThat(verdict(directory, "cibadmin --delete --xpath \"//primitive[@id='cairn-r1']\""))
        .contains("would interrupt cairn-r1");
  }

  @Test
  void refusesAMoveThatMaintenanceModeOnlyPostpones(@TempDir Path directory) {
    String hold =
        "crm_resource --resource cairn-r0 --meta --set-name hold-cairn-r0 --set-parameter maintenance --parameter-value true > /dev/null\n";
    assertThat(verdict(directory, hold + MOVE)).contains("would interrupt cairn-r0");
  }

  @Test
  void acceptsAnAnnouncedMove(@TempDir Path directory) {
    assertThat(verdict(directory, MOVE, "cairn-r0")).isEqualTo("accepted");
  }

  @Test
  void acceptsAMoveThatIsDueAnyway(@TempDir Path directory) {
    assertThat(verdict(directory, MOVE + "; cp $copy $copy.live")).isEqualTo("accepted");
  }

  @Test
  void acceptsANewFirstMemberOfAGroup(@TempDir Path directory) {
    assertThat(
            verdict(
                directory,
                "resource r2; add constraints '<rsc_order id=\"order\" first=\"cairn-r2\" then=\"cairn-r0\"/>'"))
        .isEqualTo("accepted");
  }
}
