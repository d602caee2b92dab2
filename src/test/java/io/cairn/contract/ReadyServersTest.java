package io.cairn.contract;

import static io.cairn.contract.LoopbackServer.ready;
import static io.cairn.contract.LoopbackServer.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.LoopbackServer.Result;
import io.cairn.contract.readiness.ReadinessProbe;
import io.cairn.graph.net.IpAddress;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** {@code ready} against the real servers of Debian's packages, on loopback. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
final class ReadyServersTest {
  private static final Result ANSWER = new Result(0, "");

  private static final String POSTGRESQL =
      """
      for bin in /usr/lib/postgresql/*/bin; do PATH=$bin:$PATH; done
      initdb --no-sync --locale=C --username=postgres --auth=trust data > /dev/null
      %s
      exec postgres -D data -p $port -k $dir -c listen_addresses=127.0.0.1 -c fsync=off %s""";

  private static final String REDIS =
      "exec redis-server --port $port --bind %s --save '' --enable-debug-command yes %s";

  private static final String NGINX =
      """
      openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=test -keyout key -out cert 2> /dev/null
      cat > nginx.conf <<END
      daemon off; master_process off; pid $dir/pid; error_log stderr; events {}
      http {
        access_log off; ssl_certificate $dir/cert; ssl_certificate_key $dir/key;
        client_body_temp_path $dir; proxy_temp_path $dir; fastcgi_temp_path $dir; uwsgi_temp_path $dir; scgi_temp_path $dir;
        server {
          listen 127.0.0.1:$port %1$s;
          location = / { return 200; }
          location = /login { return 401; }
          location = /broken { return 502; }
          location = /drop { return 444; }
          location / { return 404; }
        }
        server { listen 127.0.0.1:$port %1$s; server_name localhost; return 503; }
      }
      END
      exec nginx -e stderr -c $dir/nginx.conf""";

  @Test
  void postgresqlAnswersWithoutLoggingUntilItIsStopped() throws Exception {
    try (var server = new LoopbackServer("postgres", POSTGRESQL.formatted("", ""))) {
      server.await("postgresql://:PORT", 0);
      String log = server.log();
      assertThat(server.ask("postgresql://:PORT")).isEqualTo(ANSWER);
      assertThat(server.ask("PORT")).isEqualTo(ANSWER);
      assertThat(server.log()).isEqualTo(log);

      server.signal("STOP");
      assertThat(run(bare("postgresql", server.port)))
          .isEqualTo(failure(server, "no reply within 5 s"));
    }
  }

  @Test
  void postgresqlThatAsksForPasswordAnswersWithoutLogging() throws Exception {
    String script = POSTGRESQL.formatted("sed -i s/trust/scram-sha-256/ data/pg_hba.conf", "");
    try (var server = new LoopbackServer("postgres", script)) {
      server.await("postgres://127.0.0.1:PORT", 0);
      String log = server.log();
      assertThat(server.ask("postgresql://:PORT")).isEqualTo(ANSWER);
      assertThat(server.ask("postgresql://:PORT")).isEqualTo(ANSWER);
      assertThat(server.log()).isEqualTo(log);

      server.admin("echo 'host all all all reject' > data/pg_hba.conf");
      server.signal("HUP");
      assertThat(server.ask("postgresql://:PORT")).isEqualTo(ANSWER);
    }
  }

  @Test
  void postgresqlInRecoveryIsStarting() throws Exception {
    String script = POSTGRESQL.formatted("touch data/standby.signal", "-c hot_standby=off");
    try (var server = new LoopbackServer("postgres", script)) {
      assertThat(server.await("postgresql://:PORT", ReadinessProbe.STARTING).output())
          .contains("the database system is");
    }
  }

  @Test
  void mariadbAnswersAndCountsNoConnectionErrorUntilItIsStopped() throws Exception {
    String script =
        """
        options="--no-defaults --datadir=$dir/data --innodb-log-file-size=4M --innodb-buffer-pool-size=16M"
        mariadb-install-db $options --skip-test-db --auth-root-authentication-method=normal > /dev/null
        exec mariadbd $options --socket=$dir/socket --port=$port --bind-address=127.0.0.1,127.0.0.2""";
    try (var server = new LoopbackServer("mysql", script)) {
      server.await("mariadb://:PORT", 0);
      String log = server.log();
      assertThat(server.ask("mysql://:PORT")).isEqualTo(ANSWER);
      assertThat(server.ask("PORT")).isEqualTo(ANSWER);
      if (System.getProperty("user.name").equals("root")) {
        assertThat(server.log()).isEqualTo(log);
      }

      // as from another machine: the login is completed, and refused
      assertThat(server.ask("mysql://127.0.0.2:PORT")).isEqualTo(ANSWER);
      assertThat(server.ask("tcp://127.0.0.2:PORT")).isEqualTo(ANSWER);
      assertThat(server.log())
          .contains("Access denied for user 'cairn-ready'")
          .doesNotContain("Aborted connection");

      server.signal("STOP");
      assertThat(run(bare("mysql", server.port))).isEqualTo(failure(server, "no reply within 5 s"));
    }
  }

  @Test
  void redisIsFoundOnTheOneAddressThatItListensOn() throws Exception {
    try (var server =
        new LoopbackServer("nobody", REDIS.formatted("127.0.0.30", "--requirepass secret"))) {
      server.await("redis://:PORT", 0);
      String remote = "valkey://:" + server.port;
      assertThat(run(ReadinessProbe.remote(ready(remote), ip("127.0.0.30")).orElseThrow()))
          .isEqualTo(ANSWER);
      assertThat(run(ReadinessProbe.remote(ready(remote), ip("127.0.0.1")).orElseThrow()))
          .isEqualTo(failure(server, "cannot connect"));
    }
  }

  @Test
  void redisThatLoadsItsDumpIsStarting() throws Exception {
    String slowly = "--key-load-delay 100000 --loading-process-events-interval-bytes 1024";
    try (var server = new LoopbackServer("nobody", REDIS.formatted("127.0.0.1", slowly))) {
      server.await("redis://:PORT", 0);
      server.admin(
          """
          redis-cli -p $port config set rdbcompression no
          redis-cli -p $port debug populate 2000 key 1024
          redis-cli -p $port debug reload > /dev/null 2>&1 &""");
      assertThat(server.await("redis://:PORT", ReadinessProbe.STARTING).output())
          .contains("LOADING");
      server.signal("KILL");
    }
  }

  @Test
  void serverWithTooManyConnectionsAnswers() throws Exception {
    try (var server =
        new LoopbackServer("nobody", REDIS.formatted("127.0.0.1", "--maxclients 1"))) {
      server.await("redis://:PORT", 0);
      try (var _ = new Socket(InetAddress.getLoopbackAddress(), server.port)) {
        assertThat(server.ask("redis://:PORT")).isEqualTo(ANSWER);
      }
    }
  }

  @Test
  void stoppedServerOnAnyOtherPortDoesNotAnswer() throws Exception {
    try (var server = new LoopbackServer("nobody", REDIS.formatted("127.0.0.1", ""))) {
      server.await("PORT", 0);
      server.signal("STOP");
      assertThat(server.ask("PORT"))
          .isEqualTo(failure(server, "connections are not accepted within 5 s"));
    }
  }

  @Test
  void serverWithOneThreadAnswersTwoChecksAtOnce() throws Exception {
    String sequential =
        """
        exec perl -MIO::Socket::INET -e '
          $server = IO::Socket::INET->new(LocalAddr => "127.0.0.1:$ENV{port}", Listen => 5);
          while ($client = $server->accept) { 1 while <$client> }'""";
    try (var server = new LoopbackServer("nobody", sequential)) {
      server.await("PORT", 0);
      String check = ReadinessProbe.test(LoopbackServer.ready(String.valueOf(server.port)));
      assertThat(LoopbackServer.run(check + " & " + check + " && wait $!")).isEqualTo(ANSWER);
    }
  }

  @Test
  void httpAnswersUnlessWithServerError() throws Exception {
    try (var server = new LoopbackServer("nobody", NGINX.formatted(""))) {
      server.await("http://:PORT", 0);
      assertThat(server.ask("http://:PORT/login")).isEqualTo(ANSWER);
      assertThat(server.ask("http://:PORT/it's?a=%s&b=$x")).isEqualTo(ANSWER);
      assertThat(server.ask("http://:PORT/broken"))
          .isEqualTo(failure(server, "HTTP/1.1 502 Bad Gateway"));
      assertThat(server.ask("http://:PORT/drop"))
          .isEqualTo(failure(server, "the connection was closed without a reply"));
      assertThat(server.ask("http://localhost:PORT/").output()).contains("HTTP/1.1 503");

      server.signal("STOP");
      assertThat(server.ask("http://:PORT")).isEqualTo(failure(server, "no reply within 5 s"));
    }
  }

  @Test
  void httpsAnswersWithAndWithoutOpenssl(@TempDir Path bin) throws Exception {
    try (var server = new LoopbackServer("nobody", NGINX.formatted("ssl"))) {
      server.await("https://:PORT", 0);
      assertThat(server.ask("https://:PORT/broken"))
          .isEqualTo(failure(server, "HTTP/1.1 502 Bad Gateway"));
      String minimal =
          only(bin, "bash timeout") + ReadinessProbe.test(ready("https://:" + server.port));
      assertThat(run(minimal)).isEqualTo(ANSWER);

      server.signal("STOP");
      assertThat(run(bare("https", server.port))).isEqualTo(failure(server, "no reply within 5 s"));
    }
  }

  @Test
  void anotherProtocolOnWellKnownPortAnswersUnlessUrlNamesOne() throws Exception {
    try (var server = new LoopbackServer("nobody", NGINX.formatted(""))) {
      server.await("http://:PORT", 0);
      assertThat(run(bare("postgresql", server.port))).isEqualTo(ANSWER);
      assertThat(run(bare("redis", server.port))).isEqualTo(ANSWER);
      assertThat(run(bare("https", server.port))).isEqualTo(ANSWER);
      // nginx waits for the client, and so does the check for MySQL
      assertThat(run(bare("mysql", server.port))).isEqualTo(ANSWER);
      assertThat(server.ask("redis://:PORT")).isEqualTo(failure(server, "the reply is not redis"));
    }
  }

  @Test
  void closedPortDoesNotAnswer() throws Exception {
    int port = LoopbackServer.freePort();
    assertThat(run(ReadinessProbe.test(ready(String.valueOf(port)))))
        .isEqualTo(new Result(1, "port " + port + ": nothing listens\n"));
  }

  /** Linux drops further SYNs when the queue is full, so connecting hangs. */
  @Test
  void connectingIsBounded() throws Exception {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (ServerSocket full = new ServerSocket(0, 1, loopback);
        var _ = new Socket(loopback, full.getLocalPort());
        var _ = new Socket(loopback, full.getLocalPort())) {
      assertThat(run(ReadinessProbe.test(ready("http://:" + full.getLocalPort()))))
          .isEqualTo(new Result(124, "127.0.0.1 port " + full.getLocalPort() + ": timed out\n"));
    }
  }

  @Test
  void containerWithoutBashIsAskedWhetherItListens(@TempDir Path bin) throws Exception {
    String path = only(bin, "sh grep");
    String test;
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      test = ReadinessProbe.inContainer(ready(String.valueOf(socket.getLocalPort())));
      assertThat(run(path + test)).isEqualTo(ANSWER);
    }
    assertThat(run(path + test).output()).endsWith("nothing listens\n");
    assertThat(run(test).output()).endsWith("nothing listens\n");
  }

  /** The test for a bare well-known port of that protocol, moved to a port that is free here. */
  private static String bare(String scheme, int port) {
    return ReadinessProbe.test(ready(scheme + "://:" + port)).replace(" strict '' ", " guess '' ");
  }

  /** Shell that leaves only these programs on the path. */
  private static String only(Path bin, String programs) {
    run("for each in %s; do cp \"$(command -v $each)\" %s; done".formatted(programs, bin));
    return "PATH=" + bin + "; ";
  }

  private static Result failure(LoopbackServer server, String reason) {
    return new Result(1, "127.0.0.1 port " + server.port + ": " + reason + "\n");
  }

  private static IpAddress ip(String text) {
    return IpAddress.parse(text).orElseThrow();
  }
}
