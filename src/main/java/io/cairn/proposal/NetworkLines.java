package io.cairn.proposal;

import io.cairn.graph.net.Subnet;
import java.util.ArrayList;
import java.util.List;

/** The networks of a cluster file as they are written; none overlaps another. */
final class NetworkLines {
  record Named(String name, Subnet subnet) {}

  private final List<Named> networks = new ArrayList<>();
  private final StringBuilder text = new StringBuilder();

  /**
   * The network that overlaps that subnet, which is added if there is none.
   *
   * @param wish the preferred name of a new network; numbered if it is taken
   * @param device the value of {@code interface}, in YAML
   * @param comment may be empty
   */
  Named add(String wish, Subnet subnet, String device, String comment) {
    Subnet whole = subnet.whole();
    for (Named known : networks) {
      if (known.subnet().contains(subnet.address()) || whole.contains(known.subnet().address())) {
        return known;
      }
    }
    long same = networks.stream().filter(known -> known.name().startsWith(wish)).count();
    Named added = new Named(same == 0 ? wish : wish + (same + 1), whole);
    networks.add(added);
    text.append(
        "  %s: { subnet: %s, interface: %s }%s\n"
            .formatted(
                added.name(),
                YamlScalars.text(whole.toString()),
                device,
                comment.isEmpty() ? "" : " # " + comment));
    return added;
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
