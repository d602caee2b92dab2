package io.cairn.engine.pacemaker;

import io.cairn.engine.Command;
import io.cairn.engine.Shell;
import io.cairn.graph.NodeName;

/** The passwords of the boards, each in a file of its own on every node. */
final class Passwords {
  private static final String HOME = "/var/lib/cairn/pacemaker/";

  private Passwords() {}

  static String file(NodeName node) {
    return HOME + "board-" + node;
  }

  /** Prints it: what Pacemaker keeps is read by more than root. */
  static String script(NodeName node) {
    return file(node) + ".sh";
  }

  /** Prints it, to be carried. */
  static Command read(NodeName node) {
    return Command.exec("cat", file(node));
  }

  /** Takes it from the standard input. */
  static Command write(NodeName node) {
    return Command.script(take(node));
  }

  /** The same as shell. */
  static String take(NodeName node) {
    return """
        umask 077
        mkdir -p %1$s
        head -n 1 > %2$s.new
        sync %2$s.new
        mv %2$s.new %2$s
        printf '#!/bin/sh\\ncat %%s\\n' %2$s > %3$s
        chmod 700 %3$s
        sync %3$s %1$s"""
        .formatted(HOME, Shell.quote(file(node)), Shell.quote(script(node)));
  }
}
