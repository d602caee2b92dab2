package io.cairn.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The other end of backups, which is a lab VM as well. */
public final class BackupPlace {
  private BackupPlace() {}

  /** Lets the nodes log in at that lab VM; the password of the backups. */
  public static String letIn(Program program, String vm) {
    String said = program.cairn("backup", "key", "--lab").exits(0).text();
    Matcher keys = Pattern.compile("(?m)^restrict.*$").matcher(said);
    while (keys.find()) {
      program.on(vm, "echo '" + keys.group() + "' >> /root/.ssh/authorized_keys").exits(0);
    }
    Matcher password = Pattern.compile("(?m)^Password: (.*)$").matcher(said);
    assertThat(password.find()).isTrue();
    return password.group(1);
  }
}
