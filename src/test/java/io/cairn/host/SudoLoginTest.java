package io.cairn.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.diagnostic.AccessFailure;
import io.cairn.graph.name.NodeName;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A login as admin on this machine, with a sudo that speaks as the real ones do. What it says was
 * taken from sudo 1.9.13 and 1.9.16 and sudo-rs 0.2.5.
 */
class SudoLoginTest {
  private static final NodeName NODE = new NodeName("n1");

  private final Path folder;
  private final List<String> questions = new ArrayList<>();

  SudoLoginTest(@TempDir Path folder) throws IOException {
    this.folder = folder;
    program("id", "[ $1 = -u ] && echo 1000 || echo admin");
  }

  private void program(String name, String script) throws IOException {
    Path file = Files.writeString(folder.resolve(name), "#!/bin/sh\n" + script + "\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }

  /** A sudo that takes this password, three times asked, and writes its question so. */
  private void sudoWants(String password, String question) throws IOException {
    program(
        "sudo",
        """
        [ "$1 $2" = '-S -p' ] || exit 9
        question=$(printf '%%s' "$3" | sed 's/%%p/admin/'); shift 3
        for try in 1 2 3; do
          printf '%s' "$question" >&2
          IFS= read -r typed
          [ "$typed" != '%s' ] || exec "$@"
          echo 'Sorry, try again.' >&2
        done
        echo 'sudo: 3 incorrect password attempts' >&2
        exit 1"""
            .formatted(question, password));
  }

  private record Shell(Process process) implements ShellChannel {
    @Override
    public OutputStream toShell() {
      return process.getOutputStream();
    }

    @Override
    public InputStream fromShell() {
      return process.getInputStream();
    }

    @Override
    public String lastWords() {
      try {
        return new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
      } catch (IOException e) {
        throw new AssertionError(e);
      }
    }

    @Override
    public void close() {
      process.destroy();
    }
  }

  private ShellChannel login() throws IOException {
    ProcessBuilder shell = new ProcessBuilder("sh");
    shell.environment().merge("PATH", folder.toString(), (path, first) -> first + ":" + path);
    return new Shell(shell.start());
  }

  /** A line opened by somebody who answers with these, one after the other. */
  private ShellChannel open(String... answers) throws IOException {
    List<String> left = new ArrayList<>(List.of(answers));
    SudoPasswords person =
        question -> {
          questions.add(question.user() + " on " + question.node() + " " + question.refused());
          return left.isEmpty()
              ? Optional.empty()
              : Optional.of(new Password(left.removeFirst().getBytes(StandardCharsets.UTF_8)));
        };
    return new SudoLogin(NODE, this::login, person).open();
  }

  /** The shell has its outputs in their places, and was given nothing else to read. */
  private static void isRoots(ShellChannel line) throws IOException {
    line.toShell().write("echo out; echo err >&2\n".getBytes(StandardCharsets.UTF_8));
    line.toShell().close();
    BufferedReader out =
        new BufferedReader(new InputStreamReader(line.fromShell(), StandardCharsets.UTF_8));
    assertThat(out.lines()).containsExactly("out");
    assertThat(line.lastWords()).isEqualTo("err\n");
  }

  @Test
  void asksNobodyWhereSudoWantsNoPassword() throws IOException {
    program("sudo", "shift 3; exec \"$@\"");
    isRoots(open());
    assertThat(questions).isEmpty();
  }

  @Test
  void needsNoSudoAsRoot() throws IOException {
    program("id", "echo 0");
    program("sudo", "exit 1");
    isRoots(open());
  }

  @Test
  void tellsSudoThePasswordAndTheShellNothingOfIt() throws IOException {
    sudoWants(" $(a) b\\c ", "%s");
    isRoots(open(" $(a) b\\c "));
    assertThat(questions).containsExactly("admin on n1 []");
  }

  @Test
  void asksAgainWhereItWasWrong() throws IOException {
    sudoWants("right", "[sudo: %s] Password: ");
    isRoots(open("wrong", "right"));
    assertThat(questions).containsExactly("admin on n1 []", "admin on n1 [a password]");
  }

  @Test
  void tellsWhatSudoSaysInTheEnd() throws IOException {
    sudoWants("right", "%s");
    ShellChannel line = open("a", "b", "c");
    assertThat(line.loss().cause())
        .isEqualTo(new AccessFailure.NoRoot("admin", AccessFailure.Sudo.WRONG_PASSWORD));
    assertThat(line.lastWords())
        .isEqualTo(
            "Cairn needs root there, and logged in as admin: sudo: 3 incorrect password attempts");
    program("sudo", "echo 'admin is not in the sudoers file.' >&2; exit 1");
    assertThat(open().lastWords())
        .isEqualTo(
            "Cairn needs root there, and logged in as admin: admin is not in the sudoers file.");
  }

  @Test
  void endsTheLoginWhereNobodyAnswers() throws IOException {
    sudoWants("right", "%s");
    ShellChannel line = open();
    assertThat(line.lastWords())
        .isEqualTo("sudo asks for a password there, and logged in as admin");
    assertThat(line.loss().cause()).isEqualTo(new AccessFailure.NoPassword("admin"));
    assertThat(line.fromShell().read()).isEqualTo(-1);
  }

  @Test
  void leavesTheLastWordsToALoginThatFailed() throws IOException {
    ShellChannel.Dial refused =
        () -> new Shell(new ProcessBuilder("sh", "-c", "echo 'No route to host' >&2").start());
    assertThat(new SudoLogin(NODE, refused, SudoPasswords.NONE).open().lastWords())
        .isEqualTo("No route to host\n");
  }
}
