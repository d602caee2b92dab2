package io.cairn.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.lab.scenario.Proves;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The recipe for MariaDB in a container, from {@code lab up} to a client's query and login. */
@Proves(
    value = "the recipe for MariaDB in a container works, also after a move",
    covers = "engine.lxc contract.files")
@Tag("lab")
@Tag("recipes")
class ContainerLabTest {
  private static final String QUERY = "mariadb -h 10.1.0.20 -u app -pcorrect-horse app -N -e '%s'";

  /** The second login fails if the container's host key has changed. */
  private static final String LOGIN =
      "ssh -i /root/client -o BatchMode=yes -o StrictHostKeyChecking=accept-new root@10.1.0.20 ";

  @Test
  void aContainerGetsItsPackagesFilesAndKeysAndTakesThemAlong() throws IOException {
    Program program = Program.ofCopy("examples/container.yaml");
    Path file = Path.of(program.file());
    Path key = file.resolveSibling("client");
    program
        .run(List.of("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key.toString()))
        .exits(0);
    Recipe recipe = new Recipe("container");
    String publicKey = Files.readString(file.resolveSibling("client.pub")).strip();
    String more = recipe.block("```yaml\n", "      /root/init.sql").replace("KEY", publicKey);
    edit(file, "\nfailover:", more + "\nfailover:");
    Files.writeString(
        file.resolveSibling("init.sql"),
        recipe.block("```sql\n", "").replace("'PASSWORD'", "'correct-horse'"));
    program.cairn("lab", "down").exits(0);
    program.cairn("lab", "up").exits(0);
    program
        .on("node2", "umask 077; echo '%s' > /root/client".formatted(Files.readString(key)))
        .exits(0);
    program
        .on(
            "node2",
            "apt-get -q update; apt-get -qy install --no-install-recommends mariadb-client-core")
        .exits(0);

    program
        .on("node2", QUERY.formatted("CREATE TABLE t (n INT); INSERT INTO t VALUES (7)"))
        .exits(0);
    assertThat(program.on("node2", LOGIN + "cat /etc/hostname").exits(0).text()).contains("mysql");
    program.cairn("plan", "--lab").exits(0);

    program.cairn("move", "mysql", "node2", "--yes", "--lab").exits(0);

    assertThat(program.on("node2", QUERY.formatted("SELECT @@hostname, n FROM t")).exits(0).text())
        .contains("mysql\t7");
    program.cairn("plan", "--lab").exits(0);

    // drift and a change, in one apply
    program.on("node2", LOGIN + "rm /root/.ssh/authorized_keys").exits(0);
    edit(file, "[mysqld]\n", "[mysqld]\n          max_connections = 77\n");
    assertThat(program.cairn("apply", "--yes", "--lab").exits(0).text())
        .contains("+max_connections = 77");
    assertThat(
            program
                .on("node2", LOGIN + "\"mariadb -N -e 'SELECT @@max_connections + 700'\"")
                .exits(0)
                .text())
        .contains("777");

    edit(file, "max_connections", "max_conections");
    assertThat(program.cairn("apply", "--yes", "--lab").text())
        .contains("validation failed, and no file was changed");
    program.on("node2", QUERY.formatted("SELECT n FROM t")).exits(0);
    program.cairn("lab", "down").exits(0);
  }

  private static void edit(Path file, String from, String to) throws IOException {
    Files.writeString(file, Files.readString(file).replace(from, to));
  }
}
