package io.cairn.engine.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Health;
import io.cairn.contract.LayerState;
import io.cairn.contract.ScratchRoot;
import io.cairn.contract.Stack;
import io.cairn.contract.fact.Probe;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.engine.filesystem.FileSystemEngine;
import io.cairn.graph.Service;
import io.cairn.graph.name.NodeName;
import io.cairn.proposal.MountInspection;
import io.cairn.shell.Shell;
import io.cairn.view.status.Status;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** From the real PostgreSQL, MariaDB and Redis to the findings; n1 is active. Needs root. */
@Tag("slow")
final class DataPathsTest {
  private final ServiceEngine engine = new ServiceEngine();
  private final ScratchRoot root;
  private Stack stack = stack("db");

  DataPathsTest(@TempDir Path directory) {
    root = new ScratchRoot(directory);
  }

  @Test
  void postgresqlOnItsMountIsSilent() {
    stack = stack("postgresql");
    String configure = "cluster main /data/main";
    assertThat(findings(configure + "; start_postgresql /data/main", configure)).isEmpty();
    assertThat(health()).containsOnly(Health.OK);
  }

  @Test
  void findsPostgresqlsLogAndTablespace() {
    stack = stack("postgresql");
    String active =
        """
        cluster main /data/main
        start_postgresql /data/main --waldir=/srv/wal
        install -d -o db '/srv/a b'
        "$bin/psql" -q -h /tmp postgres db -c "create tablespace t location '/srv/a b'"
        """;
    assertThat(findings(active, "cluster main /data/main"))
        .containsExactly(
            "SERVICE-20 pg_wal of main is in /srv/wal; tablespace 16384 of main is in /srv/a b",
            "SERVICE-21 on n1, pg_wal of main is in /srv/wal; on n1, tablespace 16384 of main is in /srv/a b");
    assertThat(health()).containsOnly(Health.DEGRADED);
  }

  @Test
  void findsALinkThatOnlyTheActiveNodeHas() {
    assertThat(
            findings(
                "mariadb_options; mkdir /data/mysql; ln -s ../../data/mysql /var/lib/mysql; start_mariadb",
                "mariadb_options; mkdir /var/lib/mysql"))
        .containsExactly("SERVICE-21 on n2, datadir is in /var/lib/mysql");
    assertThat(health()).containsExactly(Health.OK, Health.DEGRADED);
  }

  @Test
  void findsAnOptionFileThatTheServerCannotRead() {
    String configure = "mariadb_options datadir=/data; unit /usr/sbin/mariadbd User=db";
    assertThat(
            findings(configure, configure + "; chmod 600 /etc/mysql/my.cnf; mkdir /var/lib/mysql"))
        .containsExactly("SERVICE-21 on n2, datadir is in /var/lib/mysql");
  }

  @Test
  void findsMariadbsTablesAndBinaryLog() {
    String active =
        """
        mkdir /srv/logs /srv/tables
        mariadb_options datadir=/data log-bin=../srv/logs/bin
        start_mariadb
        [ -e /srv/logs/bin.index ]
        mariadb --socket=/tmp/socket -e "create database d; create table d.t (i int) data directory '/srv/tables'"
        """;
    assertThat(findings(active, "mariadb_options datadir=/data"))
        .containsExactly(
            "SERVICE-20 d/t.isl is in /srv/tables/d/t.ibd",
            "SERVICE-22 on n1, log_bin is in /srv/logs/bin",
            "SERVICE-21 on n1, d/t.isl is in /srv/tables/d/t.ibd",
            "SERVICE-22 on n1, log_bin is in /srv/logs/bin");
  }

  @Test
  void aBinaryLogAloneDegradesButAllowsAnUpgrade() {
    String configure = "mariadb_options datadir=/data log_bin=/srv/bin";
    findings(configure, configure);
    assertThat(health()).containsOnly(Health.DEGRADED);
    assertThat(Status.of(stack.context()).duringUpgrade().layers())
        .filteredOn(state -> state.layer().equals(db().name()))
        .extracting(LayerState::health)
        .containsOnly(Health.OK);
  }

  @Test
  void theNodeWithTheOnlyCopyMayTakeTheServiceBack() {
    assertThat(findings("mariadb_options", "mariadb_options; mkdir /var/lib/mysql"))
        .containsExactly("SERVICE-20 datadir is in /var/lib/mysql, which does not exist");
  }

  @Test
  void findsAnotherDirectoryOnTheSameMount() {
    assertThat(findings("mariadb_options datadir=/data/new", "mariadb_options datadir=/data/old"))
        .containsExactly("SERVICE-21 on n2, datadir is in /data/old, but on n1 in /data/new");
  }

  @Test
  void findsAServerThatWasNotRestarted() {
    assertThat(
            findings(
                "redis_options 'dir /srv'; start_redis; echo dir /data > /etc/redis/redis.conf",
                "redis_options 'dir /data'"))
        .contains("SERVICE-20 the data of the running server is in /srv");
  }

  @Test
  void redisWithoutPersistenceIsSilent() {
    String configure = "redis_options 'dir /srv' 'save 60 1' 'save \"\"'";
    String confirm = "; start_redis; [ \"$(redis-cli -s /tmp/socket config get save)\" = save ]";
    assertThat(findings(configure + confirm, configure)).isEmpty();
  }

  /** Both nodes are configured alike. The alert must agree with the active node's health. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
      postgresql | 20 21 | cluster main /srv
      postgresql | 20 21 | cluster main /data2
      postgresql | 20 21 | cluster main /data; echo "data_directory '/srv'" > $conf/conf.d/a.conf
      postgresql | 20 21 | cluster main /data; cluster other /srv
      postgresql | ``    | cluster main /data; cluster other /srv; echo manual > $conf/start.conf
      postgresql | 24 24 | cluster main /srv; echo "'" >> $conf/postgresql.conf
      postgresql | 20 21 | cluster main /data; mkdir /data/pg_wal; mount -t tmpfs local /data/pg_wal
      postgresql | 24    | cluster main /data; ln -s /srv/wal /data/pg_wal; ln -s /data/wal /srv/wal
      # after a failover, the move back is the repair
      postgresql | 20    | cluster main /data; mkdir /data/pg_tblspc; ln -s /srv/gone /data/pg_tblspc/1
      postgresql, local: [/srv/] | `` | cluster main /data; cluster other /srv/other
      db | ``    | mariadb_options log_bin=bin; ln -s /data/mysql/ /var/lib/mysql
      db | 24 24 | mariadb_options; mkdir -p /etc/systemd/system; echo Where=/var/lib/mysql > /etc/systemd/system/var-lib-mysql.mount
      db | 22 22 | mariadb_options datadir=/data log_bin=/var/log/mysql/bin
      db | 22 22 | mariadb_options datadir=/data loose-relay-log=/srv/relay
      db | ``    | mariadb_options datadir=/data log_bin=/srv/bin skip-log-bin
      db | 20 21 | mariadb_options datadir=/data innodb-undo-directory=/srv
      db | 20 21 | mariadb_options datadir=/data innodb_log_group_home_dir=/srv
      db | ``    | mariadb_options; unit '/usr/sbin/mariadbd $MYSQLD_OPTS' 'Environment="MYSQLD_OPTS=--datadir=/data --log-bin"'
      db | ``    | mariadb_options '[mariadbd.a]' datadir=/data; unit '/usr/sbin/mariadbd $M' Environment=M=--defaults-group-suffix=.a
      db | 24 24 | echo O=--datadir=/data > /etc/o; unit '/usr/sbin/mariadbd $O' 'EnvironmentFiles=/etc/o (ignore_errors=no)'
      db | 24 24 | unit '/usr/sbin/mariadbd --defaults-file=/etc/gone'
      db | 24 24 | unit /usr/sbin/mariadbd BindPaths=/data:/var/lib/mysql:rbind
      db | 24 24 | mariadb_options; ln -s mysql /var/lib/mysql
      db | 20 21 | mariadb_options; echo '/data/mysql /var/lib/mysql none bind,noauto' > /etc/fstab
      db | 24 24 | mariadb_options; echo '/data/mysql /var/lib/mysql none bind,noauto,x-systemd.automount' > /etc/fstab
      db | 24 24 | mariadb_options; unit /usr/sbin/mariadbd Requires=var-lib-mysql.mount; echo '/data/mysql /var/lib/mysql none bind,noauto' > /etc/fstab
      db | ``    | mariadb_options datadir=/data; unit /usr/sbin/mariadbd User=db
      db | 24 24 | mariadb_options datadir=/data log_bin=/nas/bin; echo 'nas:/ /nas nfs4' > /etc/fstab
      db | 20 21 | redis_options 'dir /srv'
      db | 20 21 | redis_options 'dir /srv' 'save ""' 'appendonly yes'
      db | ``    | redis_options 'dir /srv' 'include /etc/redis/*.inc'; echo 'DIR "/data/a b"' > /etc/redis/a.inc
      db | 24 24 | redis_options 'include /etc/redis/redis.conf'
      db | ``    | redis_options 'dir /srv'; unit '/usr/bin/valkey-server /etc/redis/redis.conf --dir /data'
      db | 20 21 | unit /usr/bin/valkey-server WorkingDirectory=/srv
      """)
  void judgesAConfiguration(String unit, String codes, String configure) {
    stack = stack(unit);
    List<String> found = findings(configure, configure);
    assertThat(String.join(" ", found.stream().map(line -> line.substring(8, 10)).toList()))
        .as("%s", found)
        .isEqualTo(codes);
    assertThat(alert(configure))
        .matches(
            health().getFirst() == Health.DEGRADED
                ? "Not replicated: .+ is in /.+\\.\n"
                : codes.isEmpty() ? "" : "exit 1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "mariadb_options datadir=/data; mv /etc/mysql/my.cnf /data; ln -s /data/my.cnf /etc/mysql",
        "mariadb_options datadir=/data; mv /etc/mysql/my.cnf /data; mariadb_options '!include /data/my.cnf'",
        "redis_options 'dir /srv' 'include /data/*.conf'; echo dir /data > /data/a.conf"
      })
  void configurationOnTheReplicatedStorageIsUnknownOnTheStandby(String configure) {
    assertThat(findings(configure, configure)).singleElement().asString().startsWith("SERVICE-24");
  }

  @Test
  void asksMariadbForItsDefaultAndLeavesTheDirectoryUnchanged() {
    String setup =
        "mariadb_options; mkdir /var/lib/mariadb /var/lib/mysql; trap 'find /var/lib/m*/ -mindepth 1' EXIT";
    assertThat(alert(setup)).matches("Not replicated: datadir is in /var/lib/(mysql|mariadb)\\.\n");
    // faked: the line of a newer server
    String newer =
        "; cd /usr/local/bin; echo 'echo datadir /var/lib/mariadb/' > mariadbd; chmod +x mariadbd";
    assertThat(alert(setup + newer)).isEqualTo("Not replicated: datadir is in /var/lib/mariadb.\n");
  }

  @Test
  void openFilesOfAnyServiceAreOnlyANote() {
    stack = stack("app, local: [/srv/own]");
    String active =
        """
        cd /srv; mkdir app own read gone bound; : > read/a; mount --bind /data bound
        sleep 600 2> /data/a 3<> app/a 4> own/a 5< read/a 6> gone/a 7> app.log 8> /var/lib/memory 9> bound/b &
        runs $!; await test -e bound/b; rm gone/a
        """;
    assertThat(findings(active, ""))
        .containsExactly("SERVICE-23 files are open for writing in /srv/app");
    assertThat(health()).containsOnly(Health.OK);
  }

  @Test
  void protectRefusesALinkAndABinaryLogUntilTheyAreCorrected() {
    assertThat(
            obstacles(
                "mariadb_options log_bin=/var/log/mysql/bin; ln -s /data/mysql /var/lib/mysql"))
        .containsExactly(
            "datadir reaches /data/mysql through a link that the second server would lack",
            "log_bin is in /var/log/mysql/bin, and would not be replicated");
    assertThat(obstacles("mariadb_options datadir=/data/mysql log_bin=bin")).isEmpty();
  }

  /** The obstacles to protecting /data that concern MariaDB's paths, without their advice. */
  private List<String> obstacles(String setup) {
    String dependent = "systemctl() { case $* in *RequiredBy*.mount) echo db.service ;; esac; }\n";
    Probe probe = MountInspection.probe("/data", "false", "/dev/null");
    stack.node("n1").reply(probe.name(), run(setup, dependent + probe.script()));
    return new MountInspection("/data", stack.context().facts(new NodeName("n1")).orElseThrow())
        .obstacles().stream()
            .filter(text -> text.contains("mysql"))
            .map(text -> text.split(";")[0])
            .toList();
  }

  @Test
  void checkNotesAMountBesideThePackagesDirectory() {
    String redis = "redis-server, packages: [redis-server]";
    assertThat(engine.check(stack(redis).context().cluster()))
        .extracting(Finding::kind)
        .containsExactly(Code.SERVICE_DEFAULT_DIRECTORY);
    String configured = redis + ", files: { /etc/redis/redis.conf: { content: dir /data } }";
    assertThat(engine.check(stack(configured).context().cluster())).isEmpty();
  }

  private static Stack stack(String unit) {
    return Stack.of(
            """
            r0:   { type: drbd, over: /dev/vdb, nodes: [n1, n2], prefer: n1 }
            data: { type: ext4, over: r0, mount: /data }
            db:   { type: service, over: data, unit: %s }
            """
                .formatted(unit))
        .withDrbd(Map.of("r0", "n1"))
        .with(new FileSystemEngine())
        .with(new ServiceEngine());
  }

  private Service db() {
    return (Service) stack.layer("db");
  }

  private List<String> findings(String active, String standby) {
    survey("n1", active + "\necho unit active");
    survey("n2", standby + "\numount --recursive /data; echo unit inactive");
    return engine.check(stack.context()).stream()
        .map(finding -> finding.code() + " " + finding.seen().replaceAll("of \\d+/", "of "))
        .toList();
  }

  private void survey(String node, String setup) {
    String output =
        run(setup, DataSurvey.of(db(), stack.context().cluster()).orElseThrow().probe());
    assertThat(output).matches("((unit |data-).*\n)+");
    stack.node(node).reply("service:db", output).file(ServiceUnit.path(db()), "");
  }

  private String alert(String setup) {
    return run(
        setup + "\ninstall -D /dev/null " + ServiceUnit.path(db()),
        engine.alerts(new NodeName("n1"), stack.context().cluster()).getFirst().script());
  }

  private List<Health> health() {
    return engine.states(stack.context()).stream().map(LayerState::health).toList();
  }

  private String run(String setup, String script) {
    return root.run(
        Shell.resource(getClass(), "data-node.sh") + setup + "\nsh -uc " + Shell.quote(script));
  }
}
