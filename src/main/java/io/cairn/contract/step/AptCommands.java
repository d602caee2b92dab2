package io.cairn.contract.step;

import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;

/** The commands that install Debian packages, shared by all engines. */
public final class AptCommands {
  // At first boot Debian's own timers hold the locks for minutes. apt-get waits only for dpkg's
  // lock (DPkg::Lock::Timeout), and tries those of its lists and archives once (apt-pkg,
  // acquire.cc); dpkg never waits.
  private static final int LOCK_SECONDS = 300;
  private static final int PAUSE_SECONDS = 3;

  /**
   * Defines {@code patiently}, which the other commands need. It is defined once for all commands
   * of a step, which run in one shell and share one time limit.
   */
  public static final String PATIENTLY =
      Script.resource(AptCommands.class, "apt-retry.sh")
          .withoutFinalNewline()
          .withShell("lockSeconds", LOCK_SECONDS)
          .withShell("pauseSeconds", PAUSE_SECONDS)
          .text();

  /** Completes an interrupted installation. */
  public static final String REPAIR =
      Script.resource(AptCommands.class, "apt-repair.sh")
          .withoutFinalNewline()
          .withShell("unpack", unpackingAgain("apt-get --quiet=2").replace("\n", "\n  "))
          .withShell("fixBroken", install(List.of(), "--fix-broken", "--no-remove"))
          .text();

  /** The directory of a {@code dpkg} wrapper that apt runs instead of the real one, if any. */
  public static final String WRAPPERS = "/usr/local/lib/cairn/apt";

  private AptCommands() {}

  /**
   * Installs using the existing package lists, and updates them if they are too old for the mirror.
   *
   * @param options additional options for apt-get
   */
  public static String installing(List<String> packages, String... options) {
    return """
        progress 'installing %s'
        install() { %s; }
        install || { %s && install; }
        # dpkg syncs what it unpacks, but not what the scripts of a package write
        sync"""
        .formatted(
            String.join(" ", packages),
            install(packages, options),
            Shell.join(List.of(apt("update"))));
  }

  /**
   * Unpacks the packages again that an interruption has left half unpacked.
   *
   * @param aptGet the shell words that run apt-get with the right sources
   */
  public static String unpackingAgain(String aptGet) {
    return Script.resource(AptCommands.class, "apt-unpack.sh")
        .withoutFinalNewline()
        .withShell("aptGet", aptGet)
        .text();
  }

  /**
   * Downloads packages in the background, for a later installation. That installation waits for the
   * download's lock, and reports any error.
   */
  public static String downloading(List<String> packages) {
    return "timeout %d apt-get --quiet=2 install --yes --no-install-recommends --download-only -- %s < /dev/null > /dev/null 2>&1 3>&- &"
        .formatted(LOCK_SECONDS / 2, Shell.join(packages));
  }

  /** The first arguments of an apt-get command. */
  public static String[] apt(String verb) {
    return new String[] {
      "patiently", "env", "DEBIAN_FRONTEND=noninteractive", "apt-get", "--quiet=2", verb
    };
  }

  private static String install(List<String> packages, String... options) {
    List<String> argv = new ArrayList<>(List.of(apt("install")));
    argv.addAll(List.of("--yes", "--no-install-recommends"));
    argv.addAll(List.of(options));
    argv.add("--option=Dpkg::Options::=--force-confdef");
    argv.add("--option=Dpkg::Options::=--force-confold");
    argv.add("--");
    argv.addAll(packages);
    return Shell.join(argv);
  }
}
