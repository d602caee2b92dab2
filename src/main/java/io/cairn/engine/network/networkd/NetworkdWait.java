package io.cairn.engine.network.networkd;

import io.cairn.contract.step.ManagedFile;
import io.cairn.engine.network.change.DesiredNetwork;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The units that delay services after systemd-networkd until addresses and bridges exist, as
 * ifupdown does: DRBD listens on an address, and a container needs its bridge.
 *
 * <p>systemd-networkd-wait-online would wait for carriers too, for two minutes at every boot where
 * a cable is out or a bridge has no members: Cairn's interfaces are therefore optional for it
 * (systemd.network(5), RequiredForOnline=). Where no other interface is left to wait for it would
 * wait just as long, and fail: there it does not start. Nor does this ask networkd whether an
 * interface is configured: with an IPv6 address it never is while there is no carrier (all seen
 * with systemd 252 and 257).
 */
public final class NetworkdWait {
  private static final String ADDRESSES =
      "/etc/systemd/system/systemd-networkd.service.d/cairn.conf";
  private static final String CARRIERS =
      "/etc/systemd/system/systemd-networkd-wait-online.service.d/cairn.conf";

  /** The paths of the files that delay the services. */
  public static final List<String> PATHS = List.of(ADDRESSES, CARRIERS);

  private static final Pattern WANTED = Pattern.compile("for wanted in (.*); do");

  // for DHCP addresses; static ones are configured within a second
  private static final int SECONDS = 30;

  private NetworkdWait() {}

  /** The files' contents by path, for that network and those that they already cover. */
  public static Map<String, String> files(Map<String, String> before, DesiredNetwork network) {
    return Map.of(
        ADDRESSES,
        addresses(before.getOrDefault(ADDRESSES, ""), network),
        CARRIERS,
        ManagedFile.HEADER
            + """
            # Without an interface that it has to wait for it would wait for two minutes, and fail.
            [Service]
            ExecCondition=/bin/sh -c 'grep -q -s -x REQUIRED_FOR_ONLINE=yes /run/systemd/netif/links/*'
            """);
  }

  private static String addresses(String text, DesiredNetwork network) {
    String carrier = network.carrier().text();
    TreeSet<String> all = new TreeSet<>();
    Matcher matcher = WANTED.matcher(text);
    if (matcher.find()) {
      all.addAll(List.of(matcher.group(1).split(" ")));
    }
    all.removeIf(one -> one.equals(carrier) || one.startsWith(carrier + "/"));
    // the address may have moved from a NIC to a bond
    network.address().ifPresent(own -> all.removeIf(one -> one.endsWith("/" + own.address())));
    all.add(carrier + network.address().map(own -> "/" + own.address()).orElse(""));
    // $ and % are special in a unit file (systemd.service(5), systemd.unit(5))
    return ManagedFile.HEADER
        + """
        # What starts after the network finds these interfaces and their addresses there; after %1$d seconds it starts anyway.
        # A missing carrier holds nothing up.
        [Service]
        ExecStartPost=-/bin/timeout %1$d /bin/sh -c '\\
          for wanted in %2$s; do \\
            until [ -e "/sys/class/net/$${wanted%%%%%%%%/*}" ]; do sleep 0.2; done; \\
            case $$wanted in */*) \\
              until ip -oneline address show dev "$${wanted%%%%%%%%/*}" to "$${wanted#*/}" | grep -q .; do sleep 0.2; done ;; \\
            esac; \\
          done'
        """
            .formatted(SECONDS, String.join(" ", all));
  }
}
