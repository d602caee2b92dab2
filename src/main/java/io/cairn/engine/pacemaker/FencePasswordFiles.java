package io.cairn.engine.pacemaker;

import io.cairn.contract.step.Command;
import io.cairn.shell.Shell;

/** The passwords of the fence devices, each in a file of its own on every node. */
final class FencePasswordFiles {
  private static final String HOME = "/var/lib/cairn/pacemaker/";

  private FencePasswordFiles() {}

  static String file(FenceDevice device) {
    return HOME + "board-" + device.key();
  }

  /**
   * The script that prints the password, which must stay out of the CIB: users other than root can
   * read that.
   */
  static String script(FenceDevice device) {
    return file(device) + ".sh";
  }

  /** Prints the password, for transfer to another node. */
  static Command read(FenceDevice device) {
    return Command.exec("cat", file(device));
  }

  /** Stores the password from standard input. */
  static Command write(FenceDevice device) {
    return Command.script(take(device));
  }

  /** {@link #write} as shell. */
  static String take(FenceDevice device) {
    return """
        umask 077
        mkdir -p %1$s
        head -n 1 > %2$s.new
        sync %2$s.new
        mv %2$s.new %2$s
        printf '#!/bin/sh\\ncat %%s\\n' %2$s > %3$s
        chmod 700 %3$s
        sync %3$s %1$s"""
        .formatted(HOME, Shell.quote(file(device)), Shell.quote(script(device)));
  }
}
