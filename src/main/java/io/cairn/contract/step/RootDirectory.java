package io.cairn.contract.step;

import io.cairn.shell.Script;
import io.cairn.shell.Shell;

/**
 * A directory directly below a mount point whose content root trusts, such as that of the
 * containers. The mount point may belong to a service's user, who could replace the directory.
 */
public record RootDirectory(String mount, String name) {
  /** The keyword before a path in the output of {@link #probe}. */
  public static final String WRITABLE = "writable";

  /** The directory's absolute path. */
  public String path() {
    return mount + "/" + name;
  }

  /** A shell condition: the path is a directory, not a link, and only root can write to it. */
  public String isRoots() {
    return isRoots(Shell.quote(path()));
  }

  private static String isRoots(String word) {
    return "[ -n \"$(find %s -maxdepth 0 -type d -uid 0 ! -perm /022 2> /dev/null)\" ]"
        .formatted(word);
  }

  /** Only root can write to the directory, or it does not exist yet. */
  public Guard guard() {
    return Guard.that(
        path() + " is a directory that only root can write to, or does not exist",
        "if [ -e %1$s ] || [ -L %1$s ]; then %2$s; fi".formatted(Shell.quote(path()), isRoots()));
  }

  /**
   * Runs the script in the directory, and fails unless only root can write to it. Relative paths
   * keep referring to the directory that was checked, even if it is renamed meanwhile.
   */
  public Command within(String script) {
    return Command.script(
        Script.of(
                """
                (
                  cd -P -- @mount@; top=$(pwd -P); cd -P ./@name@
                  [ "$(pwd -P)" = "$top"/@name@ ] && @isOwnedByRoot@ || { echo "$top"/@name@ 'is not a directory that only root can write to' >&2; exit 1; }
                  @script@
                )""")
            .with("mount", mount)
            .with("name", name)
            .withShell("isOwnedByRoot", isRoots("."))
            .withShell("script", script)
            .text());
  }

  /**
   * Shell that prints {@code writable PATH} for the directory and for the mount point, if users
   * other than root can write to them.
   */
  public String probe() {
    return "find %s %s -maxdepth 0 \\( ! -uid 0 -o -perm /022 \\) -printf '%s %%p\\n' 2> /dev/null"
        .formatted(Shell.quote(mount), Shell.quote(path()), WRITABLE);
  }
}
