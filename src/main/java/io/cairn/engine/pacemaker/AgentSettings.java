package io.cairn.engine.pacemaker;

import io.cairn.contract.Engines;
import io.cairn.contract.KeptEntries;
import io.cairn.contract.OmittedLayers;
import io.cairn.contract.fact.InstalledUnit;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.readiness.HealthCheck;
import io.cairn.contract.readiness.Monitored;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.systemd.Units;
import io.cairn.contract.timeout.StackLimits;
import io.cairn.contract.timeout.TimeLimits;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.ExistingLayer;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Guest;
import io.cairn.graph.GuestNic;
import io.cairn.graph.Luks;
import io.cairn.graph.LvmLayer;
import io.cairn.graph.Partition;
import io.cairn.graph.Raid;
import io.cairn.graph.Service;
import io.cairn.graph.Timed;
import io.cairn.graph.TopLayer;
import io.cairn.graph.Vip;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.node.Network;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The values from the cluster file that the resource agents of one node need, as shell that they
 * source.
 */
record AgentSettings(Members members, NodeName node, Engines engines, NodeFacts facts) {
  /** With the entries of omitted layers, each an arm of a case statement. */
  ManagedFile file() {
    OmittedLayers omitted = omitted();
    return installed()
        .in(
            Scripts.script(Scripts.SETTINGS, text()),
            line -> line.text().endsWith(" ;;\n") && isOmitted(line.words().getFirst(), omitted));
  }

  /** The exports of an omitted resource stay too, though they are not among the omitted units. */
  private boolean isOmitted(String label, OmittedLayers omitted) {
    Cluster cluster = members.cluster();
    return omitted.hasUnit(label)
        || (omitted.hasAny(InstalledUnit.Kind.RESOURCE)
            && cluster.bottomUp().stream()
                .noneMatch(
                    layer ->
                        layer.name().text().equals(label)
                            || Units.active(layer, cluster).equals(Optional.of(label))));
  }

  private OmittedLayers omitted() {
    return OmittedLayers.on(node, members.cluster(), facts);
  }

  private KeptEntries installed() {
    return KeptEntries.of(Scripts.SETTINGS, facts);
  }

  private String text() {
    List<Drbd> resources = members.resources();
    return "# shellcheck disable=SC2034\n"
        + Script.resource(AgentSettings.class, "settings.sh")
            .withShell(
                "resources",
                words(
                    resources.stream().map(Drbd::name),
                    installed().variable("resources"),
                    omitted()::hasResource))
            .withShell("settled", Timing.of(members).settled())
            .withShell(
                "pingAddresses",
                words(
                    resources.stream().flatMap(this::pinged),
                    installed().variable("ping_addresses"),
                    _ -> hasClients(omitted())))
            .withShell(
                "networks", caseStatement(resources, each -> each.name().text(), this::networks))
            .withShell(
                "tolerances",
                caseStatement(
                    checks(),
                    HealthCheck::unit,
                    each -> "tolerance=" + each.tolerance().toSeconds()))
            .withShell("limits", limits())
            .withShell(
                "checks",
                caseStatement(
                    checks(), HealthCheck::unit, each -> "sh -c " + Shell.quote(each.script())))
            .withShell(
                "repairs",
                caseStatement(
                    checks().stream().filter(each -> each.repair().isPresent()).toList(),
                    HealthCheck::unit,
                    each -> "repair=" + Shell.quote(each.repair().orElseThrow())))
            .text()
        + (members.haveFinalVote() ? "\nwitness_port=" + Qdevice.PORT + "\n" : "")
        + new Failback(members).setting();
  }

  private String limits() {
    Cluster cluster = members.cluster();
    return caseStatement(
        members.resources().stream()
            .flatMap(resource -> StackLimits.workloads(resource, cluster))
            .distinct()
            .toList(),
        layer -> Units.active(layer, cluster).orElseThrow(),
        AgentSettings::limits);
  }

  private static String limits(Timed layer) {
    TimeLimits limits = TimeLimits.of(layer);
    String undeclared =
        (layer.timeouts().start().isEmpty() ? "start," : "")
            + (layer.timeouts().stop().isEmpty() ? "stop" : "");
    return "start_limit=%d answer_limit=%d stop_limit=%d capped='%s'"
        .formatted(
            limits.start(),
            limits.firstAnswer(),
            limits.unitStop(),
            layer instanceof Service ? undeclared : "");
  }

  private String networks(Drbd resource) {
    String name = resource.name().text();
    boolean isKept = hasClients(omitted());
    // as in [r0, interfaces, eth0, addresses, 10.1.0.1, ;;]
    List<String> before =
        installed().lines().stream()
            .filter(
                line ->
                    line.function().equals("client_networks")
                        && line.text().startsWith("    " + name + ") "))
            .flatMap(line -> line.words().stream().skip(2).filter(word -> !word.equals(";;")))
            .toList();
    Predicate<String> isInterface = word -> !word.equals("addresses");
    // the NIC, bond or VLAN itself: a bridge has carrier as long as one guest is on it
    return "interfaces=%s addresses=%s"
        .formatted(
            words(
                clientNetworks(resource).map(each -> each.linkOn(node)),
                before.stream().takeWhile(isInterface).toList(),
                _ -> isKept),
            words(
                pinged(resource),
                before.stream().dropWhile(isInterface).skip(1).toList(),
                _ -> isKept));
  }

  private static boolean hasClients(OmittedLayers layers) {
    return layers.hasAny(
        InstalledUnit.Kind.ADDRESS, InstalledUnit.Kind.CONTAINER, InstalledUnit.Kind.VM);
  }

  private Stream<IpAddress> pinged(Drbd resource) {
    return clientNetworks(resource).flatMap(each -> each.ping().or(each::gateway).stream());
  }

  /** The networks of the resource's floating IPs, containers and VMs. */
  private Stream<Network> clientNetworks(Drbd resource) {
    Cluster cluster = members.cluster();
    return cluster.upFrom(resource).stream()
        .flatMap(
            layer ->
                switch (layer) {
                  case Vip address -> address.sites().networkOn(node).stream();
                  case Guest guest -> guest.nics().stream().map(GuestNic::network);
                  case ExistingLayer _,
                      Partition _,
                      Raid _,
                      Luks _,
                      LvmLayer _,
                      Drbd _,
                      FileSystem _,
                      TopLayer _ ->
                      Stream.empty();
                })
        .map(cluster::network)
        .filter(network -> network.isOn(node));
  }

  private List<HealthCheck> checks() {
    Cluster cluster = members.cluster();
    return members.resources().stream()
        .flatMap(resource -> cluster.upFrom(resource).stream())
        .distinct()
        .flatMap(
            layer ->
                engines.of(layer) instanceof Monitored engine
                    ? engine.healthCheck(layer, node, cluster).stream()
                    : Stream.empty())
        .toList();
  }

  private static String words(
      Stream<?> declared, List<String> installed, Predicate<String> isKept) {
    return Shell.quote(
        String.join(
            " ",
            KeptEntries.merge(
                declared.map(Object::toString).distinct().toList(), installed, isKept)));
  }

  private static <T> String caseStatement(
      List<T> all, Function<T, String> label, Function<T, String> body) {
    return all.stream()
        .map(each -> "    %s) %s ;;\n".formatted(Shell.quote(label.apply(each)), body.apply(each)))
        .collect(Collectors.joining("", "case $1 in\n", "  esac"));
  }
}
