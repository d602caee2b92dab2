package io.cairn.contract.fact;

import java.util.List;

/** The interfaces and the default routes of a node, from one call of ip(8). */
public final class IpQuery {
  // Each command prints one line. A batch has no -6, and lists IPv6 routes only for all tables
  // (iproute2, ip/iproute.c, iproute_list_flush_or_save).
  public static final SharedQuery SHARED =
      new SharedQuery(
          "ip",
          """
          shared_ip=$(ip -json -details -batch - << END
          address show
          route show default
          route show table all ::/0
          END
          ) || return
          set -f; IFS='
          '
          set -- $shared_ip
          set +f; unset IFS
          [ $# = 3 ] && shared_ip_1=$1 shared_ip_2=$2 shared_ip_3=$3""",
          List.of());

  /** The interfaces as JSON, as a shell word. */
  public static final String LINKS = "\"${shared_ip_1-}\"";

  private IpQuery() {}

  public static Probe links(String name) {
    return probe(name, LINKS, "address show");
  }

  public static Probe ipv4Routes(String name) {
    return probe(name, "\"${shared_ip_2-}\"", "route show default");
  }

  /** The default routes of all tables. */
  public static Probe ipv6Routes(String name) {
    return probe(name, "\"${shared_ip_3-}\"", "route show table all ::/0");
  }

  private static Probe probe(String name, String answer, String command) {
    return new Probe(
            name,
            "if %s; then printf '%%s\\n' %s; else ip -json -details %s; fi"
                .formatted(SHARED.answered(), answer, command))
        .sharing(List.of(SHARED));
  }
}
