package io.cairn.contract.systemd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The shell itself, with a systemctl that answers in the form of systemd 252. */
class MemberUnitsTest {
  private static final String SYSTEMCTL =
      """
      systemctl() {
        case "$*" in
          *Wants,ConsistsOf*' all') echo 'running died never network.target'; echo 'by-hand never running died' ;;
          *Wants,ConsistsOf*) echo; echo ;;
          is-active*) printf '%s\\n' $states; return 3 ;;
          *MainPID*) echo $pid ;;
          *is-failed*' running') return 1 ;;
          *ActiveEnter*' never') echo 0 ;;
          *ActiveEnter*) echo 584072799 ;;
        esac
      }
      """;

  private static List<String> printed(String shell) throws Exception {
    Process process = new ProcessBuilder("sh", "-euc", SYSTEMCTL + shell).start();
    String out = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).isZero();
    return out.lines().toList();
  }

  @Test
  void aPartIsStartedByTheUnitAndEndsWithIt() throws Exception {
    assertThat(printed(MemberUnits.of("all"))).containsExactly("died", "never", "running");
  }

  @Test
  void onlyWhatRanCanHaveDied() throws Exception {
    assertThat(printed(MemberUnits.dead("all"))).containsExactly("died");
  }

  @Test
  void mostUnitsHaveNone() throws Exception {
    assertThat(printed(MemberUnits.of("plain"))).isEmpty();
    assertThat(printed(MemberUnits.dead("plain"))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "failed inactive, 0, yes",
    "failed active, 0, no",
    "inactive, 0, no",
    "failed, 7, no"
  })
  void anUmbrellaWithOnlyFailedMembersNeverCameUp(String states, int pid, String answer)
      throws Exception {
    String shell =
        "states='%s' pid=%d; if %s; then echo yes; else echo no; fi"
            .formatted(states, pid, MemberUnits.onlyFailed("all"));
    assertThat(printed(shell)).containsExactly(answer);
  }
}
