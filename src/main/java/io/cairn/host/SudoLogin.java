package io.cairn.host;

import io.cairn.diagnostic.AccessFailure;
import io.cairn.graph.name.NodeName;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * A channel factory that yields a root shell, through sudo(8) if the login user is not root.
 *
 * <p>A password is written only after sudo has prompted for it, which is recognized by a token
 * unique to this login: without a prompt, root's shell would read the password. sudo reads no
 * further than the end of that line.
 *
 * @param login a channel to the login user's shell
 */
record SudoLogin(NodeName node, ShellChannel.Dial login, SudoPasswords passwords)
    implements ShellChannel.Dial {
  /**
   * The script for the login shell. The shell reads all of it before running any of it, so no input
   * is left over for sudo.
   *
   * <p>sudo writes prompts and errors to standard error, even with -S. Standard output and error
   * are swapped for sudo and swapped back for root's shell, so sudo's messages are read here in
   * order, and the shell's errors stay on standard error. sudo passes on only the first three
   * descriptors (sudoers(5), closefrom).
   *
   * <p>sudo-rs, the default since Ubuntu 25.10, wraps the prompt in its own brackets (its
   * src/pam/converse.rs). Neither implementation ends the prompt with a line break.
   */
  private static String script(String word) {
    return """
        export LC_ALL=C
        if [ "$(id -u)" = 0 ]; then printf '\\n%1$s root\\n'; else
          printf '\\n%1$s user %%s\\n' "$(id -un)"
          # no file system of the node is kept busy by where the login began
          cd /
          exec sudo -S -p '%1$s asks %%p;' /bin/sh -c \\
            'exec 3>&1 1>&2 2>&3 3>&-; printf "\\n%1$s root\\n"; exec sh' 3>&1 1>&2 2>&3 3>&-
        fi
        """
        .formatted(word);
  }

  @Override
  public ShellChannel open() throws IOException {
    ShellChannel line = login.open();
    try {
      String word = "CAIRN-" + UUID.randomUUID();
      line.toShell().write(script(word).getBytes(StandardCharsets.UTF_8));
      line.toShell().flush();
      return rooted(line, word);
    } catch (IOException _) {
      // the channel is broken; its error output gives the reason
      return line;
    }
  }

  private ShellChannel rooted(ShellChannel line, String word) throws IOException {
    String user = "";
    String complaint = "";
    List<Password> refused = new ArrayList<>();
    while (true) {
      Optional<String> heard = hear(line.fromShell(), word + " asks ");
      if (heard.isEmpty()) {
        return user.isEmpty() ? line : new Ended(line, refusal(user, complaint));
      }
      String said = heard.get();
      int at = said.indexOf(word);
      String[] words = said.substring(Math.max(at, 0)).split("[ ;]");
      if (at < 0) {
        complaint = said.isBlank() ? complaint : said.strip();
      } else if (words[1].equals("root")) {
        return line;
      } else if (words[1].equals("user")) {
        user = words[2];
      } else {
        Optional<Password> answer =
            passwords.answer(new SudoPasswords.Question(node, words[2], refused));
        if (answer.isEmpty()) {
          line.close();
          return new Ended(
              line,
              new ScriptOutcome.Lost(
                  "sudo asks for a password there, and logged in as " + user,
                  new AccessFailure.NoPassword(user)));
        }
        answer.get().writeTo(line.toShell());
        refused.add(answer.get());
      }
    }
  }

  private static ScriptOutcome.Lost refusal(String user, String complaint) {
    return new ScriptOutcome.Lost(
        LoginErrors.NO_ROOT
            + ", and logged in as "
            + user
            + (complaint.isEmpty() ? "" : ": " + complaint),
        new AccessFailure.NoRoot(user, LoginErrors.sudo(complaint)));
  }

  /** Reads the next line, or a partial line that contains sudo's complete prompt. */
  private static Optional<String> hear(InputStream in, String question) throws IOException {
    ByteArrayOutputStream heard = new ByteArrayOutputStream();
    while (true) {
      int b = in.read();
      if (b == -1 || b == '\n') {
        return b == -1 && heard.size() == 0
            ? Optional.empty()
            : Optional.of(heard.toString(StandardCharsets.UTF_8));
      }
      heard.write(b);
      if (b == ';' && heard.toString(StandardCharsets.UTF_8).contains(question)) {
        return Optional.of(heard.toString(StandardCharsets.UTF_8));
      }
    }
  }

  /** A channel that did not lead to a root shell. */
  private record Ended(ShellChannel line, ScriptOutcome.Lost loss) implements ShellChannel {
    @Override
    public String lastWords() {
      return loss.why();
    }

    @Override
    public OutputStream toShell() {
      return OutputStream.nullOutputStream();
    }

    @Override
    public InputStream fromShell() {
      return InputStream.nullInputStream();
    }

    @Override
    public void close() {
      line.close();
    }
  }
}
