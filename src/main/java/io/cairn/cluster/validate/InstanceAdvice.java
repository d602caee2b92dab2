package io.cairn.cluster.validate;

import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.InstanceDefaults;
import io.cairn.cluster.grammar.InstanceNetworks;
import io.cairn.cluster.yaml.Problems;
import io.cairn.diagnostic.ProblemCode;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The warnings about keys that the provider cannot carry out. They are no errors, because an
 * administrator may have supplied the missing part by hand.
 */
record InstanceAdvice(Draft draft, Problems problems) {
  private static final Pattern KERNEL_NAME = Pattern.compile("eth(\\d{1,3})");

  private InstanceNetworks networks() {
    return new InstanceNetworks(draft.file());
  }

  void run() {
    networks().others().forEach(this::notCreated);
    networks().secondary().forEach(this::kernelNames);
  }

  private void notCreated(String name) {
    networks()
        .obstacle(name)
        .ifPresent(
            why ->
                problems.add(
                    problems
                        .at(ProblemCode.NOT_IN_CLOUD, draft.network(name).at())
                        .saw("'" + name + "' " + why, "")
                        .because("The instances get no port in that network.")
                        .correct(
                            "give it an untagged NIC of its own and only instances, or list only existing servers in its 'nodes'")));
  }

  /** The kernel counts the NICs from eth0, and udev then races with it (systemd.link(5), Name=). */
  private void kernelNames(String name) {
    for (String node : networks().instances()) {
      int nics =
          InstanceDefaults.portAddresses(Objects.requireNonNull(draft.nodes().get(node))).size();
      networks()
          .network(name)
          .nic(node)
          .filter(nic -> mayBeTaken(nic.text(), nics))
          .ifPresent(
              nic ->
                  problems.add(
                      problems
                          .at(ProblemCode.KERNEL_NIC_NAME, nic.at())
                          .saw("'%s' on an instance with %d NICs".formatted(nic.text(), nics), "")
                          .because(
                              "At boot another NIC can still have that name, and the network then stays down.")
                          .correct("a name that the kernel does not assign, such as storage0")));
    }
  }

  private static boolean mayBeTaken(String name, int nics) {
    Matcher kernel = KERNEL_NAME.matcher(name);
    return kernel.matches() && Integer.parseInt(kernel.group(1)) < nics;
  }
}
