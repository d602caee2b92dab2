package io.cairn.operate;

import io.cairn.contract.step.AptCommands;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The pending upgrades of a node.
 *
 * @param keptBack the packages whose upgrade would remove another one, or that are on hold
 * @param missingModules the needed modules that the newest kernel lacks, unless that kernel runs
 * @param isCurrent whether all its apt repositories answered; otherwise the cached lists were used
 */
public record PendingUpgrades(
    int packages,
    List<String> keptBack,
    boolean reboot,
    List<String> missingModules,
    boolean isCurrent,
    boolean isOtherRelease) {
  // apt-private/private-output.cc, ShowKept: a title, and indented lines
  private static final Pattern KEPT_BACK =
      Pattern.compile("(?m)^The following packages have been kept back:\\n((?: .*\\n)+)");

  /** The version of base-files begins with the number of the release. */
  private static final Pattern OTHER_RELEASE =
      Pattern.compile("(?m)^Inst base-files \\[(\\d++)\\S* \\((?!\\1\\D)");

  private static final String MISSING = "missing module ";

  public PendingUpgrades {
    keptBack = List.copyOf(keptBack);
    missingModules = List.copyOf(missingModules);
  }

  /** Updates the package lists, and prints the input of {@link #parse}. */
  static String script(Collection<String> modules) {
    return Script.of(
            """
            @patiently@
            said=$(@update@ 2>&1) || { printf '%s\\n' "$said" >&2; exit 1; }
            LC_ALL=C apt-get --simulate --with-new-pkgs upgrade || exit
            newest=$(find /boot -name 'vmlinuz-*' | sed 's/.*vmlinuz-//' | sort -V | tail -n 1)
            [ "$newest" = "$(uname -r)" ] && [ ! -e /run/reboot-required ] || echo reboot
            [ "${newest:-$(uname -r)}" = "$(uname -r)" ] || for module in @modules@; do
              modinfo -k "$newest" "$module" > /dev/null 2>&1 || echo "missing module $module"
              [ "$module" != drbd ] || case $(modinfo -k "$newest" -F version drbd 2> /dev/null) in 9*) echo 'missing module drbd 8.4' ;; esac
            done
            case $said in *'Failed to fetch'*) echo old ;; esac""")
        .withShell("patiently", AptCommands.PATIENTLY)
        .withShell("update", Shell.join(List.of(AptCommands.apt("update"))))
        .withShell("modules", Shell.join(List.copyOf(modules)))
        .text();
  }

  static PendingUpgrades parse(String output) {
    List<String> lines = output.lines().toList();
    return new PendingUpgrades(
        (int) lines.stream().filter(line -> line.startsWith("Inst ")).count(),
        KEPT_BACK
            .matcher(output)
            .results()
            .flatMap(list -> List.of(list.group(1).strip().split("\\s+")).stream())
            .toList(),
        lines.contains("reboot"),
        lines.stream()
            .filter(line -> line.startsWith(MISSING))
            .map(line -> line.substring(MISSING.length()))
            .toList(),
        !lines.contains("old"),
        OTHER_RELEASE.matcher(output).find());
  }

  public boolean isNothing() {
    return packages == 0 && !reboot;
  }
}
