package io.cairn.engine.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.ScratchRoot;
import io.cairn.contract.Stack;
import io.cairn.engine.filesystem.FileSystemEngine;
import io.cairn.graph.Service;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Shell;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The real probe and guard in a scratch system; scenarios/postgresql-upgrade.txt has the real
 * pg_upgradecluster.
 */
final class PostgresqlUpgradeTest {
  private static final String SYSTEM =
      """
      v=$(ls /usr/lib/postgresql | head -n 1)
      etc=/etc/postgresql/$v lib=/var/lib/postgresql/$v wants=/run/systemd/generator/postgresql.service.wants
      configure() { # NAME PORT MODE
        mkdir -p $etc/$1 $wants
        rm -f $wants/postgresql@$v-$1.service
        [ $3 != auto ] || ln -s unit $wants/postgresql@$v-$1.service
        printf "data_directory = '$lib/$1'\\t\\t# a comment\\nport = $2\\n#port = 1\\n" > $etc/$1/postgresql.conf
        printf "# auto or manual\\n\\n$3\\n" > $etc/$1/start.conf
      }
      ran() { # NAME FROM UNTIL
        mkdir -p $lib/$1/global
        printf 'postgres "-D" "%s" "-c" "config_file=%s"\\n' $lib/$1 $etc/$1/postgresql.conf > $lib/$1/postmaster.opts
        touch -d @$2 $lib/$1/postmaster.opts
        touch -d @$3 $lib/$1/global/pg_control
      }
      configure main 5432 auto
      ran main 10 20
      """;

  private static final String UPGRADED = "configure main 5433 manual; configure new 5432 auto";

  private final ScratchRoot root;

  PostgresqlUpgradeTest(@TempDir Path directory) {
    root = new ScratchRoot(directory);
  }

  @ParameterizedTest
  @CsvSource({
    "alone, :, false",
    "upgraded on another node, ran new 21 30, true",
    "upgraded here, ran new 21 30; configure new 5433 manual, false",
    "both ran at once, ran new 15 21, false",
    "both crashed, ran new 21 30; touch $lib/main/postmaster.pid, false",
    "a cold copy, cp -r $lib/main $lib/copy, false"
  })
  void refusesOnlyAClusterThatWasReplaced(String name, String history, boolean isRefused) {
    String said =
        root.run(
            SYSTEM
                + history
                + "\nset +eu -- $v/main\n"
                + Shell.resource(PostgresqlGuard.class, "postgresql-guard.sh"));

    assertThat(said).as(name).matches(isRefused ? "(?s).*main is not started.*exit 1" : "");
  }

  @ParameterizedTest
  @CsvSource({
    "active, " + UPGRADED + ", :, true",
    "active, " + UPGRADED + ", configure new 5433 auto, true",
    "active, " + UPGRADED + ", " + UPGRADED + ", false",
    // copied, but not reloaded
    "active, " + UPGRADED + ", " + UPGRADED + "; rm $wants/*, true",
    "active, configure test 5440 manual, :, false",
    // the way back after a refused takeover stays open
    "failed, :, " + UPGRADED + ", false"
  })
  void comparesTheStandbyWithANodeThatServes(
      String unitState, String active, String standby, boolean differs) {
    Stack stack =
        Stack.of(
                """
              r0:   { type: drbd, over: /dev/vdb, nodes: [n1, n2], prefer: n1 }
              data: { type: ext4, over: r0, mount: /var/lib/postgresql }
              db:   { type: service, over: data, unit: postgresql }
              """)
            .withDrbd(Map.of("r0", "n1"))
            .with(new FileSystemEngine())
            .with(new ServiceEngine());
    Service db = (Service) stack.layer("db");
    String probe = "\n" + PostgresqlClusters.probe(db, stack.context().cluster());
    stack
        .node("n1")
        .reply("service:db", "unit " + unitState + "\n" + root.run(SYSTEM + active + probe));
    stack.node("n2").reply("service:db", root.run(SYSTEM + standby + probe));

    assertThat(
            new ServiceEngine().startObstacle(db, new NodeName("n2"), stack.context()).isPresent())
        .isEqualTo(differs);
  }
}
