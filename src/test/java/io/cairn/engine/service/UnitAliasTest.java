package io.cairn.engine.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.FakePrograms;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A service that the cluster file names by an alias of its unit. */
final class UnitAliasTest {
  // list-units matches primary names only (systemd issue 7875)
  private static final String SYSTEMCTL =
      """
      case $* in
        list-units*real.service) echo real.service loaded active running Real ;;
        show*Id*) echo real.service ;;
      esac""";

  @Test
  void aliasOfPackageHasTheStateOfItsUnit(@TempDir Path root) throws IOException {
    ServiceNode node = node(root, "lib");
    assertThat(node.probe()).startsWith("unit active\nenabled enabled\nresult success\n");
    assertThat(node.programs().run(node.register().orElseThrow())).isEmpty();
    assertThat(node.programs().calls())
        .contains("systemctl disable --quiet --no-reload -- real.service");
  }

  @Test
  void aliasFromInstallSectionSurvivesDisabling(@TempDir Path root) throws IOException {
    ServiceNode node = node(root, "etc");
    assertThat(node.programs().run(node.register().orElseThrow())).isEmpty();
    assertThat(node.programs().calls()).noneMatch(call -> call.contains("disable"));
    assertThat(node.probe()).startsWith("unit active\nenabled \n");
    assertThat(node.register()).isEmpty();
  }

  private static ServiceNode node(Path root, String directory) throws IOException {
    FakePrograms programs = new FakePrograms(root).with("systemctl", SYSTEMCTL);
    programs.link(directory + "/systemd/system/alias.service", "real.service");
    programs.link("etc/systemd/system/multi-user.target.wants/real.service", "real.service");
    return new ServiceNode(programs, "alias.service");
  }
}
