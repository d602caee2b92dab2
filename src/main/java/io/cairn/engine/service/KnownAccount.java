package io.cairn.engine.service;

import io.cairn.graph.Service;
import java.util.List;

/**
 * The user and group of the same name that a well-known package creates. Its maintainer script
 * takes the first id that is free on that node (Debian Policy, 9.2.2), and keeps an account that
 * exists.
 *
 * @param packages a regular expression for the packages that create the account
 * @param data the directory that the package gives to the account
 * @param preferredId the same in every cluster, so that a backup fits rebuilt nodes
 */
record KnownAccount(
    String name, String packages, String data, String home, String shell, int preferredId) {
  private static final String NO_LOGIN = "/usr/sbin/nologin";

  // Home and shell are those of the adduser calls in mariadb-server.preinst and in the postinst of
  // postgresql-common, redis-tools and valkey-tools (Debian 12 and 13), rabbitmq-server, mosquitto,
  // prometheus and slapd (Debian 12). The IDs are far from the dynamically allocated ones:
  // adduser(8) counts up from 100, systemd-sysusers down from 999.
  private static final List<KnownAccount> ALL =
      List.of(
          atHome("postgres", "postgresql(-[0-9.]+|-common|-all)?", "postgresql", "/bin/bash", 500),
          new KnownAccount(
              "mysql",
              "(mariadb|mysql|default-mysql)-server(-[0-9.]+)?",
              "/var/lib/mysql",
              "/nonexistent",
              "/bin/false",
              501),
          atHome("redis", "redis(-server|-sentinel)?", "redis", NO_LOGIN, 502),
          atHome("valkey", "valkey-(server|sentinel)", "valkey", NO_LOGIN, 503),
          atHome("rabbitmq", "rabbitmq-server", "rabbitmq", NO_LOGIN, 504),
          atHome("mosquitto", "mosquitto", "mosquitto", NO_LOGIN, 505),
          atHome("prometheus", "prometheus", "prometheus", NO_LOGIN, 506),
          atHome("openldap", "slapd", "ldap", "/bin/false", 507));

  /** The first ID to try for any other account. */
  private static final int OTHER_ID = 519;

  private static KnownAccount atHome(
      String name, String packages, String directory, String shell, int id) {
    String home = "/var/lib/" + directory;
    return new KnownAccount(name, packages, home, home, shell, id);
  }

  /** The accounts that the service's packages create. */
  static List<KnownAccount> of(Service layer) {
    return ALL.stream().filter(account -> account.isCreatedByAny(layer.packages())).toList();
  }

  /** The first ID to try for an account of that name. */
  static int firstId(String name) {
    return ALL.stream()
        .filter(account -> account.name.equals(name))
        .mapToInt(KnownAccount::preferredId)
        .findFirst()
        .orElse(OTHER_ID);
  }

  boolean isCreatedByAny(List<String> names) {
    return names.stream().anyMatch(each -> each.matches(packages));
  }
}
