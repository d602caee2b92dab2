package io.cairn.engine.filesystem;

import io.cairn.shell.Script;

/** The health of a file system that only its mount unit describes. */
final class OmittedMount {
  private static final String PATH = "\"$mount\"";

  static final String CHECK =
      Script.resource(OmittedMount.class, "omitted-mount-probe.sh")
          .withShell(
              "damage",
              FileSystemDamage.condition(
                  PATH,
                  "[ \"$format\" != btrfs ] && is_shut_down",
                  "[ \"$format\" = xfs ]",
                  "is_writable"))
          .withShell("full", FileSystemSpace.condition(PATH))
          .text();

  private OmittedMount() {}
}
