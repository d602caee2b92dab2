package io.cairn.engine.compose;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Stack;
import io.cairn.graph.ComposeApp;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The parts of the installed script that need no Docker: its verdicts, and the project's files. */
class ComposeScriptTest {
  private static final String SETUP =
      """
      root=$PWD/app run=$PWD/run incoming=$PWD/app/versions/incoming
      mkdir -p "$run" "$root/project"
      sync() { :; }
      offer() {
        rm -rf "$incoming"; mkdir -p "$incoming/files"; echo {} > "$incoming/override.json"
        for each; do
          echo "${each#*=}" > "$incoming/files/${each%=*}"
          echo "$(digest "$incoming/files/${each%=*}") 644 ${each%=*}"
        done > "$incoming/manifest"
        refuse_conflicts; adopt_incoming; place_files "$version"
      }
      show() { grep -r . | sort | paste -s -d ' '; }
      cd "$root/project"
      """;
  private final Path directory;

  ComposeScriptTest(@TempDir Path directory) {
    this.directory = directory;
  }

  private String run(String commands) throws IOException, InterruptedException {
    Stack stack = ComposePlanTest.blank(Map.of());
    String script =
        new ComposeFiles((ComposeApp) stack.layer("app"), stack.context().cluster())
            .script()
            .text();
    Process bash =
        new ProcessBuilder(
                "bash", "-c", script + SETUP + commands, "script", "setting", "none", "none")
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return output + "exit " + bash.waitFor();
  }

  @ParameterizedTest
  @CsvSource({
    "/etc/ssl, true, false",
    "/srv/other, false, true",
    "/var/run/docker.sock, false, false",
    "/run/postgresql, true, true",
    "/tmp/mysql.sock, true, true"
  })
  void aCopyMustReachNoFileAndNoSocketOfTheNode(String source, boolean readOnly, boolean isOutside)
      throws Exception {
    String config =
        """
        {"services": {"web": {"volumes": [{"type": "bind", "source": "%s", "read_only": %s}]}}}"""
            .formatted(source, readOnly);

    assertThat(
            run(
                "mkdir -p $incoming; echo '%s' > $incoming/config.json; query outside"
                    .formatted(config)))
        .isEqualTo((isOutside ? source + "\n" : "") + "exit 0");
  }

  @ParameterizedTest
  @CsvSource({"cut, saved exit 1", "old, exit 0", "running, exit 0"})
  void onlyANewImageWithALayerOfAnInterruptedFetchIsVerified(String image, String verdict)
      throws Exception {
    assertThat(
            run(
                """
                layer() { printf %s $1 | install -D /dev/stdin "$root/docker/image/overlay2/layerdb/sha256/$1/diff"; }
                docker() { case $1 in image) echo "[old ${!#}]" ;; save) printf 'saved ' >&2; return 1 ;; esac; }
                within_space() { "$@"; }
                mkdir "$root/current"; echo web tag running > "$root/current/images"
                layer old; begin_fetch; layer cut; layer running
                begin_fetch; rm "$root/fetching"; begin_fetch
                """
                    + "is_intact "
                    + image))
        .isEqualTo(verdict);
  }

  @Test
  void anUpdateAndItsRollbackLeaveTheApplicationsChangesAlone() throws Exception {
    assertThat(
            run(
                """
                offer 'my conf=1' db=seed wal=stale pid=stale old=1; make_current
                echo live > db; rm wal pid; chmod 600 'my conf'
                offer 'my conf=2' db=seed wal=stale new=1; show
                place_files "$root/current"; show
                offer 'my conf=2' new=1; make_current; place_files "$root/current"; show
                stat -c %a 'my conf'
                """))
        .isEqualTo(
            """
            db:live my conf:2 new:1 old:1
            db:live my conf:1 old:1
            db:live my conf:2 new:1 old:1
            600
            exit 0""");
  }

  @ParameterizedTest
  @ValueSource(strings = {"echo live > db", "rm db", "mv db ../outside; ln -s ../outside db"})
  void aFileThatChangedOnBothSidesIsRefused(String change) throws Exception {
    assertThat(run("offer db=seed; make_current; " + change + "; offer db=other"))
        .contains("db has changed on the node")
        .endsWith("exit 1");
  }

  @ParameterizedTest
  @CsvSource({
    "web running 0 0 healthy, init exited 0 0, exit 0",
    "web running 0 2, init exited 0 0, exit 0",
    "web running 0 7, init exited 0 0, exit 0",
    "web running 0 0 starting, init exited 0 0, exit 75",
    "web running 0 0, init running 0 0, the job init is running",
    "web running 0 0 unhealthy, init exited 0 0, web is unhealthy",
    "web running 0 3 starting, init exited 0 0, restart loop",
    "web paused 0 0, init exited 0 0, web is paused",
    "web exited 0 0, init exited 0 0, web has exited with status 0",
    "web running 0 0, init exited 3 0, init has exited with status 3",
    "other running 0 0, init exited 0 0, no container for web"
  })
  void judgesTheContainers(String web, String init, String verdict) throws Exception {
    assertThat(
            run(
                """
                mkdir "$run/version"; cd "$run/version"
                printf 'web 1 server\\ninit 1 server\\n' > services; echo job init > settings
                is_looping "$run/restarts-web.0" 0 || :
                { echo %s; echo %s; } | judge_containers
                """
                    .formatted(web, init)))
        .contains(verdict);
  }

  @ParameterizedTest
  @CsvSource({"2, 0, exit 0", "4, 0, container web is in a restart loop", "4, 60, exit 0"})
  void aRestartLoopIsOneContainersAndEndsAfterAStableMinute(
      int restarts, int stable, String verdict) throws Exception {
    assertThat(
            run(
                """
                mkdir "$run/version"; cd "$run/version"
                printf 'web 1 server\\ndb 1 server\\n' > services; : > settings; : > ../has-worked
                printf 'web running 0 0\\ndb running 0 0\\n' | judge_containers
                IFS=. read -r now _ < /proc/uptime
                echo "0 $((now - 100)) %1$d $((now - %2$d))" > ../restarts-web.0
                printf 'web running 0 %1$d\\ndb running 0 2\\n' | judge_containers
                """
                    .formatted(restarts, stable)))
        .contains(verdict);
  }
}
