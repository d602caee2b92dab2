package io.cairn.protect;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.proposal.MountInspection;
import io.cairn.provider.lab.local.LocalCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The inspection's probe, on real directory trees. Needs root. */
@Tag("slow")
class IdleUsersTest {
  private List<String> inspect(String setup, String... named) throws IOException {
    return run(setup, new MountInspection.Probes(List.of("/srv"), List.of(named)).probe().script());
  }

  private List<String> run(String setup, String probe) throws IOException {
    String script =
        Files.readString(Path.of("src/test/resources/protect/server.sh"))
            + setup
            + "\nset +e\n"
            + probe;
    LocalCommand.Result result =
        LocalCommand.of(
                "unshare",
                "--mount",
                "--net",
                "--pid",
                "--fork",
                "--mount-proc",
                "sh",
                "-euc",
                script)
            .run(_ -> {});
    assertThat(result.status()).as(result.output()).isZero();
    return result
        .output()
        .lines()
        .filter(
            line ->
                !line.matches(
                    "(source|format|inspected|data-unknown|obstacle the mount hides)\\s.*"))
        .map(line -> line.replace('\t', '|'))
        .toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "site 'root /srv/www;'",
        "ln -s ../../srv/www /var/www/html; site 'root /var/www/html/public;'",
        "ln -s /srv/www /var/www/uploads; site 'server { root \"/var/www/\"; }'"
      })
  void findsAnIdleWebServerAndPhpBehindIt(String setup) throws IOException {
    assertThat(inspect(setup + " 'fastcgi_pass unix:/run/php/php-fpm.sock;'"))
        .contains(
            "idle nginx.service",
            "service nginx.service nginx",
            "service php8.4-fpm.service php8.4-fpm");
  }

  @Test
  void ignoresCommentsSimilarPathsAndDisabledSites() throws IOException {
    String setup =
        """
        site '  # root /srv/www;' 'root /srv2;' 'alias /backup/srv;'
        put /etc/nginx/sites-available/old 'root /srv;'
        ln -s /backup/srv /var/www/old""";

    assertThat(inspect(setup)).containsExactly("mention /etc/nginx/sites-available/old");
  }

  @Test
  void takesNamedServicesThatCanBeLayers() throws IOException {
    assertThat(inspect("", "vsftpd.service", "typo.service", "cron.service"))
        .containsExactly(
            "obstacle --service typo.service: the first server has no such unit, or it is masked",
            "obstacle cron.service uses it, and cannot become a service layer",
            "service vsftpd.service vsftpd");
  }

  @Test
  void findsItsOwnAddress() throws IOException {
    assertThat(inspect("put /etc/my.cnf '#10.1.0.5' a=10.1.0.50 b=110.1.0.5 c=localhost,10.1.0.5"))
        .containsExactly("address 10.1.0.5 /etc/my.cnf:4");
  }

  @ParameterizedTest
  @ValueSource(strings = {"mawk", "awk"})
  void findsJobs(String awk) throws IOException {
    String setup =
        """
        ln -s /srv/www /var/www/html
        put /etc/cron.d/own MAILTO=me '# 1 1 * * * root ls /srv' '5  4 * * 0 root rsync -a /srv/ /mirror' \\
          '@daily root mountpoint -q /srv || exit 0; ls /srv' '@daily root mysqldump -phidden shop' \\
          '@daily root ls /srv2 /etc/php /root/pipe' '@daily root outer' FROM=/srv '@daily root ls $FROM'
        mkfifo /root/pipe
        put /usr/local/bin/outer '#!/bin/sh' 'outer; /root/inner.sh'
        put /root/inner.sh 'tar -C/srv -c .'
        put /etc/cron.d/own.dpkg-old '@daily root ls /srv'
        put /etc/cron.daily/dump '#!/bin/sh' '/usr/bin/pg_dumpall > /backup/all'
        put /etc/cron.daily/late '#!/bin/sh' 'ls /srv' 'mountpoint -q /srv || exit 0'
        put /var/spool/cron/crontabs/www-data '*/5 * * * * php /var/www/html/cron.php'
        put /etc/systemd/system/timers.target.wants/tidy.timer
        put /etc/systemd/system/tidy.service ConditionPathIsMountPoint=/srv 'ExecStart=ls /srv'
        """;

    assertThat(inspect(setup + "ln -s /usr/bin/" + awk + " /usr/local/bin/awk"))
        .containsExactly(
            "link /var/www/html /srv/www",
            "mention /etc/systemd/system/tidy.service",
            "job /etc/cron.d/own:3|path|open|5 4 * * 0|root|rsync -a /srv/ /mirror",
            "job /etc/cron.d/own:4|path|guarded|@daily|root|mountpoint -q /srv || exit 0; ls /srv",
            "job /etc/cron.d/own:5|mariadb|open|@daily|root|",
            "job /etc/cron.d/own:7|path|open|@daily|root|outer",
            "job /etc/cron.d/own:9|path|open|@daily|root|",
            "job /etc/cron.daily/dump|postgresql|open||root|",
            "job /etc/cron.daily/late|path|open||root|",
            "job /var/spool/cron/crontabs/www-data:1|path|open|*/5 * * * *|www-data|php /var/www/html/cron.php",
            "job /etc/systemd/system/tidy.service|path|guarded||root|");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "root redis-cli -a hunter2 --rdb /srv/dump",
        "root curl -u me:hunter2 -T /srv/dump host",
        "root zip -Phunter2 /backup/all /srv",
        "root PW=hunter2 upload /srv",
        "root upload /srv hunter2",
        "PGPASSWORD=hunter2 pg_dumpall"
      })
  void printsNoPassword(String job) throws IOException {
    assertThat(inspect("put /etc/crontab '@daily " + job + "'"))
        .singleElement()
        .asString()
        .startsWith("job /etc/crontab:1|")
        .doesNotContain("hunter2");
  }

  @Test
  void keepsTheTargetOfALinkOnOneLine() throws IOException {
    assertThat(inspect("ln -s '/srv/a\\nb\nc' /var/www/odd"))
        .containsExactly("link /var/www/odd /srv/a\\nb?c");
  }

  @Test
  void stillFindsAJobOnTheStandbyThroughARecordedLink() throws IOException {
    String setup =
        MountInspection.linkSearch()
            + """
        ln -s /srv/www /var/www/html
        mounts=/srv
        links_to_mounts > /var/links
        umount /srv
        put /etc/crontab '@daily root ls /var/www/html' '@daily root true'""";

    assertThat(run(setup, MountInspection.probe("/srv", "true", "/var/links").script()))
        .singleElement()
        .asString()
        .startsWith("job /etc/crontab:1|path|open|")
        .doesNotContain("ls");
  }
}
