package io.cairn.cluster.validate;

import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.FailoverGrammar;
import io.cairn.cluster.grammar.InstanceDefaults;
import io.cairn.cluster.grammar.InstanceNetworks;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.Value;
import io.cairn.diagnostic.ProblemCode;
import io.cairn.graph.net.Subnet;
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
    networks().secondary().forEach(this::gateway);
    networks().cloud().ifPresent(this::provider);
    networks().instances().forEach(name -> instance(name, node(name)));
  }

  private Value.Fields node(String name) {
    return Objects.requireNonNull(draft.nodes().get(name));
  }

  private void provider(Value.Fields cloud) {
    if (networks().instances().isEmpty()) {
      noEffect(
          draft.file(),
          "provider",
          "Only a node with 'disks' or 'flavor' becomes an instance, and there is none.",
          "replace a node's 'ssh' with 'flavor', or leave 'provider' out");
      return;
    }
    if (!cloud.omits("fence") && !isFencedByProvider()) {
      noEffect(
          cloud,
          "fence",
          "The cloud fences only with 'failover: automatic', and only instances without a fence device of their own.",
          "leave 'fence' out");
    }
    Subnet primary = networks().primary().orElseThrow().whole();
    draft.networks().keySet().stream()
        .flatMap(name -> draft.subnet(name).stream())
        .filter(subnet -> subnet.overlaps(primary) && !subnet.equals(primary))
        .forEach(
            subnet ->
                noEffect(
                    cloud,
                    "subnet",
                    "It overlaps the network "
                        + subnet
                        + ", and an instance's NIC can have only one of them.",
                    "subnet: " + subnet));
  }

  private boolean isFencedByProvider() {
    return draft.file().word("failover").filter(mode -> mode.text().equals("automatic")).isPresent()
        && networks().instances().stream()
            .anyMatch(name -> FailoverGrammar.fencing(node(name)).devices().isEmpty());
  }

  private void instance(String name, Value.Fields node) {
    if (!node.omits("host")) {
      noEffect(
          node,
          "host",
          "The cloud chooses the host of an instance. 'cairn plan' warns if replicas share one.",
          "leave 'host' out");
    }
    Subnet primary = networks().primary().orElseThrow();
    // with declared networks, an address outside of them is an error
    if (draft.networks().isEmpty()
        && !InstanceDefaults.declaredAddress(node).stream().allMatch(primary::contains)) {
      noEffect(
          node,
          "address",
          "The instance has a port only in " + primary + ".",
          "declare the address's network in 'networks', or leave 'address' out");
    }
    if (InstanceDefaults.declaresSsh(node)) {
      problems.add(
          problems
              .at(ProblemCode.SSH_OF_INSTANCE, node.spot("ssh"))
              .saw("'" + name + "' has 'ssh', and also 'disks' or 'flavor'", "")
              .because("Cairn creates an instance, and expects to reach it at that SSH target.")
              .correct("leave 'ssh' out; for an existing server, leave 'disks' and 'flavor' out"));
    }
  }

  private void gateway(String network) {
    if (!draft.network(network).omits("gateway")) {
      noEffect(
          draft.network(network),
          "gateway",
          "Only the primary network has a router, and the instances' default route.",
          "leave 'gateway' out, unless you run a router at that address");
    }
  }

  private void noEffect(Value.Fields fields, String key, String why, String correction) {
    problems.add(
        problems
            .at(ProblemCode.NO_EFFECT_IN_CLOUD, fields.spot(key))
            .saw("'" + key + "'", "")
            .because(why)
            .correct(correction));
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
      int nics = InstanceDefaults.portAddresses(node(node)).size();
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
