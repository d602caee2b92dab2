package io.cairn.engine.drbd.check;

import io.cairn.contract.Context;
import io.cairn.contract.fact.Distribution;
import io.cairn.contract.step.ManagedFile;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Finding.Severity;
import io.cairn.diagnostic.Location;
import io.cairn.engine.drbd.command.DrbdConfig;
import io.cairn.engine.drbd.command.NodeScript;
import io.cairn.engine.drbd.plan.ReplicaRebuild;
import io.cairn.engine.drbd.plan.ResourceView;
import io.cairn.engine.drbd.plan.StackedResourceInsertion;
import io.cairn.engine.drbd.state.DeclaredResources;
import io.cairn.engine.drbd.state.DrbdFacts;
import io.cairn.engine.drbd.state.DrbdPaths;
import io.cairn.engine.drbd.state.MinorPortAllocation;
import io.cairn.engine.drbd.state.ReplicationLink;
import io.cairn.engine.drbd.state.ResourceFile;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.policy.Failover;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The DRBD checks that need a survey. */
public final class DrbdRules {
  private DrbdRules() {}

  public static List<Finding> of(Context context, List<ResourceView> views) {
    List<Finding> findings = new ArrayList<>();
    for (NodeName node : context.cluster().nodes().keySet()) {
      if (!DeclaredResources.on(context.cluster(), node).isEmpty()) {
        context
            .facts(node)
            .map(DrbdFacts::new)
            .ifPresent(
                facts -> {
                  findings.addAll(node(node, facts, context));
                  if (facts.isDecidedByPacemaker()
                      && context.cluster().failover() == Failover.MANUAL) {
                    findings.add(twoWhoDecide(node));
                  }
                  findings.addAll(new UndeclaredResources(node, context, facts).findings());
                });
      }
    }
    findings.addAll(
        views.parallelStream().flatMap(view -> resource(view, context).stream()).toList());
    views.forEach(view -> protocol(view).ifPresent(findings::add));
    views.stream()
        .filter(view -> view.everywhere().stream().allMatch(on -> view.file(on.node()).isEmpty()))
        .forEach(
            view ->
                findings.addAll(
                    new WanRules(new ReplicationLink(context.cluster(), view.declared()))
                        .atCreation()));
    // a finding shared by both resources of a stack is reported once
    return findings.stream().distinct().toList();
  }

  private static Finding twoWhoDecide(NodeName node) {
    return Finding.warning(Code.DRBD_UNDER_PACEMAKER)
        .at(Location.of(node))
        .saw("Pacemaker manages the resources there", "manual failover")
        .because(
            "Pacemaker restarts any resource that is stopped by hand.",
            "To keep Pacemaker, write 'failover: automatic'. To stop it: cairn apply");
  }

  /** The errors that block planning this resource. */
  public static List<Finding> errors(ResourceView view, Context context) {
    return resource(view, context).stream()
        .filter(finding -> finding.severity() == Severity.ERROR)
        .toList();
  }

  /** All findings of the resource; cached, because the planner asks for them again. */
  public static List<Finding> resource(ResourceView view, Context context) {
    return context
        .derived()
        .of(Judged.class, view.declared().name(), () -> new Judged(judge(view, context)))
        .findings();
  }

  private record Judged(List<Finding> findings) {}

  private static List<Finding> judge(ResourceView view, Context context) {
    Optional<Finding> builtWithout = StackedResourceRules.builtWithout(view, context);
    if (builtWithout.isPresent()) {
      return List.of(builtWithout.get());
    }
    Optional<Finding> otherNodes = ChangedPeers.finding(view.declared(), context);
    if (otherNodes.isPresent()) {
      return List.of(otherNodes.get());
    }
    ExternalMetadataRules external = new ExternalMetadataRules(view, context);
    Optional<Finding> moved = external.moved();
    if (moved.isPresent()) {
      return List.of(moved.get());
    }
    List<Finding> findings = new ArrayList<>();
    if (view.needsInsertion()) {
      new StackedResourceInsertion(view, context).finding().ifPresent(findings::add);
    }
    UndeclaredStackedResource.finding(view, context).ifPresent(findings::add);
    disagreement(view).ifPresent(findings::add);
    findings.addAll(foreign(view, context));
    versions(view).ifPresent(findings::add);
    outdatedScript(view).ifPresent(findings::add);
    StackedResourceRules.growth(view, context).ifPresent(findings::add);
    findings.addAll(new BackingDiskRules(view, context).findings());
    findings.addAll(external.findings());
    findings.addAll(new SingleReplicaRules(view, context).findings());
    findings.addAll(new StateRules(view, context).findings());
    GroupRules.split(view.declared(), context).ifPresent(findings::add);
    GroupRules.joinsUnbuilt(view.declared(), context).ifPresent(findings::add);
    ReplicaRebuild.of(view).ifPresent(rebuild -> findings.addAll(rebuild.findings(context)));
    findings.addAll(new ResyncSnapshotRules(view, context).findings());
    return findings;
  }

  private static List<Finding> node(NodeName node, DrbdFacts facts, Context context) {
    return Stream.of(
            module(node, facts),
            nextModule(node, facts),
            global(node, facts).filter(_ -> !adoptsAll(node, facts, context)),
            includes(node, facts))
        .flatMap(Optional::stream)
        .toList();
  }

  /** Whether a hand-over leaves no resource that could depend on the common settings. */
  private static boolean adoptsAll(NodeName node, DrbdFacts facts, Context context) {
    List<String> declared =
        DeclaredResources.on(context.cluster(), node).stream().map(it -> it.name().text()).toList();
    return context.isAdopting()
        && facts.files().stream().allMatch(file -> declared.containsAll(file.resources()));
  }

  private static Optional<Finding> module(NodeName node, DrbdFacts facts) {
    Optional<String> version = facts.moduleVersion();
    return version.filter(found -> found.startsWith("8.4.")).isPresent()
        ? Optional.empty()
        : Optional.of(
            Finding.error(Code.DRBD_MODULE_UNSUPPORTED)
                .at(Location.of(node))
                .saw(
                    version.map("DRBD "::concat).orElse("no drbd module for the running kernel"),
                    "DRBD 8.4")
                .because(
                    "Cairn uses the DRBD module of the mainline kernel.",
                    facts.isNine()
                        ? WITHOUT_NINE + "\nThen reboot " + node + "."
                        : Distribution.orDebian(facts.node().system()).bringingModules()));
  }

  private static final String WITHOUT_NINE =
      "The package drbd-dkms installs DRBD 9. To return to the kernel's own module:\n  apt-get remove drbd-dkms";

  /** DRBD 9 refuses the metadata of 8.4 unless converted (drbd_nl.c, {@code drbd_md_decode}). */
  private static Optional<Finding> nextModule(NodeName node, DrbdFacts facts) {
    String nine =
        facts.installedModules().entrySet().stream()
            .filter(entry -> entry.getValue().startsWith("9."))
            .map(entry -> "DRBD " + entry.getValue() + " for kernel " + entry.getKey())
            .collect(Collectors.joining(", "));
    return nine.isEmpty() || facts.isNine()
        ? Optional.empty()
        : Optional.of(
            Finding.warning(Code.DRBD_OTHER_VERSION_AT_BOOT)
                .at(Location.of(node))
                .saw(nine, "DRBD 8.4 for every installed kernel")
                .because(
                    "That module cannot read this version's metadata: after a reboot into that kernel, the resources would stay down.",
                    WITHOUT_NINE
                        + "\nIf that kernel includes the module, keep booting the current kernel."));
  }

  private static Optional<Finding> global(NodeName node, DrbdFacts facts) {
    return facts
        .file(DrbdPaths.GLOBAL)
        .filter(file -> !file.isOurs() && !DrbdConfig.isPristine(file))
        .map(
            _ ->
                Finding.error(Code.DRBD_COMMON_EDITED)
                    .at(Location.of(node).within(DrbdPaths.GLOBAL))
                    .saw("settings that neither the package nor Cairn wrote", "the package's file")
                    .because(
                        "Other resources may depend on these settings, and Cairn would overwrite the file.",
                        "If they are no longer needed, empty the file; drbdadm fails without it:\n  cp %1$s /root/ && echo 'global { usage-count no; } common { }' > %1$s"
                            .formatted(DrbdPaths.GLOBAL)));
  }

  private static Optional<Finding> includes(NodeName node, DrbdFacts facts) {
    return facts
        .file("/etc/drbd.conf")
        .filter(file -> !file.effective().contains("drbd.d/*.res"))
        .map(
            _ ->
                Finding.error(Code.DRBD_NOT_INCLUDED)
                    .at(Location.of(node).within("/etc/drbd.conf"))
                    .saw("no include of drbd.d/*.res", "the package's file")
                    .because(
                        "DRBD would ignore the resource files.",
                        "Add these two lines:\n  include \"drbd.d/global_common.conf\";\n  include"
                            + " \"drbd.d/*.res\";"));
  }

  /**
   * Only the plan that sets the protocol warns about its risk, since whoever declared it has
   * accepted that. Later, {@code explain} and a failover mention it.
   */
  private static Optional<Finding> protocol(ResourceView view) {
    List<NodeName> nodes = view.nodes();
    String asDeclared =
        "protocol "
            + view.declared().options().protocol().between(nodes.getFirst(), nodes.getLast())
            + ";";
    return view.everywhere().stream()
            .map(on -> view.file(on.node()))
            .allMatch(file -> file.filter(f -> f.effective().contains(asDeclared)).isPresent())
        ? Optional.empty()
        : DeclaredResourceRules.protocol(view.declared());
  }

  private static Optional<Finding> disagreement(ResourceView view) {
    List<String> slots =
        view.everywhere().stream()
            .flatMap(
                on ->
                    view
                        .file(on.node())
                        .map(
                            file ->
                                on.node() + ": minors " + file.minors() + ", ports " + file.ports())
                        .stream())
            .toList();
    Set<String> different =
        slots.stream().map(text -> text.substring(text.indexOf(':'))).collect(Collectors.toSet());
    boolean isClear =
        view.everywhere().stream()
            .flatMap(on -> view.file(on.node()).stream())
            .allMatch(file -> MinorPortAllocation.slot(file).isPresent());
    return different.size() < 2 && isClear
        ? Optional.empty()
        : Optional.of(
            Finding.error(Code.DRBD_MINOR_OR_PORT_DIFFERS)
                .at(Location.of(view.name()))
                .saw(String.join("; ", slots), "the same minor and port on both nodes")
                .because(
                    "The resource would have a different device on each node.",
                    "Copy the resource file from the node with the valid data to its peer, then run 'cairn apply'."));
  }

  private static List<Finding> foreign(ResourceView view, Context context) {
    List<Finding> findings = new ArrayList<>();
    for (ResourceView.OnNode on : view.everywhere()) {
      for (ResourceFile file : on.facts().files()) {
        boolean isItsFile = file.path().equals(DrbdPaths.resource(view.name()));
        boolean isNamed = file.resources().contains(view.name().text());
        boolean clashes = !isItsFile && file.minors().contains(view.slot().minor());
        boolean isAdopted =
            context.isAdopting() && file.resources().equals(List.of(view.name().text()));
        if ((isItsFile && !file.isOurs() && !isAdopted) || (!isItsFile && isNamed) || clashes) {
          findings.add(foreign(view, on.node(), file));
        }
      }
    }
    return findings;
  }

  private static Finding foreign(ResourceView view, NodeName node, ResourceFile file) {
    return Finding.error(Code.DRBD_FOREIGN_RESOURCE)
        .at(Location.of(node).within(file.path()))
        .saw(
            "resource " + String.join(", ", file.resources()) + ", minors " + file.minors(),
            "no other resource named " + view.name() + ", or with minor " + view.slot().minor())
        .because(
            "Cairn never changes a resource that it did not create. The resource file lacks the first line '"
                + ManagedFile.HEADER.lines().findFirst().orElse("")
                + "'.",
            "Choose another name in the cluster file. To take over a hand-built cluster, give each resource its own file /etc/drbd.d/NAME.res, then: cairn adopt");
  }

  private static Optional<Finding> versions(ResourceView view) {
    List<String> versions =
        view.everywhere().stream()
            .map(
                on ->
                    "module "
                        + on.facts().moduleVersion().orElse("none")
                        + ", drbd-utils "
                        + on.facts().utilsVersion().orElse("none"))
            .toList();
    // a missing installation is reported elsewhere, and is no version mismatch
    boolean isInstalled =
        view.everywhere().stream()
            .allMatch(
                on ->
                    on.facts().utilsVersion().isPresent()
                        && on.facts().moduleVersion().isPresent());
    return !isInstalled || versions.stream().distinct().count() < 2
        ? Optional.empty()
        : Optional.of(
            Finding.warning(Code.DRBD_VERSIONS_DIFFER)
                .at(Location.of(view.name()))
                .saw(String.join("; ", versions), "the same version on both nodes")
                .because(
                    "The nodes use the protocol of the older version.",
                    "Upgrade both nodes to the same release."));
  }

  private static Optional<Finding> outdatedScript(ResourceView view) {
    String nodes =
        view.everywhere().stream()
            .filter(
                on ->
                    on.facts()
                        .node()
                        .file(DrbdPaths.SCRIPT)
                        .found()
                        .filter(NodeScript::trustsDisklessPeer)
                        .isPresent())
            .map(on -> on.node().text())
            .collect(Collectors.joining(", "));
    return nodes.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Finding.warning(Code.DRBD_OUTDATED_SCRIPT)
                .at(Location.of(view.name()))
                .saw("an earlier version on " + nodes, "the script of this version of Cairn")
                .because(
                    "That script promotes a stale replica if the peer has lost its disk.",
                    "'cairn apply' updates it while the services keep running."));
  }
}
