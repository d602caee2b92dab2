package io.cairn.engine.service;

import io.cairn.contract.Context;
import io.cairn.contract.step.AptCommands;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.LayerCondition;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Cluster;
import io.cairn.graph.Service;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gives all nodes of a PostgreSQL service the same UTF-8 locales. Without a database's locale the
 * server starts and passes {@code ready}, but refuses each connection to that database (PostgreSQL,
 * src/backend/utils/init/postinit.c, CheckMyDatabase).
 */
record PostgresqlLocales(Service layer, Context context) {
  private static final Pattern ANSWERED = Pattern.compile("(?m)^locale (C)$");
  private static final Pattern LOCALE =
      Pattern.compile("(?m)^locale ([a-z]{2,3}_[A-Z]{2})\\.utf8$");
  private static final Pattern DEFAULT =
      Pattern.compile("(?m)^locale-default (\\w+=([\"']?)[\\w.@-]+\\2)$");
  private static final Pattern ZONE = Pattern.compile("(?m)^time-zone (\\w[\\w/+-]*)$");

  /** A node with more has them all, as from locales-all, and only its defaults count. */
  private static final int MOST_CHOSEN = 20;

  static String probe(Service layer, Cluster cluster) {
    return PostgresqlClusters.appliesTo(layer, cluster)
        ? Script.resource(PostgresqlLocales.class, "locale-probe.sh").text()
        : "";
  }

  Condition generated(NodeName node) {
    return LayerCondition.LOCALES_GENERATED.of(layer.name(), node);
  }

  Optional<Step> generate(NodeName node) {
    List<String> missing = missing(node);
    if (missing.isEmpty()) {
      return Optional.empty();
    }
    // An upgrade of the package keeps only the locales in /etc/locale.gen (locale-gen(8)). Some,
    // such as en_IN, are UTF-8 without a suffix, and only that spelling generates both names.
    String script =
        """
        if ! command -v locale-gen > /dev/null; then
        %s
        %s
        fi
        for name in %s; do
          ! grep -q -x -F "${name%%.*} UTF-8" /usr/share/i18n/SUPPORTED || name=${name%%.*}
          grep -q -x -F "$name UTF-8" /etc/locale.gen || printf '\\n%%s UTF-8\\n' "$name" >> /etc/locale.gen
        done
        locale-gen --keep-existing
        sync --file-system /etc/locale.gen /usr/lib/locale"""
            .formatted(
                AptCommands.PATIENTLY,
                AptCommands.installing(List.of("locales"), "--no-remove"),
                Shell.join(missing));
    return Optional.of(
        Step.layer(layer.name(), "locales", node)
            .says(
                "Generate " + String.join(", ", missing),
                "a database may use the locales of another node")
            .runs(Command.script(script))
            .needs(NodeCondition.PACKAGES.on(node))
            .provides(generated(node))
            .build());
  }

  Optional<Finding> finding(NodeName node) {
    List<String> missing = missing(node);
    return missing.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Finding.warning(Code.SERVICE_LOCALE_MISSING)
                .at(Location.on(node, layer.name()))
                .saw(node + " lacks " + String.join(", ", missing), "the same locales on all nodes")
                .because(
                    "On this node, PostgreSQL refuses connections to a database with such a locale.",
                    "cairn apply"));
  }

  /**
   * Shell for the mount namespace in which a standby installs the package. initdb then writes the
   * active node's date style, language and time zone into postgresql.conf.
   */
  String asOnActiveNode(NodeName standby) {
    return context.activeOn(layer).stream()
        .filter(this::hasAnswered)
        .findFirst()
        .map(active -> defaultsOf(active, standby) + zoneOf(active, standby))
        .orElse("");
  }

  private String defaultsOf(NodeName active, NodeName standby) {
    List<String> defaults = values(active, DEFAULT);
    // pg_createcluster refuses a default that is not generated
    String generated = chosen(active).map("|%s"::formatted).collect(Collectors.joining());
    String available = "\\w+=\\W?(C|POSIX|(C" + generated + ")\\.(?i:UTF-?8))\\W?";
    boolean areAvailable = defaults.stream().allMatch(each -> each.matches(available));
    return !areAvailable || defaults.equals(values(standby, DEFAULT))
        ? ""
        : """
        if [ -e /etc/locale.gen ] && [ -e /etc/default/locale ]; then
          printf '%%s\\n' %s > /run/cairn-locale
          chmod 644 /run/cairn-locale
          mount --bind /run/cairn-locale /etc/default/locale
        fi
        """
            .formatted(Shell.join(defaults));
  }

  private String zoneOf(NodeName active, NodeName standby) {
    return values(active, ZONE).stream()
        .filter(zone -> !values(standby, ZONE).contains(zone))
        .map("export TZ=%s\n"::formatted)
        .findFirst()
        .orElse("");
  }

  private List<String> missing(NodeName node) {
    List<String> own = values(node, LOCALE);
    return context.cluster().nodesOf(layer).stream()
        .flatMap(this::chosen)
        .filter(name -> !own.contains(name) && hasAnswered(node))
        .distinct()
        .map(name -> name + ".UTF-8")
        .toList();
  }

  private Stream<String> chosen(NodeName node) {
    List<String> all = values(node, LOCALE);
    String defaults = String.join(" ", values(node, DEFAULT));
    return all.stream().filter(name -> all.size() <= MOST_CHOSEN || defaults.contains(name));
  }

  private boolean hasAnswered(NodeName node) {
    return !values(node, ANSWERED).isEmpty();
  }

  private List<String> values(NodeName node, Pattern line) {
    return context.facts(node).flatMap(facts -> facts.reply(ServiceProbes.service(layer))).stream()
        .flatMap(reply -> line.matcher(reply.out()).results())
        .map(found -> found.group(1))
        .toList();
  }
}
