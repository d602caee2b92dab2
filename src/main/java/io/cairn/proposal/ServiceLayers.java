package io.cairn.proposal;

import io.cairn.graph.name.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The layers for the services and jobs that use an inspected file system. */
record ServiceLayers(MountInspection inspection, NodeName second) {
  void add(FileDraft draft, String data) {
    List<String> layers = new ArrayList<>();
    inspection.users().forEach(user -> layers.add(service(draft, user, data)));
    inspection
        .jobs(inspection.users().stream().map(MountInspection.User::unit).toList())
        .forEach(job -> job.propose(draft, layers.toString()));
  }

  private String service(FileDraft draft, MountInspection.User user, String data) {
    String name = draft.name(user.unit().replaceFirst("\\.service$", ""));
    draft.layers.add(
        name,
        inspection.idleUnits().contains(user.unit())
            ? user.unit() + " has no file open there now, but is configured to use the data"
            : "stopped once; " + second + " gets its packages and its configuration",
        "type: service",
        "over: " + data,
        "unit: " + YamlScalars.text(user.unit()),
        YamlScalars.list(
            "packages", Stream.concat(packages(user).stream(), applications(user)).toList()),
        ready(user.unit()).map(check -> "ready: " + YamlScalars.text(check)).orElse(""));
    return name;
  }

  /**
   * Packages with the same first word belong together, as postgresql-17-postgis-3 does. So do a web
   * server's modules, which its configuration loads, and all of PHP, which shares /etc/php.
   */
  private List<String> packages(MountInspection.User user) {
    Set<String> installed = inspection.facts().system().packages().keySet();
    String family = user.unitPackage().replaceFirst("-.*", "") + "-";
    String modules = "lib" + family + "mod-";
    boolean runsPhp =
        isPhp(family) || installed.stream().anyMatch(name -> name.startsWith(modules + "php"));
    return installed.stream()
        .filter(
            name ->
                (name + "-").startsWith(family)
                    || name.startsWith(modules)
                    || (runsPhp && isPhp(name) && !isOtherFpm(name, family)))
        .sorted()
        .toList();
  }

  /**
   * The packages that own a copied directory and have no service, such as wordpress. They go with
   * the last service, so that apt finds their dependencies met by the others.
   */
  private Stream<String> applications(MountInspection.User user) {
    List<String> taken =
        inspection.users().stream().flatMap(each -> packages(each).stream()).toList();
    return inspection.values("owner").stream()
        .filter(_ -> user.equals(inspection.users().getLast()))
        .filter(name -> !name.equals("base-files") && !taken.contains(name))
        .filter(inspection.facts().system().packages()::containsKey)
        .distinct()
        .sorted();
  }

  private static boolean isPhp(String name) {
    return name.matches("php[\\d.]*(-.*)?");
  }

  private static boolean isOtherFpm(String name, String family) {
    return name.endsWith("-fpm") && !name.startsWith(family);
  }

  /**
   * A web server is only connected to: it answers with 502 until its backend has started. An
   * unknown server gets no check, since its port may change, or take one client at a time.
   */
  private Optional<String> ready(String unit) {
    return switch (unit.replaceFirst("(@.*)?\\.service$", "")) {
      case "postgresql" -> inspection.postgresqlPort().map(port -> "postgresql://:" + port);
      case "mariadb", "mysql" -> inspection.port(unit).map(port -> "mysql://:" + port);
      case "redis-server", "valkey-server" -> inspection.port(unit).map(port -> port + "/tcp");
      case "nginx", "apache2", "lighttpd", "caddy" ->
          inspection.port(unit).map(port -> "tcp://:" + port);
      default -> Optional.empty();
    };
  }
}
