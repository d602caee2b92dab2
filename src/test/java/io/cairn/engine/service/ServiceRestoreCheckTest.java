package io.cairn.engine.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.FakePrograms;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The verdict inside the restore test's container, for a service without {@code ready}. */
class ServiceRestoreCheckTest {
  private static final String NODE =
      """
      time=0 first=active second=active id=1 answer=accepting
      sleep() { time=$((time + 1)); fault; }
      journalctl() { :; }
      pg_isready() { echo "$answer connections"; }
      state() { case $1 in postgresql@17-main.service) echo $first ;; other.service) echo $second ;; *) echo active ;; esac; }
      systemctl() {
        case $1:$2 in
          *Wants,ConsistsOf) printf 'postgresql@17-main.service other.service\\n%.0s' 1 2 ;;
          *MainPID | *ActiveEnter*) echo 0 ;;
          *InvocationID) echo $id ;;
          is-active:*) shift 2; for asked; do state "$asked"; done ;;
          --quiet:*) wanted=${2#is-}; shift 3; for asked; do [ "$(state "$asked")" != "$wanted" ] || return 0; done; return 1 ;;
        esac
      }
      fault
      set -- postgresql.service 0 150
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      :                                                 | postgresql@17-main.service | true
      second=failed                                     | postgresql@17-main.service | true
      first=activating; [ $time -gt 9 ] && first=active | postgresql@17-main.service | true
      first=failed                                      | postgresql@17-main.service | false
      first=inactive                                    | postgresql@17-main.service | false
      first=failed second=inactive                      | ''                         | false
      [ $time = 2 ] && first=failed                     | postgresql@17-main.service | false
      id=$time; [ $time = 9 ] && first=failed           | postgresql@17-main.service | false
      answer=rejecting; [ $time = 9 ] && first=failed   | postgresql@17-main.service | false
      """)
  void theMembersMustKeepRunning(
      String fault, String inProduction, boolean passes, @TempDir Path root) throws IOException {
    FakePrograms node = new FakePrograms(root);
    node.write("cairn-ready", "true");
    node.write("cairn-members", inProduction);
    String verdict =
        ServiceRestoreCheck.file().text().split("cairn-trial <<'END'\n|\nEND\n", -1)[1];

    assertThat(
            node.run(
                "fault() { "
                    + fault
                    + "; :; }\n"
                    + NODE
                    + verdict.replace(" /cairn-", " " + root + "/cairn-")))
        .isEqualTo(passes ? "" : "exit 1");
  }
}
