package io.cairn.contract.step;

import io.cairn.shell.Script;

/** Shell that the DRBD engine shares with live migration, which changes roles on its own. */
public final class DrbdShell {
  /** The function {@code masked COMMAND...}, which hides the shared secret in the output. */
  public static final String MASKED =
      Script.resource(DrbdShell.class, "masked.sh").withoutFinalNewline().text();

  private DrbdShell() {}

  /**
   * Shell that replaces the marker of the active node atomically.
   *
   * @param moreLines further lines of the marker, each with its newline; the shell expands them
   */
  public static String writeMarker(String path, String moreLines) {
    return Script.of(
            """
            mkdir -p @directory@
            cat > @marker@.new <<END
            since $(date -u +%Y-%m-%dT%H:%M:%SZ)
            @moreLines@END
            sync @marker@.new
            mv -f @marker@.new @marker@
            sync @directory@""")
        .withShell("marker", path)
        .withShell("directory", path.substring(0, path.lastIndexOf('/')))
        .withShell("moreLines", moreLines)
        .text();
  }
}
