package io.cairn.provider.openstack;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ClientTest {
  @Test
  void onlyCairnsOwnSubstitutionsAreShellSyntax() {
    List<String> command =
        List.of("x $(server delete a)", Project.CLIENT.output("port list"), Client.file("a", "b"));
    assertThat(Project.CLIENT.line(command))
        .isEqualTo(
            "openstack --os-cloud shop 'x $(server delete a)'"
                + " \"$(openstack --os-cloud shop port list)\" <(printf 'a\\nb\\n')");
    assertThat(Client.input(command)).isEqualTo("a\nb\n");
  }
}
