package io.cairn.contract;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * Runs shell as root in an empty system in memory, which has this computer's programs read-only.
 * Nothing is kept from one run to the next. It needs root and mount namespaces.
 */
public record ScratchRoot(Path directory) {
  private static final String ENTER =
      """
      mount -t tmpfs -o mode=0755 scratch "$1"
      mount --make-shared "$1"
      cd "$1"
      mkdir -p usr etc dev proc run tmp var/lib var/log
      mount --bind -o ro /usr usr
      mount -t tmpfs scratch usr/local
      mount -t proc proc proc
      for link in bin sbin lib lib64; do ln -s usr/$link $link; done
      for device in null urandom; do : > dev/$device; mount --bind /dev/$device dev/$device; done
      cp -a /etc/alternatives etc/
      echo root:x:0:0::/root:/bin/sh > etc/passwd
      echo root:x:0: > etc/group
      touch etc/shadow etc/login.defs
      exec env -i PATH=/usr/sbin:/usr/bin LC_ALL=C /usr/sbin/chroot . sh -eu -c "$2"
      """;

  /** What the shell prints, followed by its exit status unless that is 0. */
  public String run(String script) {
    try {
      Process shell =
          new ProcessBuilder(
                  "unshare", "--mount", "sh", "-eu", "-c", ENTER, "sh", directory + "", script)
              .redirectErrorStream(true)
              .start();
      shell.getOutputStream().close();
      String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      int status = shell.onExit().join().exitValue();
      return output + (status == 0 ? "" : "exit " + status);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
