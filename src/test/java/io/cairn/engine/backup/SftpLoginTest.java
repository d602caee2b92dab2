package io.cairn.engine.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.FakePrograms;
import io.cairn.contract.Stack;
import io.cairn.contract.step.Command;
import io.cairn.engine.filesystem.FileSystemEngine;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where the node script logs in, as the real ssh reads its arguments; -G does not connect. */
final class SftpLoginTest {
  @ParameterizedTest
  @CsvSource({
    "sftp:me@backup.example:/srv/r,        me backup.example 22 /srv/r",
    "sftp://me@backup.example:2222//srv/r, me backup.example 2222 /srv/r",
    "sftp://me@[fd00::9]:2222/r,           me fd00::9 2222 r"
  })
  void hasTheUserHostPortAndPathOfTheRepository(String to, String login, @TempDir Path root) {
    Stack stack =
        Stack.file(
                """
                cluster: c
                nodes: { n1: { ssh: root@10.1.0.5 } }
                layers: { data: { type: btrfs, over: /dev/vdb, mount: /srv/data } }
                backup: { to: "%s" }
                """
                    .formatted(to))
            .with(new FileSystemEngine());
    stack.node("n1");
    String assignments =
        new BackupEngine()
            .plan(stack.context()).stream()
                .flatMap(step -> step.commands().stream())
                .filter(Command.Put.class::isInstance)
                .map(command -> ((Command.Put) command).file())
                // the settings before the script that reads them
                .sorted(Comparator.comparing(file -> !file.path().endsWith("settings")))
                .flatMap(file -> file.text().lines())
                .filter(line -> line.matches("(to|ssh_options|login|account|folder)=.*"))
                .collect(Collectors.joining("\n", "home=" + root + "\n", "\n"));
    String ask =
        """
        echo $(ssh -G -T -F none $login $account 2> /dev/null | sed -n -E 's/^(user|hostname|port) //p') $folder
        """;
    assertThat(new FakePrograms(root).run(assignments + ask)).isEqualTo(login + "\n");
  }
}
