package io.cairn.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.Golden;
import io.cairn.contract.Context;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import io.cairn.plan.Planner;
import io.cairn.proposal.DataPaths;
import io.cairn.proposal.ProtectionProposal;
import io.cairn.proposal.ServerPair;
import io.cairn.proposal.foreign.ForeignServer;
import io.cairn.protect.ProtectionEngine;
import io.cairn.protect.ProtectionUndo;
import io.cairn.survey.EditedCase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** From the recorded PostgreSQL server, with faked changes, to its file and the plan for that. */
class ProtectProposalTest {
  private static final String MOUNT = "/var/lib/postgresql";
  private final Path folder;

  ProtectProposalTest(@TempDir Path folder) {
    this.folder = folder;
  }

  private Context context(UnaryOperator<String> cluster, UnaryOperator<String> facts)
      throws IOException {
    return EditedCase.of(
        "protect/untouched",
        Files.createTempDirectory(folder, "case"),
        (file, text) -> (file.equals("cluster.yaml") ? cluster : facts).apply(text));
  }

  private String proposed(String mount, UnaryOperator<String> facts) throws IOException {
    Context context = context(text -> text, facts);
    List<ForeignServer> servers =
        context.cluster().nodes().values().stream()
            .map(node -> new ForeignServer(node.ssh(), context.facts(node.name()).orElseThrow()))
            .toList();
    ProtectionProposal proposal =
        new ProtectionProposal(
            new ServerPair(servers.getFirst(), servers.getLast()), mount, Optional.empty());
    assertThat(proposal.obstacles()).isEmpty();
    return proposal.text("test-server");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/srv", "/opt", "/mnt"})
  void plansTheSwitchOfADirectoryOfTheAdministrator(String mount) throws IOException {
    UnaryOperator<String> facts = text -> text.replace(MOUNT, mount);
    String file = proposed(mount, facts);

    assertThat(Planner.plan(context(_ -> file, facts)).plan().steps())
        .map(Step::id)
        .contains("protect/switch@db1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/", "/home", "/var", "/var/lib", "/usr/local/data", "/var/lib/lxc"})
  void refusesASystemDirectoryBeforeTheSurvey(String mount) {
    assertThat(DataPaths.obstacles(List.of(mount)))
        .singleElement()
        .asString()
        .contains("each server needs its own");
  }

  @Test
  void extendsAVolumeThatIsNamedLikeItsGroup() throws IOException {
    UnaryOperator<String> facts = text -> text.replaceAll("\\bpg\\b", "vg0");
    String file = proposed(MOUNT, facts);
    Context context = context(_ -> file, facts);
    Planner.Result result = Planner.plan(context);

    assertThat(file).contains("over: { db1: /dev/mapper/vg0-vg0, db2: r0-disk }");
    assertThat(result.findings()).isEmpty();
    assertThat(result.plan().steps())
        .filteredOn(step -> step.id().equals("protect/extend@db1"))
        .singleElement()
        .asString()
        .contains("lvextend --size 213909504b")
        .doesNotContain("--addtag");
    assertThat(result.plan().after("protect/switch@db1")).contains("protect/extend@db1");
    assertThat(new ProtectionUndo(context).steps().toString()).contains("--types drbd");
    assertThat(Planner.plan(context(_ -> file.replace("204M", "200M"), facts)).findings())
        .map(Finding::seen)
        .contains("r0-disk needs 'size: 204M' for its data and DRBD's metadata");
  }

  private static UnaryOperator<String> inspected(String lines) {
    return text ->
        text.replace("| inspected all\n", lines.replaceAll("(?m)^", "| ") + "| inspected all\n");
  }

  @Test
  void proposesTimersThatAreValidOnceUncommented() throws IOException {
    UnaryOperator<String> facts =
        inspected(
            """
        job /etc/cron.d/dump:2\tpostgresql\topen\t15 4 * * 0\tpostgres\tpg_dumpall > "all-$(date +\\%F)"
        job /etc/cron.d/dump:3\tpath\tguarded\t@daily\troot\tmail root%text
        job /etc/cron.d/other:1\tmariadb\topen\t@daily\troot\tmysqldump shop
        job /etc/crontab:9\tpath\topen\t@reboot\troot\ttrue
        job /etc/cron.weekly/mirror\tpath\topen\t\troot\t
        job /etc/systemd/system/tidy.service\tpath\topen\t\troot\t
        """);
    String file = proposed(MOUNT, facts);

    Golden.check(
        Path.of("src/test/resources/protect/timers.txt"),
        file.substring(file.indexOf("  # After")));
    assertThat(
            context(_ -> file.replaceAll("# (\\S+-job\\d?:)", "$1"), facts)
                .cluster()
                .layers()
                .values())
        .filteredOn(layer -> layer.type().equals("timer"))
        .hasSize(4);
    assertThat(Planner.plan(context(_ -> file, facts)).findings())
        .map(Finding::seen)
        .containsExactly(
            "/etc/cron.d/dump:2, /etc/crontab:9, /etc/cron.weekly/mirror, /etc/systemd/system/tidy.service");
  }

  @Test
  void proposesChecksFromTheSocketsAndCopiesThePhpConfiguration() throws IOException {
    UnaryOperator<String> facts =
        inspected(
            """
        service mariadb.service mariadb-server
        service nginx.service nginx-common
        service php8.4-fpm.service php8.4-fpm
        service redis-server.service redis-server
        listens mariadb.service 3307
        listens nginx.service 443
        listens nginx.service 80
        listens redis-server.service 6379
        """);
    String file = proposed(MOUNT, facts);

    assertThat(file).contains("mysql://:3307", "tcp://:80", "6379/tcp");
    assertThat(new ProtectionEngine().around(List.of(), context(_ -> file, facts)))
        .filteredOn(step -> step.id().equals("php8-4-fpm/copy-configuration@db2"))
        .singleElement()
        .asString()
        .containsPattern("/etc/php[ ;]");
  }

  @Test
  void reportsWhatDoesNotFollowTheDataWithoutRefusing() throws IOException {
    UnaryOperator<String> facts =
        inspected(
            """
        idle nginx.service
        service nginx.service nginx-common
        link /var/www/html /var/lib/postgresql/www
        link /etc/postgresql/data /var/lib/postgresql/17
        mention /etc/logrotate.d/own
        mention /etc/postgresql/17/main/postgresql.conf
        address 10.1.0.5 /etc/hosts:3
        address 10.1.0.5 /etc/postgresql/17/main/postgresql.conf:60
        unsearched jobs
        """);

    assertThat(Planner.plan(context(text -> text, facts)).findings())
        .map(it -> it.severity() + " " + it.code() + " " + it.seen())
        .containsExactly(
            "WARNING PROTECT-06 unknown jobs: the search did not finish",
            "WARNING PROTECT-07 nginx.service",
            "WARNING PROTECT-08 /var/www/html -> /var/lib/postgresql/www",
            "WARNING PROTECT-10 10.1.0.5 in /etc/postgresql/17/main/postgresql.conf:60",
            "NOTE PROTECT-09 /etc/logrotate.d/own");
  }

  @Test
  void givesAWebServerItsModulesAndPhpItsExtensions() throws IOException {
    String packages = "nginx libnginx-mod-stream php-common php8.2-fpm php8.4-fpm php8.4-gd ";
    UnaryOperator<String> services =
        inspected("service nginx.service nginx-common\nservice php8.4-fpm.service php8.4-fpm\n");
    String lines = packages.replaceAll("(\\S+) ", "\\$1$1\\$2");

    assertThat(
            proposed(
                MOUNT,
                text ->
                    services.apply(text).replaceAll("(?m)^(.*)postgresql-common-dev(.*\n)", lines)))
        .contains("[libnginx-mod-stream, nginx]", "[php-common, php8.4-fpm, php8.4-gd]");
  }
}
