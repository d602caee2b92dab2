package io.cairn.cluster.grammar;

import io.cairn.graph.net.IpAddress;
import io.cairn.graph.net.Subnet;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The addresses of instances that do not exist yet, for the checks and the lab, in file order. */
final class PlaceholderAddresses {
  /** Clouds reserve the first few addresses for the gateway and DHCP. */
  private static final int FIRST_HOST = 11;

  private final Set<IpAddress> taken;

  PlaceholderAddresses(Set<IpAddress> declared) {
    this.taken = new HashSet<>(declared);
  }

  /** The next instance's address in each network: its own one, or else a free one. */
  List<IpAddress> of(List<IpAddress> own, Subnet primary, List<Subnet> secondary) {
    return Stream.concat(Stream.of(primary), secondary.stream())
        .map(
            subnet ->
                own.stream().filter(subnet::contains).findFirst().orElseGet(() -> next(subnet)))
        .toList();
  }

  private IpAddress next(Subnet subnet) {
    int host = subnet.contains(address(subnet, FIRST_HOST)) ? FIRST_HOST : 1;
    while (!taken.add(address(subnet, host))) {
      host++;
    }
    return address(subnet, host);
  }

  private static IpAddress address(Subnet within, int host) {
    byte[] bytes = within.whole().address().value().getAddress();
    byte[] sum = new BigInteger(1, bytes).add(BigInteger.valueOf(host)).toByteArray();
    for (int i = 1; i <= Math.min(sum.length, bytes.length); i++) {
      bytes[bytes.length - i] = sum[sum.length - i];
    }
    try {
      return new IpAddress(InetAddress.getByAddress(bytes));
    } catch (UnknownHostException e) {
      throw new IllegalStateException("a valid address is no longer valid", e);
    }
  }
}
