package io.cairn.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.lab.scenario.Proves;
import io.cairn.shell.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/**
 * Configuration files as a client sees them: the PostgreSQL of examples/ha.yaml under Pacemaker,
 * with the role of its recipe, and beside it two nginx servers without storage. The witness is the
 * client. Each test continues with the lab of the one before, and first writes the files that it
 * needs, so it can be repeated by itself.
 */
@Proves(
    value = "a service's files are validated, applied and rolled back",
    covers = "engine.service contract.files engine.address")
@Tag("lab")
@Tag("recipes")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class ServiceFilesLabTest {
  private static final Path FILE = Path.of("target/files-lab/ha.yaml").toAbsolutePath();
  private static final Recipe RECIPE = new Recipe("postgresql");
  private static final String SECRET = "correct-horse";

  /** The unit "worker" is Type=simple, without "ready". */
  private static final String LAYERS =
      """
        nginx:
          type: service
          nodes: [db1, db2]
          unit: nginx
          packages: [nginx]
          ready: 80
          files:
            /etc/nginx/sites-available/default: { from: site.conf, validate: nginx -t }
            /etc/nginx/snippets/token.conf: { from: token.conf, secret: true }
        www: { type: vip, over: nginx, network: lan, address: 10.1.0.31/24 }
        worker:
          type: service
          over: data
          unit: worker
          files:
            /etc/worker.sh: { from: worker.sh }
            /etc/systemd/system/worker.service:
              content: |
                [Service]
                ExecStart=/bin/sh /etc/worker.sh
                ExecReload=/bin/sh /etc/worker.sh $MAINPID

      failover: automatic""";

  /** It has the main process as its argument in a reload. */
  private static final String WORKER = "[ $# = 1 ] || exec sleep infinity";

  /** Starts a unit that stops with PostgreSQL, and that neither Cairn nor Pacemaker knows. */
  private static final String DEPENDENT =
      """
      server=postgresql@$(ls /etc/postgresql)-main.service
      printf '%s\\n' '[Unit]' "Requires=$server" "After=$server" '[Service]' 'ExecStart=/bin/sleep infinity' > /run/systemd/system/report.service
      systemctl daemon-reload && systemctl start report""";

  private static final String PAGE = "wget -q -T 3 -t 1 -O - http://10.1.0.31/";
  private static final String SETTING =
      "PGPASSWORD=%s PGCONNECT_TIMEOUT=5 psql -At -h 10.1.0.30 -U app -c 'show max_connections'"
          .formatted(SECRET);

  private final Program program = within(10);

  @Test
  @Order(1)
  @Timeout(value = 45, unit = TimeUnit.MINUTES)
  void labComesUp() throws IOException {
    declare("one", 100);
    program.cairn("lab", "down").exits(0);
    within(35).cairn("lab", "up").exits(0);
  }

  @Test
  @Order(2)
  void clientIsServedWithoutACommandOnANode() {
    program
        .on(
            "arbiter",
            "apt-get -q update; apt-get -qy install --no-install-recommends postgresql-client")
        .exits(0);
    clientGets(SETTING, "100");
    assertThat(
            program.on("arbiter", "psql -w -h 10.1.0.30 -U postgres -c 'select 1'").exits(2).text())
        .contains("no password supplied");
    clientGets(PAGE, "one db1 " + SECRET);
    program.awaitHealthy("ha");
    assertThat(status()).doesNotContain("SERVICE-");
  }

  @Test
  @Order(3)
  void nginxIsValidatedAndReloaded() throws IOException {
    declare("one", 100);
    apply().exits(0);
    String process = program.on("db1", "cat /run/nginx.pid").exits(0).text();
    site("retrun 200;");
    assertThat(apply().exits(1).text()).contains("validation failed", "a script of");
    clientGets(PAGE, "one db1 " + SECRET);
    declare("two", 100);
    assertThat(apply().exits(0).text()).contains("-  return 200 \"one", "+  return 200 \"two");
    clientGets(PAGE, "two db1 " + SECRET);
    assertThat(program.on("db1", "cat /run/nginx.pid").text()).isEqualTo(process);
  }

  @Test
  @Order(4)
  void postgresqlIsRestartedAndRolledBack() throws IOException {
    declare("two", 77);
    apply().exits(0);
    clientGets(SETTING, "77");
    program.on("db1", DEPENDENT).exits(0);
    // no validation reads pg_hba.conf: only the restart finds this
    Files.writeString(FILE, Files.readString(FILE).replace(" peer\n", " pear\n"));
    assertThat(apply().exits(1).text()).contains("works again");
    clientGets(SETTING, "77");
    program.on("db1", "systemctl is-active report && systemctl stop report").exits(0);
    program.on("db2", "! grep pear /etc/postgresql/*/main/pg_hba.conf").exits(0);
    pacemakerHasSeenNoFailure();
  }

  @Test
  @Order(5)
  void reloadThatEndsTheDaemonIsRolledBackBeforePacemakerActs() throws IOException {
    declare("two", 77);
    Files.writeString(beside("worker.sh"), "[ $# = 0 ] || kill $1");
    assertThat(apply().exits(1).text()).contains("maintenance mode", "works again");
    program.on("db1", "systemctl is-active worker && ! grep kill /etc/worker.sh").exits(0);
    program.on("db2", "! grep kill /etc/worker.sh").exits(0);
    pacemakerHasSeenNoFailure();
  }

  @Test
  @Order(6)
  void statusWarnsOfAChangeByHand() {
    program.on("db2", "echo '# by hand' >> /etc/nginx/nginx.conf").exits(0);
    assertThat(status()).contains("ha: healthy", "SERVICE-06", "/etc/nginx/nginx.conf");
    program.on("db2", "sed -i '/^# by hand/d' /etc/nginx/nginx.conf").exits(0);
  }

  @Test
  @Order(7)
  void addressLeavesADeadNginxAndReturns() {
    clientGets(PAGE, "two db1 " + SECRET);
    String stop =
        "systemctl stop nginx; timeout 15 sh -c 'while ip address | grep -q 10.1.0.31/; do sleep 1; done'";
    Program.CommandResult left = program.on("db1", stop);
    clientGets(PAGE, "two db2 " + SECRET);
    program.on("db1", "systemctl start nginx").exits(0);
    clientGets(PAGE, "two db1 " + SECRET);
    left.exits(0);
  }

  @Test
  @Order(8)
  void addressMovesAndLeavesANodeInMaintenance() {
    program.cairn("move", "www", "db2", "--yes", "--lab").exits(0);
    clientGets(PAGE, "two db2 " + SECRET);
    program.cairn("maintain", "db2", "--lab").exits(0);
    clientGets(PAGE, "two db1 " + SECRET);
  }

  @Test
  @Order(9)
  void nodeReturnsFromMaintenance() {
    program.cairn("maintain", "db2", "--done", "--lab").exits(0);
    program.awaitHealthy("ha");
  }

  @Test
  @Order(10)
  void standbyServesWithTheSameFilesAfterAPowerCut() {
    program.cairn("lab", "power", "off", "db1").exits(0);
    clientGets(PAGE, "two db2 " + SECRET);
    clientGets(SETTING, "77");
    assertThat(beside("ha.yaml.journal")).content().contains("token.conf").doesNotContain(SECRET);
    program.cairn("lab", "down").exits(0);
  }

  private void pacemakerHasSeenNoFailure() throws IOException {
    declare("two", 77);
    program.awaitHealthy("ha");
    program
        .on(
            "db1",
            "mountpoint /var/lib/postgresql && crm_mon -1 --failcounts > /tmp/mon && ! grep fail-count /tmp/mon"
                + " && ! journalctl --identifier=cairn-stack | grep restarting")
        .exits(0);
    program.cairn("plan", "--lab").exits(0);
  }

  /** Writes the cluster file and the files that it names. */
  private static void declare(String page, int connections) throws IOException {
    Files.createDirectories(FILE.getParent());
    Files.writeString(
        FILE,
        Files.readString(Path.of("examples/ha.yaml"))
            .replace(
                "content: listen_addresses = '*'",
                "content: \"listen_addresses = '*'\\nmax_connections = " + connections + "\"")
            .replace(
                "\nfailover: automatic",
                RECIPE.block("```yaml\n", "      /etc/postgresql-common") + LAYERS));
    Files.writeString(
        beside("roles.sql"),
        RECIPE.block("```sql\n", "").replace("'PASSWORD'", "'" + SECRET + "'"));
    Files.writeString(beside("token.conf"), "set $token " + SECRET + ";");
    Files.writeString(beside("worker.sh"), WORKER);
    site("return 200 \"" + page + " $hostname $token\\n\";");
  }

  /** As an editor on Windows saves it. */
  private static void site(String answer) throws IOException {
    Files.writeString(
        beside("site.conf"),
        "\ufeffserver {\r\n  listen 80;\r\n  include snippets/token.conf;\r\n  "
            + answer
            + "\r\n}");
  }

  private static Path beside(String name) {
    return FILE.resolveSibling(name);
  }

  private static Program within(int minutes) {
    return new Program(Path.of("").toAbsolutePath(), FILE.toString(), Duration.ofMinutes(minutes));
  }

  private Program.CommandResult apply() {
    return program.cairn("apply", "--yes", "--lab");
  }

  private String status() {
    return program.cairn("status", "--lab").text();
  }

  private void clientGets(String request, String answer) {
    String wait = "until [ \"$(%s)\" = '%s' ]; do sleep 2; done".formatted(request, answer);
    program
        .on(
            "arbiter",
            "timeout 300 sh -c %s || { %s; exit 1; }".formatted(Shell.quote(wait), request))
        .exits(0);
  }
}
