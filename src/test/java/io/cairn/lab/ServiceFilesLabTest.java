package io.cairn.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Configuration files as a client sees them: the PostgreSQL of examples/ha.yaml under Pacemaker,
 * and beside it two nginx servers without storage. The witness is the client.
 */
@Tag("lab")
@Tag("services")
class ServiceFilesLabTest {
  private static final String SECRET = "correct-horse";

  private static final String WEB =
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

      failover: automatic""";

  private static final String PAGE = "wget -q -T 3 -t 1 -O - http://10.1.0.31/";
  private static final String SETTING =
      "PGCONNECT_TIMEOUT=5 psql -At -h 10.1.0.30 -U postgres -c 'show max_connections'";

  private final Program program;

  ServiceFilesLabTest() throws IOException {
    program =
        Program.ofCopy(
            "examples/ha.yaml",
            text ->
                text.replace("10.1.0.7/32", "10.1.0.8/32").replace("\nfailover: automatic", WEB));
  }

  @Test
  void clientSeesEachChangeAndNoMistake() throws IOException {
    site("return 200 \"one $hostname $token\\n\";");
    Files.writeString(beside("token.conf"), "set $token " + SECRET + ";");
    program.cairn("lab", "down").exits(0);
    program.cairn("lab", "up").exits(0);
    program
        .on(
            "arbiter",
            "apt-get -q update; apt-get -qy install --no-install-recommends postgresql-client")
        .exits(0);
    clientGets(SETTING, "100");
    clientGets(PAGE, "one db1 " + SECRET);
    assertThat(status()).contains("ha: healthy").doesNotContain("SERVICE-");

    reloadsNginx();
    restartsPostgresql();
    warnsOfDifferences();

    program.cairn("move", "www", "db2", "--yes", "--lab").exits(0);
    clientGets(PAGE, "two db2 " + SECRET);
    program.cairn("maintain", "db2", "--lab").exits(0);
    clientGets(PAGE, "two db1 " + SECRET);
    program.cairn("maintain", "db2", "--done", "--lab").exits(0);
    program.awaitHealthy("ha");
    program.cairn("lab", "power", "off", "db1").exits(0);
    clientGets(PAGE, "two db2 " + SECRET);
    clientGets(SETTING, "77");
    assertThat(beside("ha.yaml.journal")).content().contains("token.conf").doesNotContain(SECRET);
    program.cairn("lab", "down").exits(0);
  }

  private void reloadsNginx() throws IOException {
    String process = program.on("db1", "cat /run/nginx.pid").exits(0).text();
    site("retrun 200;");
    assertThat(apply().exits(1).text()).contains("validation failed");
    clientGets(PAGE, "one db1 " + SECRET);
    site("return 200 \"two $hostname $token\\n\";");
    assertThat(apply().exits(0).text()).contains("-  return 200 \"one", "+  return 200 \"two");
    clientGets(PAGE, "two db1 " + SECRET);
    assertThat(program.on("db1", "cat /run/nginx.pid").text()).isEqualTo(process);
  }

  private void restartsPostgresql() throws IOException {
    edit(
        "content: listen_addresses = '*'",
        "content: \"listen_addresses = '*'\\nmax_connections = 77\"");
    apply().exits(0);
    clientGets(SETTING, "77");
    // no validation reads pg_hba.conf: only the restart finds this
    edit(" peer\n", " pear\n");
    assertThat(apply().exits(1).text()).contains("answers again");
    clientGets(SETTING, "77");
    program.on("db2", "! grep pear /etc/postgresql/*/main/pg_hba.conf").exits(0);
    edit(" pear\n", " peer\n");
    program
        .on(
            "db1",
            "mountpoint /var/lib/postgresql && crm_mon -1 --failcounts > /tmp/mon && ! grep fail-count /tmp/mon")
        .exits(0);
    program.cairn("plan", "--lab").exits(0);
  }

  private void warnsOfDifferences() {
    program.on("db2", "echo '# by hand' >> /etc/nginx/nginx.conf").exits(0);
    assertThat(status()).contains("ha: healthy", "SERVICE-06", "/etc/nginx/nginx.conf");
  }

  /** As an editor on Windows saves it. */
  private void site(String answer) throws IOException {
    Files.writeString(
        beside("site.conf"),
        "\ufeffserver {\r\n  listen 80;\r\n  include snippets/token.conf;\r\n  "
            + answer
            + "\r\n}");
  }

  private void edit(String from, String to) throws IOException {
    Path file = Path.of(program.file());
    assertThat(file).content().contains(from);
    Files.writeString(file, Files.readString(file).replace(from, to));
  }

  private Path beside(String name) {
    return Path.of(program.file()).resolveSibling(name);
  }

  private Program.Said apply() {
    return program.cairn("apply", "--yes", "--lab");
  }

  private String status() {
    return program.cairn("status", "--lab").text();
  }

  private void clientGets(String request, String answer) {
    program
        .on(
            "arbiter",
            "for n in $(seq 40); do [ \"$(%s)\" != '%s' ] || exit 0; sleep 2; done; %1$s; exit 1"
                .formatted(request, answer))
        .exits(0);
  }
}
