package io.cairn.contract.step;

import java.util.List;
import java.util.stream.Collectors;

/**
 * The creation of an object that the survey could not inspect, because the resource below was not
 * active on the node. The step checks at run time, and creates the object only if it is missing.
 *
 * @param there holds if the object exists and belongs to Cairn
 */
public record CreateIfMissing(String name, Guard there) {
  /** The suffix for the intent of a step. */
  public static final String WORDS = " if it is missing";

  /** The guards combined into one, which also holds if the object already exists. */
  public Guard easedGuard(List<Guard> guards) {
    return Guard.that(
        guards.stream().map(Guard::what).collect(Collectors.joining("; "))
            + "; or "
            + name
            + " exists",
        condition() + " || {\n" + inSubshells(guards) + "\n}");
  }

  /**
   * The commands, run only if the object is missing and the guards hold. The guards are repeated
   * here: {@link #there} may have held for {@link #easedGuard}, which then skipped them, and fail
   * now for another reason, such as a warning of LVM.
   */
  public Command easedCommand(List<Guard> guards, List<Command> commands) {
    return Command.script(
        "if "
            + condition()
            + "; then progress '"
            + name
            + " already exists'\nelse\n"
            + inSubshells(guards)
            + "\n"
            + commands.stream().map(Command::toShell).collect(Collectors.joining("\n"))
            + "\nfi");
  }

  // one subshell each, as in a step: a guard may succeed by an early exit
  private static String inSubshells(List<Guard> guards) {
    return guards.stream()
        .map(guard -> "(\n" + guard.test().toShell() + "\n)")
        .collect(Collectors.joining("\n"));
  }

  private String condition() {
    return "(\n" + there.test().toShell() + "\n) > /dev/null 2>&1";
  }
}
