package io.cairn.handover;

import io.cairn.contract.ConnectionState;
import io.cairn.contract.Context;
import io.cairn.contract.fact.BlockDevices;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Step;
import io.cairn.contract.step.Subject;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.engine.drbd.command.ExternalMetadata;
import io.cairn.engine.drbd.state.DeclaredResources;
import io.cairn.engine.drbd.state.ReplicationLink;
import io.cairn.engine.export.DeclaredNfs;
import io.cairn.graph.Drbd;
import io.cairn.graph.Vip;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.policy.Failover;
import io.cairn.proposal.foreign.CibPrimitive;
import io.cairn.proposal.foreign.DrbdConf;
import io.cairn.proposal.foreign.ManagedResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The checks that the cluster file describes all that a hand-over takes from the foreign setup. */
record HandOverRules(Context context) {
  List<Finding> findings() {
    List<Finding> findings = new ArrayList<>();
    boolean hasBegun = ForeignNode.hasBegun(context);
    for (ForeignNode node : ForeignNode.all(context)) {
      node.server().unknown().forEach((probe, why) -> findings.add(unread(node, probe, why)));
      node.primitives().forEach(primitive -> undeclared(primitive).ifPresent(findings::add));
      DeclaredNfs.of(context.cluster())
          .flatMap(nfs -> node.cib().map(cib -> new NfsRules(context.cluster(), nfs, cib)))
          .ifPresent(rules -> rules.findings().forEach(findings::add));
      if (!hasBegun) {
        findings.addAll(manager(node));
        findings.addAll(new UndeclaredUsers(context, node).findings());
        DeclaredResources.on(context.cluster(), node.name())
            .forEach(resource -> findings.addAll(resource(resource, node)));
      }
      if (node.cib().isPresent() && context.cluster().failover() == Failover.MANUAL) {
        findings.add(endsFailover());
      }
    }
    return findings;
  }

  /** After an interruption the plan may have to start layers that the survey could not read. */
  List<Finding> objections(List<Step> steps) {
    return steps.stream()
        .filter(_ -> !ForeignNode.hasBegun(context))
        .filter(step -> step.subject() instanceof Subject.OfLayer && step.effect() != Effect.SAFE)
        .map(
            step ->
                Finding.error(Code.ADOPT_CHANGES_LAYERS)
                    .at(Location.on(step.node(), step.subject().word()))
                    .saw(step.intent() + " (" + step.why() + ")", "the layers as they are now")
                    .because(
                        "A hand-over neither stops nor overwrites a layer.",
                        "Describe the cluster as it runs now. Change the file after the hand-over."))
        .toList();
  }

  static Finding refusal(Location where, String seen, String correction) {
    return Finding.error(Code.ADOPT_REFUSED)
        .at(where)
        .saw(seen, "")
        .because("The hand-over could interrupt a service, or leave it unmanaged.", correction);
  }

  private static Finding unread(ForeignNode node, String probe, String why) {
    return refusal(
        Location.of(node.name()),
        "no answer from " + probe + ": " + why,
        "Correct that error on the node, and plan again.");
  }

  private static Finding endsFailover() {
    return Finding.warning(Code.ADOPT_ENDS_FAILOVER)
        .at(Location.of("Pacemaker"))
        .saw("automatic failover on the nodes, and 'failover: manual' in the file", "")
        .because(
            "The hand-over stops Pacemaker.",
            "To keep automatic failover, declare fencing and 'failover: automatic'.");
  }

  private List<Finding> manager(ForeignNode node) {
    Location where = Location.of(node.name());
    List<Finding> findings = new ArrayList<>();
    if (node.server().heartbeatFiles().isPresent()) {
      findings.add(
          refusal(
              where,
              "a configuration of Heartbeat",
              "Remove Heartbeat in a downtime, start the resources by hand, and plan again."));
    }
    if (node.cib().isPresent() && !node.runsForeignPacemaker()) {
      findings.add(
          refusal(where, "a CIB, but Pacemaker does not run", "Start Pacemaker on this node."));
    }
    node.cib().stream()
        .flatMap(cib -> cib.configuration().all("nvpair").stream())
        .filter(pair -> pair.attribute("name").equals("target-role"))
        .filter(pair -> pair.attribute("value").matches("(?i)stopped|slave|unpromoted"))
        .map(
            pair ->
                refusal(
                    Location.of("Pacemaker: " + pair.attribute("id")),
                    "a resource with target-role="
                        + pair.attribute("value")
                        + ", which Cairn would start",
                    "Start the resource, or delete it from the CIB and the file."))
        .forEach(findings::add);
    if (node.cib().isPresent() && node.server().corosync().contains("device {")) {
      findings.add(
          refusal(
              where,
              "a quorum device",
              "Remove it from the running cluster, and declare 'witness' after the hand-over."));
    }
    node.cib().stream()
        .flatMap(cib -> cib.configuration().all("node").stream())
        .map(member -> member.attribute("uname"))
        .filter(
            name ->
                ForeignNode.all(context).stream().noneMatch(it -> it.name().text().equals(name)))
        .map(
            name ->
                refusal(
                    Location.of("Pacemaker: node " + name),
                    "a cluster node without a declared DRBD resource",
                    "Declare the node, or remove it from Pacemaker and Corosync."))
        .forEach(findings::add);
    return findings;
  }

  private List<Finding> resource(Drbd declared, ForeignNode node) {
    DrbdConf.Resource resource = node.server().drbd().resources().get(declared.name().text());
    DrbdConf.Replica replica =
        resource == null ? null : resource.replicas().get(node.name().text());
    Location where = Location.replica(declared.name(), node.name());
    if (resource == null || replica == null) {
      return List.of(
          refusal(where, "no such resource on this node", "Add new layers after the hand-over."));
    }
    List<Finding> findings = new ArrayList<>();
    unsupported(declared, resource, replica)
        .map(what -> refusal(where, what, "Cairn cannot take over such a resource."))
        .ifPresent(findings::add);
    BlockDevices blocks = node.facts().blocks();
    DevicePath disk = context.deviceBelow(declared, node.name());
    if (blocks.at(disk).isEmpty() || !blocks.at(disk).equals(blocks.behind(replica.disk()))) {
      findings.add(
          refusal(
              where,
              "the backing disk " + replica.disk() + ", but " + disk + " in the file",
              "Declare the current backing disk."));
    }
    if (!ExternalMetadata.of(declared, node.name(), context.cluster()).stream()
        .map(it -> blocks.at(it.device()))
        .toList()
        .equals(replica.metadataDevice().stream().map(blocks::behind).toList())) {
      findings.add(
          refusal(
              where,
              "meta-disk " + replica.metadata() + ", but another in the file",
              "Declare the current device as 'metadata'; omit the key for internal metadata."));
    }
    if (!IpAddress.parse(replica.address())
        .equals(new ReplicationLink(context.cluster(), declared).address(node.name()))) {
      findings.add(
          refusal(
              where,
              "the address " + replica.address() + ", but another in the file",
              "Declare the current replication address."));
    }
    if (node.server()
        .state(resource)
        .filter(state -> state.connection() == ConnectionState.CONNECTED && state.isUpToDate())
        .isEmpty()) {
      findings.add(
          refusal(
              where,
              "a replica that is not Connected and UpToDate",
              "Repair the replication first. For the details: cairn adopt --check"));
    }
    return findings;
  }

  private static Optional<String> unsupported(
      Drbd declared, DrbdConf.Resource resource, DrbdConf.Replica replica) {
    if (declared.pair().isPresent() || resource.stacked().isPresent()) {
      return Optional.of("a stacked resource");
    }
    if (declared.isShared()
        || resource.option("allow-two-primaries").filter("yes"::equals).isPresent()) {
      return Optional.of("a dual-primary resource");
    }
    if (!replica.metadata().equals("internal") && !resource.hasMetadataDevices()) {
      return Optional.of("external metadata with an index, or on only one node");
    }
    return resource.volumes() > 1 ? Optional.of("several volumes") : Optional.empty();
  }

  /** The foreign CIB is removed as a whole, so each of its resources needs a layer. */
  private Optional<Finding> undeclared(CibPrimitive primitive) {
    ManagedResource resource = primitive.resource();
    Location where = Location.of(resource.source());
    if (primitive.isFenceDevice()) {
      return Optional.empty();
    }
    if (resource instanceof ManagedResource.Other
        && primitive.type().matches("exportfs|nfsserver")) {
      return Optional.of(
          refusal(
              where,
              "a setting that an nfs layer cannot have",
              "Change the resource in the CIB, and run 'cairn adopt' again."));
    }
    if (context.cluster().layers().values().stream().noneMatch(resource::isDescribedBy)) {
      return Optional.of(
          refusal(
              where,
              "a resource that no layer of the file describes",
              resource instanceof ManagedResource.Other
                  ? "No layer takes over from this agent. Delete the resource from the CIB, and declare its replacement after the hand-over."
                  : "Declare it as a layer, or delete it from the CIB."));
    }
    if (resource instanceof ManagedResource.FloatingIp ip && changesIpv6Prefix(ip)) {
      return Optional.of(
          refusal(
              where,
              "an IPv6 address with another prefix length than in the file",
              "Give the agent the network's prefix length, as cidr_netmask."));
    }
    return resource instanceof ManagedResource.SystemService service
            && !isReplaceable(primitive, service)
        ? Optional.of(
            refusal(
                where,
                "an agent that may start the service with other data or settings than its unit",
                "Move the settings to the service's own configuration, and replace the agent by the systemd unit in the CIB. pgsql may stay, with 'pgdata' and a 'config' below /etc/postgresql."))
        : Optional.empty();
  }

  /** Unlike an IPv4 address, it cannot be on a NIC with two prefix lengths. */
  private boolean changesIpv6Prefix(ManagedResource.FloatingIp ip) {
    return context.cluster().layers().values().stream()
        .anyMatch(
            layer ->
                layer instanceof Vip declared
                    && ip.isDescribedBy(layer)
                    && !declared.address().address().isIpv4()
                    && ip.prefix().filter(it -> it != declared.address().prefix()).isPresent());
  }

  /** The agents pgsql and mysql have defaults of their own. */
  private static boolean isReplaceable(
      CibPrimitive primitive, ManagedResource.SystemService service) {
    return primitive.type().equals("pgsql")
        ? PgsqlAgent.of(primitive).isPresent()
        : !(service.hasSettings() || (primitive.standard() + primitive.type()).equals("ocfmysql"));
  }
}
