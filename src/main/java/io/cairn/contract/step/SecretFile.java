package io.cairn.contract.step;

import io.cairn.shell.Script;

/**
 * A secret that is generated on one node and copied to the others; it is never shown.
 *
 * @param path the secret's file, which only root can read
 * @param bytes the number of random bytes, each stored as two hexadecimal digits
 */
public record SecretFile(String path, int bytes) {
  /** A secret of 20 random bytes. */
  public SecretFile(String path) {
    this(path, 20);
  }

  private String directory() {
    return path.substring(0, path.lastIndexOf('/'));
  }

  /** Generates the secret. */
  public Command make() {
    return Command.script(
        Script.of(
                """
                umask 077
                mkdir -p @directory@
                head -c @bytes@ /dev/urandom | od -An -v -tx1 | tr -d ' \\n' > @path@.new
                echo >> @path@.new
                [ "$(wc -c < @path@.new)" -eq @length@ ]
                sync @path@.new
                mv @path@.new @path@""")
            .withShell("directory", directory())
            .withShell("path", path)
            .withShell("bytes", bytes)
            .withShell("length", length())
            .text());
  }

  /** The file's length, including the newline. */
  private int length() {
    return 2 * bytes + 1;
  }

  /** Prints the secret, for transfer to another node. */
  public Command read() {
    return Command.exec("cat", path);
  }

  /** Stores the secret from standard input. */
  public Command write() {
    return Command.script(
        """
        umask 077
        mkdir -p %1$s
        cat > %2$s.new
        [ "$(wc -c < %2$s.new)" -eq %3$d ]
        sync %2$s.new
        mv %2$s.new %2$s"""
            .formatted(directory(), path, length()));
  }
}
