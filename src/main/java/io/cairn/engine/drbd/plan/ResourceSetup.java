package io.cairn.engine.drbd.plan;

import io.cairn.contract.Context;
import io.cairn.contract.FencePeer;
import io.cairn.contract.step.BlankDevice;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.CreateIfMissing;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.LayerCondition;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.UnitCommands;
import io.cairn.engine.drbd.command.DrbdCommands;
import io.cairn.engine.drbd.command.DrbdConfig;
import io.cairn.engine.drbd.command.DrbdGuards;
import io.cairn.engine.drbd.command.DrbdUnits;
import io.cairn.engine.drbd.command.ExternalMetadata;
import io.cairn.engine.drbd.command.FencePeerHandlers;
import io.cairn.engine.drbd.command.ResyncSnapshots;
import io.cairn.engine.drbd.state.BackingContent;
import io.cairn.engine.drbd.state.DeclaredResources;
import io.cairn.engine.drbd.state.DrbdFacts;
import io.cairn.engine.drbd.state.DrbdPaths;
import io.cairn.engine.drbd.state.LargeDisk;
import io.cairn.engine.drbd.state.Metadata;
import io.cairn.engine.drbd.state.MetadataPairing;
import io.cairn.engine.drbd.state.ReplicationLink;
import io.cairn.engine.drbd.state.ResourceFile;
import io.cairn.engine.drbd.state.ResyncRate;
import io.cairn.graph.ThinVolume;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.policy.Failover;
import io.cairn.graph.unit.Size;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The setup of one resource on its nodes before it comes up: secret, files and metadata. */
final class ResourceSetup {
  private final ResourceView view;
  private final Context context;

  ResourceSetup(ResourceView view, Context context) {
    this.view = view;
    this.context = context;
  }

  static Condition secret(LayerName resource, NodeName node) {
    return LayerCondition.SHARED_SECRET.of(resource, node);
  }

  static Condition configured(LayerName resource, NodeName node) {
    return LayerCondition.CONFIGURED.of(resource, node);
  }

  static Condition metadata(LayerName resource, NodeName node) {
    return LayerCondition.METADATA.of(resource, node);
  }

  List<Step> steps() {
    List<Step> steps = new ArrayList<>(secrets());
    for (ResourceView.OnNode on : view.everywhere()) {
      configure(on)
          .map(step -> new FirstPeer(view, on, context).around(step))
          .ifPresent(steps::addAll);
      boolean isToBeMade =
          switch (on.known().disk().metadata()) {
            case Metadata.None _, Metadata.OutOfReach _ -> view.seen().contains(on);
            case Metadata.JustCreated _,
                Metadata.Used _,
                Metadata.AtOldOffset _,
                Metadata.ToInsert _,
                Metadata.Unknown _ ->
                false;
          };
      if (isToBeMade && !isConverted(on)) {
        Step create =
            external(on.node())
                .map(it -> createExternal(on, it))
                .orElseGet(() -> createMetadata(on));
        steps.addAll(
            ReplicaRebuild.of(view)
                .filter(rebuild -> !isConverted(rebuild.from()))
                .map(rebuild -> new RebuildSource(rebuild, context).guarding(create))
                .orElse(List.of(create)));
      }
      if (on.known().disk().metadata() instanceof Metadata.ToInsert) {
        steps.addAll(new StackedResourceInsertion(view, context).steps());
      }
    }
    return steps;
  }

  /** Whether the node is yet to get its {@link InPlaceReplica}. */
  boolean isConverted(ResourceView.OnNode on) {
    return context.isConverted(view.declared(), on.node());
  }

  private List<Step> secrets() {
    List<ResourceView.OnNode> seen = view.everywhere();
    Optional<ResourceView.OnNode> holder =
        seen.stream().filter(on -> on.known().secretSum().isPresent()).findFirst();
    List<Step> steps = new ArrayList<>();
    NodeName origin = holder.orElseGet(seen::getFirst).node();
    if (holder.isEmpty()) {
      steps.add(makeSecret(origin));
    }
    Optional<String> sum = holder.flatMap(on -> on.known().secretSum());
    seen.stream()
        .filter(on -> !on.node().equals(origin))
        .filter(on -> sum.isEmpty() || !on.known().secretSum().equals(sum))
        .forEach(on -> steps.add(carrySecret(origin, on.node())));
    return steps;
  }

  private Step makeSecret(NodeName node) {
    return Step.layer(view.name(), "secret", node)
        .says("Generate the shared secret for peer authentication", "no secret exists yet")
        .runs(DrbdCommands.secret(view.name()).make())
        .check(DrbdGuards.isWritten(DrbdPaths.secret(view.name())))
        .needs(NodeCondition.PACKAGES.on(node))
        .provides(secret(view.name(), node))
        .build();
  }

  private Step carrySecret(NodeName from, NodeName to) {
    return Step.layer(view.name(), "secret", to)
        .says("Copy the shared secret from " + from, "this node has no secret, or a different one")
        .carries(
            from, DrbdCommands.secret(view.name()).read(), DrbdCommands.secret(view.name()).write())
        .check(DrbdGuards.isWritten(DrbdPaths.secret(view.name())))
        .needs(secret(view.name(), from), NodeCondition.PACKAGES.on(to))
        .provides(secret(view.name(), to))
        .build();
  }

  /** The resource's file as it should be on that node. */
  ManagedFile file(ResourceView.OnNode on) {
    if (view.isSingle()) {
      return DrbdConfig.single(view.name(), view.slot(), on.node(), disk(on.node()));
    }
    List<DrbdConfig.Peer> peers = view.near().isPresent() ? endsFor(on.node()) : ends();
    return DrbdConfig.resource(
        new DrbdConfig.Resource(
            view.name(),
            view.slot(),
            view.declared(),
            ResyncRate.of(view.declared(), context),
            resync(),
            peers,
            new FencePeerHandlers(view.declared(), context.cluster())
                .with(
                    new ResyncSnapshots(view.declared(), context.cluster())
                        .handlers(readers(on.node()))),
            context.cluster().failover(view.declared())),
        on.facts().isNine() ? DrbdConfig.Grammar.V9 : DrbdConfig.Grammar.V8);
  }

  private DrbdConfig.Resync resync() {
    return context.cluster().downFrom(view.declared()).stream()
            .anyMatch(ThinVolume.class::isInstance)
        ? DrbdConfig.Resync.COMPARED
        : DrbdConfig.Resync.WHOLE;
  }

  /**
   * The nodes that share the same resource file: both, or only this node if one endpoint is a pair.
   */
  private List<NodeName> readers(NodeName node) {
    return view.near().isPresent() ? List.of(node) : view.nodes();
  }

  private List<DrbdConfig.Peer> ends() {
    ReplicationLink link = new ReplicationLink(context.cluster(), view.declared());
    return view.nodes().stream()
        .map(
            node ->
                new DrbdConfig.Peer(
                    node,
                    link.address(node).orElseThrow(),
                    disk(node),
                    external(node).map(ExternalMetadata::device)))
        .toList();
  }

  /**
   * The pair as one host with the floating IP. Each node of the pair uses its own name for that
   * host, and the DR node uses the first node's. The module itself knows only addresses.
   */
  private List<DrbdConfig.Peer> endsFor(NodeName reader) {
    ResourceView.NearEnd near = view.near().orElseThrow();
    List<NodeName> pair = context.cluster().nodesOf(context.cluster().layer(near.lower()));
    NodeName far = DeclaredResources.drNode(view.declared(), near.lower(), context.cluster());
    NodeName named = pair.contains(reader) ? reader : pair.getFirst();
    ReplicationLink link = new ReplicationLink(context.cluster(), view.declared());
    return List.of(
        new DrbdConfig.Peer(named, near.declared().address(), disk(named)),
        new DrbdConfig.Peer(far, link.address(far).orElseThrow(), disk(far)));
  }

  private DevicePath disk(NodeName node) {
    return context.deviceBelow(view.declared(), node);
  }

  /** The reason to write the resource file on that node; empty if the file is current. */
  Optional<String> whyWritten(ResourceView.OnNode on) {
    Optional<ResourceFile> found = view.file(on.node());
    if (found.isEmpty()) {
      return Optional.of("the resource is not configured there");
    }
    String declared = file(on).text();
    if (!found.get().text().equals(declared)) {
      return Optional.of("its configuration file is not as declared");
    }
    boolean differs =
        view.everywhere().stream()
            .flatMap(other -> view.file(other.node()).stream())
            // a file with other content has its own step on its node
            .filter(other -> other.text().equals(declared))
            .anyMatch(other -> !other.sum().equals(found.get().sum()));
    return differs
        ? Optional.of("the nodes' configuration files differ in the shared secret")
        : Optional.empty();
  }

  private Optional<Step> configure(ResourceView.OnNode on) {
    List<Command> commands = new ArrayList<>();
    List<String> why = new ArrayList<>();
    whyWritten(on)
        .ifPresent(
            reason -> {
              why.add(view.isSingle() ? reason : reason + "; resync up to " + rate());
              if (on.minor().isPresent()) {
                commands.add(noteChange());
              }
              commands.add(Command.put(file(on)));
            });
    if (context.isAdopting() && on.isUpToDate() && !view.isBroughtUp(on)) {
      external(on.node())
          .ifPresent(
              metadata -> {
                why.add("its external metadata must be recorded before a boot");
                commands.add(metadata.check());
              });
    }
    units(on, commands, why);
    if (commands.isEmpty()) {
      return Optional.empty();
    }
    NodeName node = on.node();
    Step.Builder step =
        Step.layer(view.name(), "configure", node)
            .says("Configure " + view.slot().device(), String.join("; ", why))
            .mark(view.file(node).isPresent() ? PlanSymbol.CHANGE : PlanSymbol.CREATE)
            .runs(commands)
            .check(view.guards().isReadAsMeant())
            // drbdadm refuses a file whose address the node does not have
            .needs(NodeCondition.PACKAGES.on(node), NodeCondition.NETWORK.on(node))
            .needs(Condition.tunnels(node, context.cluster()))
            .needs(NodeSetup.done(node))
            .needs(
                context.cluster().nodesOf(view.declared()).stream()
                    .filter(this::isDecidedByPacemaker)
                    .map(NodeSetup::personDecides)
                    .toList())
            .needs(secret(view.name(), node))
            .needs(StackedResourceInsertion.before(view.declared(), context))
            .provides(configured(view.name(), node));
    if (context.cluster().failover(view.declared()) == Failover.AUTOMATIC) {
      step.needs(FencePeer.isThere(node));
    }
    if (context.isRenamedBelow(view.declared(), node)) {
      // until then the old file is correct for a node that reboots
      step.needs(context.belowReady(view.declared(), node));
    }
    return Optional.of(step.build());
  }

  /**
   * Writes a marker that stays until {@code adjust} succeeds, which DRBD may refuse during a
   * resync.
   */
  private Command noteChange() {
    return Command.script(
        "mkdir -p %s\n: > %s".formatted(DrbdPaths.ROLES, DrbdPaths.changed(view.name())));
  }

  private String rate() {
    ResyncRate rate = ResyncRate.of(view.declared(), context);
    return rate.text() + "B/s (" + rate.why() + ")" + resyncDuration();
  }

  /** A clause for a step's reason; empty unless the disk is large. */
  String resyncDuration() {
    return LargeDisk.of(view.declared(), context)
        .map(
            disk ->
                "; "
                    + ResyncRate.of(view.declared(), context)
                        .duration(disk, view.declared().options()))
        .orElse("");
  }

  private void units(ResourceView.OnNode on, List<Command> commands, List<String> why) {
    List<ManagedFile> stale =
        DrbdUnits.files(view.declared(), on.node(), context.cluster()).stream()
            .map(unit -> DrbdUnits.withOmitted(unit, on.node(), context))
            .filter(unit -> !unit.isIn(on.facts().node()))
            .toList();
    List<Command> unitCommands = new ArrayList<>();
    if (!stale.isEmpty()) {
      why.add("its units are not as declared");
      stale.forEach(unit -> unitCommands.add(Command.put(unit)));
    }
    String up = DrbdPaths.upUnit(view.name());
    String boot = DrbdPaths.bootUnit(view.name());
    boolean startsItself = !DrbdUnits.isOverPair(view.declared(), on.node(), context.cluster());
    if (startsItself && (!on.known().isEnabled(up) || !on.known().isEnabled(boot))) {
      why.add("it does not start at boot");
      unitCommands.add(UnitCommands.enable(up, boot));
    }
    if (!unitCommands.isEmpty()) {
      commands.addAll(unitCommands);
      commands.add(
          UnitCommands.renew(
              up, boot, DrbdPaths.primaryUnit(view.name()), DrbdPaths.target(view.name())));
    }
  }

  private Step createMetadata(ResourceView.OnNode on) {
    NodeName node = on.node();
    DevicePath disk = disk(node);
    boolean isHidden = on.known().disk().metadata() instanceof Metadata.OutOfReach;
    CreateIfMissing unless = new CreateIfMissing("the metadata", view.guards().hasMetadata());
    List<Guard> blank = blank(on, disk);
    Command create = DrbdCommands.createMetadata(view.name());
    Step.Builder step =
        Step.layer(view.name(), "create-metadata", node)
            .says(
                "Create DRBD metadata at the end of "
                    + disk
                    + (isHidden ? CreateIfMissing.WORDS : ""),
                isHidden ? disk + " cannot be read yet" : whyWithout(on))
            .effect(Effect.DESTRUCTIVE);
    (isHidden ? List.of(unless.easedGuard(blank)) : blank).forEach(step::guard);
    return step.runs(isHidden ? unless.easedCommand(blank, List.of(create)) : create)
        .check(isHidden ? view.guards().hasMetadata() : view.guards().isJustCreated())
        .needs(context.belowReady(view.declared(), node))
        .needs(view.lowerActive(node))
        .needs(configured(view.name(), node))
        .provides(metadata(view.name(), node))
        .build();
  }

  private Optional<ExternalMetadata> external(NodeName node) {
    return ExternalMetadata.of(view.declared(), node, context.cluster());
  }

  private Step createExternal(ResourceView.OnNode on, ExternalMetadata external) {
    NodeName node = on.node();
    Step.Builder step =
        Step.layer(view.name(), "create-metadata", node)
            .says(
                "Create DRBD metadata for " + disk(node) + " on " + external.device(),
                whyWithout(on))
            .effect(Effect.DESTRUCTIVE);
    blank(on, disk(node)).forEach(step::guard);
    external.isFree(on.facts().node()).forEach(step::guard);
    if (on.minor().isEmpty()) {
      // a unit that has refused the disk keeps retrying
      step.runs(Command.exec("systemctl", "stop", DrbdPaths.upUnit(view.name())));
    }
    return step.guard(external.is(MetadataPairing.BLANK, MetadataPairing.ORPHANED))
        .guard(external.covers(disk(node)))
        .runs(external.create())
        .check(view.guards().isJustCreated())
        .needs(context.belowReady(view.declared(), node))
        .needs(NodeSetup.done(node), configured(view.name(), node))
        .provides(metadata(view.name(), node))
        .build();
  }

  private String whyWithout(ResourceView.OnNode on) {
    return ReplicaRebuild.of(view)
        .filter(rebuild -> rebuild.to().equals(on))
        .map(rebuild -> rebuild.why() + "; the replica is resynced from " + rebuild.from().node())
        .orElse("the disk has no metadata");
  }

  private List<Guard> blank(ResourceView.OnNode on, DevicePath disk) {
    Optional<Size> size =
        on.known().disk().kernelPath().isPresent() ? on.known().disk().size() : Optional.empty();
    List<Guard> blank = new ArrayList<>();
    blank.add(DrbdGuards.hasSize(disk, size));
    blank.add(DrbdGuards.isUnused(disk));
    blank.add(Guard.isClosed(disk));
    blank.add(DrbdGuards.isWithoutSignature(disk));
    blank.add(BlankDevice.isZeroAtItsBeginning(disk));
    if (on.known().disk().blankness() instanceof BackingContent.Fresh(var guard)) {
      blank.add(guard);
    }
    blank.add(view.guards().isReadAsMeant());
    blank.add(view.guards().isBackedBy(disk));
    blank.add(on.isDiskless() ? view.guards().isDisklessWithGoodPeer() : view.guards().isDown());
    return blank;
  }

  private boolean isDecidedByPacemaker(NodeName node) {
    return context.facts(node).map(DrbdFacts::new).stream()
        .anyMatch(DrbdFacts::isDecidedByPacemaker);
  }
}
