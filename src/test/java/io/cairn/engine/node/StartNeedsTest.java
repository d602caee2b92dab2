package io.cairn.engine.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.ScratchRoot;
import io.cairn.contract.Stack;
import io.cairn.contract.fact.AdminState;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.NodeName;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The real probe in a scratch system, with faked output of systemctl. */
@Tag("slow")
final class StartNeedsTest {
  private static final String NODE =
      """
      mkdir -p /run/systemd/system /etc/systemd/system/db.service.d /usr/local/bin /units
      touch /etc/systemd/system/db.service.d/cairn.conf
      echo 'for name; do case $name in *.service) cat /units/$name; echo ;; esac; done' > /usr/local/bin/systemctl
      chmod +x /usr/local/bin/systemctl
      PATH=/usr/local/bin:$PATH
      shows() { name=$1.service; shift; printf '%s\\n' Id=$name LoadState=loaded "$@" >> /units/$name; }
      runs() { shows db "Exec$1={ path=$2 ; argv[]=$2 ${3-} ; ignore_errors=${4-no} ; start_time=[n/a] }"; }
      postgresql() {
        echo postgres:x:500:500::/:/bin/sh >> /etc/passwd
        version=$(ls /usr/lib/postgresql | tail -n 1)
        conf=/etc/postgresql/$version/main/postgresql.conf
        mkdir -p "${conf%/*}"
        printf '%s\\n' "data_directory = '/srv/data/main'" "$@" > "$conf"
        shows db Id=postgresql@$version-main.service
      }
      unit() { active=${primary-inactive}; }
      """;

  private final Path directory;

  StartNeedsTest(@TempDir Path directory) {
    this.directory = directory;
  }

  private String probe(String setUp) {
    Cluster cluster =
        Stack.of(
                """
            r0:   { type: drbd, over: /dev/vdb, nodes: [n1, n2], prefer: n1 }
            data: { type: ext4, over: r0, mount: /srv/data }
            db:   { type: service, over: data, unit: db }
            """)
            .context()
            .cluster();
    return new ScratchRoot(directory)
        .run(NODE + setUp + StartNeeds.probe(StartNeeds.on(new NodeName("n2"), cluster)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          shows db LoadState=masked | fault db.service is masked
          shows db LoadState=bad-setting | fault db.service has an invalid unit file
          shows db Requires=b.service; shows b LoadState=not-found | fault b.service is not installed
          shows db Requires=b.service; shows b User=u | doubt b.service needs the user u,
          shows db Wants=db@a.service; shows db@a LoadState=masked | fault db@a.service is masked
          shows db "Wants=db@a.service db@b.service"; shows db@a LoadState=masked; shows db@b | doubt db@a.service is masked
          shows db Requires=b.service; shows b; runs Start /opt/db | doubt db.service needs the program /opt/db,
          shows db; shows b LoadState=masked; cd /etc/systemd/system; touch b.service; echo Wants=b.service > cairn-r0.target | fault b.service is masked
          shows db Group=g | fault db.service needs the group g,
          shows db "EnvironmentFiles=/etc/a b (ignore_errors=no)" | fault db.service needs the file /etc/a b,
          shows db WorkingDirectory=/srv/data2 | fault db.service needs the directory /srv/data2,
          runs Start /etc/passwd | fault db.service needs the program /etc/passwd,
          runs Start /bin/sh /opt/run | fault db.service needs the file /opt/run,
          runs StartPre /bin/true; runs Start /opt/db | doubt db.service needs the program /opt/db,
          shows db; mkdir /var/lib/cairn; mount -t tmpfs -o ro none /var/lib/cairn | fault /var/lib/cairn is read-only
          """)
  void reports(String setUp, String expected) {
    assertThat(probe(setUp)).startsWith("start r0 " + expected).hasLineCount(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          shows db User=root Group=4711; runs Start /bin/true
          shows db User=u DynamicUser=yes
          shows db Wants=b.service; shows b LoadState=masked
          shows db "EnvironmentFiles=/etc/a (ignore_errors=yes)" "EnvironmentFiles=/run/a (ignore_errors=no)"
          shows db WorkingDirectory=/var/lib/db StateDirectory=db
          shows db RootDirectory=/jail; runs Start /db
          runs StartPre /opt/db "" yes
          runs Start /srv/data/db
          echo Where=/opt > /etc/systemd/system/opt.mount; runs Start /opt/db
          ln -s /srv/data/app /opt; runs Start /opt/db
          echo "nas:/ /opt nfs noauto" > /etc/fstab; runs Start /opt/db
          touch "/a b"; runs Start /bin/sh "/a b"
          postgresql
          postgresql "include '/srv/data/more.conf'"
          shows db LoadState=masked; primary=active
          shows db LoadState=not-found; rm -r /etc/systemd/system/db.service.d
          """)
  void raisesNoFalseAlarm(String setUp) {
    assertThat(probe(setUp)).isEmpty();
  }

  /** With the real server. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          postgresql "lc_messages = 'xx_XX.UTF-8'" | fault | invalid value for parameter "lc_messages"
          postgresql max_conections=5 | fault | unrecognized configuration parameter "max_conections"
          postgresql; chmod 600 $conf | fault | Permission denied
          postgresql "shared_preload_libraries = 'plpgsql, gone'" | doubt | preloads gone,
          postgresql "hba_file = '/etc/shadow'"; chmod 600 /etc/shadow | doubt | /etc/shadow, which is missing or unreadable
          """)
  void reportsAConfigurationThatPostgresqlCannotUse(String setUp, String level, String text) {
    assertThat(probe(setUp)).startsWith("start r0 " + level).contains(text).hasLineCount(1);
  }

  @Test
  void aStoppedLayerNeedsNothing() {
    assertThat(
            probe("shows db LoadState=masked; install -D /etc/group " + AdminState.MARKERS + "db"))
        .isEmpty();
  }

  @Test
  void aHungSystemdIsOnlyADoubt() {
    assertThat(probe("echo 'sleep 600' > /usr/local/bin/systemctl"))
        .isEqualTo("start r0 doubt the check of the units did not finish\n");
  }
}
