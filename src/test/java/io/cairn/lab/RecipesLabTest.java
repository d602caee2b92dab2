package io.cairn.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.app.file.Examples;
import io.cairn.lab.scenario.Proves;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The recipes for MariaDB and Compose, from {@code lab up} to a client's request. */
@Proves(
    value = "the recipes for MariaDB and Compose work on either node",
    covers = "engine.service contract.files")
@Tag("lab")
@Tag("recipes")
class RecipesLabTest {
  private static final String CLIENT = "  client: { ssh: root@10.1.0.7 }\n\nnetworks:";

  @Test
  void mariadbKeepsItsRowsThroughAFailover() throws IOException {
    Recipe recipe = new Recipe("mariadb");
    String login = recipe.block("```yaml\n", "      /etc/mysql/init.sql");
    Program program =
        Program.ofCopy(
            "examples/mariadb.yaml",
            text ->
                text.replace("\nnetworks:", CLIENT).replace("\nfailover:", login + "\nfailover:"));
    Files.writeString(
        Path.of(program.file()).resolveSibling("init.sql"),
        recipe.block("```sql\n", "").replace("'PASSWORD'", "'correct-horse'"));
    program.cairn("lab", "down").exits(0);
    program.cairn("lab", "up").exits(0);
    program
        .on(
            "client",
            "apt-get -q update; apt-get -qy install --no-install-recommends mariadb-client-core")
        .exits(0);
    String query = "mariadb -h 10.1.0.30 -u app -pcorrect-horse app -N -e '%s'";
    program
        .on("client", query.formatted("CREATE TABLE t (n INT); INSERT INTO t VALUES (7)"))
        .exits(0);

    program.cairn("lab", "power", "off", "db1").exits(0);
    program.cairn("failover", "db", "db2", "--yes", "--lab").exits(0);

    assertThat(program.on("client", query.formatted("SELECT @@hostname, n FROM t")).exits(0).text())
        .contains("db2\t7");
    program.cairn("lab", "down").exits(0);
  }

  @Test
  void composeServesOnEitherNode() throws IOException {
    Program program = Program.ofCopy("examples/compose.yaml");
    Examples.writeNeighbors("compose", Path.of(program.file()));
    String request = "wget -q -T 60 -t 1 -O - http://10.1.0.30/notes.php";
    program.cairn("lab", "down").exits(0);
    program.cairn("lab", "up").exits(0);
    program.on("arbiter", request + " --post-data=hello").exits(0);

    program.cairn("move", "notes", "app2", "--yes", "--lab").exits(0);

    assertThat(program.on("arbiter", request).exits(0).text()).contains("hello");
    assertThat(program.on("app1", "pgrep -c postgres").exits(1).text()).contains("0");
    program.cairn("plan", "--lab").exits(0);
    program.cairn("lab", "down").exits(0);
  }
}
