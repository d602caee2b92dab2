package io.cairn.engine.lvm.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.FakePrograms;
import io.cairn.graph.name.DevicePath;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Only the label that an interrupted vgcreate(8) has left is removed by force. */
class UnlabelBegunTest {
  @ParameterizedTest
  @CsvSource({
    "used 1 [unknown], removed",
    "used 1 data, ''",
    "used 0 [unknown], ''",
    "1, ''",
    "'', ''"
  })
  void aPhysicalVolumeOfAGroupKeepsItsLabel(String row, String result, @TempDir Path directory)
      throws IOException {
    FakePrograms node =
        new FakePrograms(directory)
            .with("pvs", "echo '  " + row + "'")
            .with("pvremove", "printf removed");
    assertThat(node.run(LvmCommands.unlabelBegun(List.of(new DevicePath("/dev/x"))).toShell()))
        .isEqualTo(result);
  }
}
