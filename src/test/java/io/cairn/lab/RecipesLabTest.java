package io.cairn.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The recipe for MariaDB, from {@code lab up} to a client's request. */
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
}
