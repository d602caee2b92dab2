package io.cairn.cluster.validate;

import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.Value;
import io.cairn.diagnostic.ProblemCode;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.net.Subnet;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;

/** The rules for a usable host address, on its own and within its network. */
final class HostAddressRules {
  private final Problems problems;

  HostAddressRules(Problems problems) {
    this.problems = problems;
  }

  /** The reason why no other host can reach the address in any network; empty for a usable one. */
  static Optional<String> never(IpAddress address) {
    InetAddress value = address.value();
    if (value.isLoopbackAddress()) {
      return Optional.of("a loopback address");
    }
    if (value.isMulticastAddress()) {
      return Optional.of("a multicast address");
    }
    return value.isAnyLocalAddress() ? Optional.of("the unspecified address") : Optional.empty();
  }

  /** Reports an address that is not a host address in that network. */
  void in(Subnet subnet, IpAddress address, String network, Value.Word word) {
    Optional<String> never = never(address).or(() -> edge(subnet, address));
    if (!subnet.contains(address)) {
      problems.add(
          problems
              .at(ProblemCode.OUTSIDE_NETWORK, word.at())
              .saw(
                  "'" + address + "'",
                  "an address in " + network(subnet) + " ('" + network + "')"));
    } else if (never.isPresent()) {
      unusable(never.get(), word);
    } else {
      Subnet.parse(word.text())
          .filter(own -> own.prefix() != subnet.prefix())
          .ifPresent(own -> otherPrefix(own, subnet, network, word));
    }
  }

  private void otherPrefix(Subnet own, Subnet subnet, String network, Value.Word word) {
    problems.add(
        problems
            .at(ProblemCode.OTHER_PREFIX, word.at())
            .saw("'" + own + "'", "the prefix length of '" + network + "', " + subnet.prefix())
            .correct(own.address() + "/" + subnet.prefix()));
  }

  /** Reports an address that no host can have. */
  void unusable(String why, Value.Word word) {
    problems.add(
        problems
            .at(ProblemCode.UNUSABLE_ADDRESS, word.at())
            .saw("'" + word.text() + "', " + why, "a host address that other hosts can reach"));
  }

  /**
   * The first address of a subnet is the network address, the last the broadcast (RFC 1122,
   * 3.2.1.3).
   */
  static Optional<String> edge(Subnet subnet, IpAddress address) {
    int hostBits = subnet.address().bits() - subnet.prefix();
    if (hostBits < 2 || !subnet.contains(address)) {
      return Optional.empty();
    }
    BigInteger number = new BigInteger(1, address.value().getAddress());
    BigInteger size = BigInteger.ONE.shiftLeft(hostBits);
    BigInteger host = number.mod(size);
    if (host.signum() == 0) {
      return Optional.of("the network address");
    }
    return address.isIpv4() && host.equals(size.subtract(BigInteger.ONE))
        ? Optional.of("the broadcast address of the network")
        : Optional.empty();
  }

  /** The network that contains the host. */
  static Subnet network(Subnet host) {
    byte[] bytes = host.address().value().getAddress();
    for (int bit = host.prefix(); bit < host.address().bits(); bit++) {
      bytes[bit / 8] &= (byte) ~(0x80 >> (bit % 8));
    }
    try {
      return new Subnet(new IpAddress(InetAddress.getByAddress(bytes)), host.prefix());
    } catch (UnknownHostException e) {
      throw new IllegalStateException("This is a bug in Cairn: address of odd length", e);
    }
  }
}
