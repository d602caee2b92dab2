package io.cairn.engine.drbd.plan;

import io.cairn.contract.Context;
import io.cairn.contract.step.BlankDevice;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.LayerCondition;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.Units;
import io.cairn.engine.drbd.command.DrbdCommands;
import io.cairn.engine.drbd.command.DrbdGuards;
import io.cairn.engine.drbd.command.DrbdUnits;
import io.cairn.engine.drbd.command.ExternalMetadata;
import io.cairn.engine.drbd.state.DrbdPaths;
import io.cairn.engine.drbd.state.Metadata;
import io.cairn.engine.drbd.state.MetadataPairing;
import io.cairn.engine.drbd.state.ResourceFile;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The removal of a resource and its data; only when it, or a layer below it, was named. */
public final class DrbdRemoval {
  private final ResourceView view;
  private final Context context;

  public DrbdRemoval(ResourceView view, Context context) {
    this.view = view;
    this.context = context;
  }

  public List<Step> steps() {
    List<Step> steps = new ArrayList<>();
    if (!context.mayDestroy(view.declared())) {
      return steps;
    }
    for (ResourceView.OnNode on : view.everywhere()) {
      if (on.isPrimary()) {
        steps.add(PrimaryPlacement.demote(view, on.node(), context));
      }
      boolean isOurs = view.file(on.node()).filter(ResourceFile::isOurs).isPresent();
      boolean hasReplica = isOurs && view.seen().contains(on) && hasMetadata(on);
      // a resource can be up without its backing disk
      boolean hasExternal =
          isOurs && on.known().pairing().filter(MetadataPairing::isOwn).isPresent();
      if (hasReplica || hasExternal || (isOurs && on.minor().isPresent())) {
        steps.add(down(on.node()));
      }
      if (hasReplica) {
        steps.add(wipe(on));
      }
      if (hasExternal) {
        steps.add(wipeExternal(on));
      }
      if (isOurs || isAnythingLeft(on)) {
        steps.add(remove(on.node()));
      }
    }
    return steps;
  }

  private static boolean hasMetadata(ResourceView.OnNode on) {
    return switch (on.known().disk().metadata()) {
      case Metadata.None _, Metadata.OutOfReach _, Metadata.ToInsert _ -> false;
      case Metadata.JustCreated _, Metadata.Used _, Metadata.AtOldOffset _, Metadata.Unknown _ ->
          true;
    };
  }

  /**
   * Whether an interrupted destroy left a replica that can no longer be promoted: it is outdated
   * and has no source, or the peer is already down. Its content is wiped with its disk.
   */
  public static boolean isLeftOver(ResourceView view, NodeName node, Context context) {
    boolean isOtherDown =
        view.on(view.peerOf(node)).filter(other -> other.minor().isEmpty()).isPresent();
    return context.mayDestroy(view.declared())
        && view.on(node).filter(on -> on.lacksGoodReplica() || isOtherDown).isPresent();
  }

  private boolean isAnythingLeft(ResourceView.OnNode on) {
    return on.known().secretSum().isPresent()
        || on.known().mark().isPresent()
        || !on.known().roles().isEmpty()
        || DrbdUnits.files(view.declared(), on.node(), context.cluster()).stream()
            .anyMatch(unit -> on.facts().node().file(unit.path()).found().isPresent());
  }

  static Condition down(LayerName resource, NodeName node) {
    return LayerCondition.DOWN.of(resource, node);
  }

  private Step down(NodeName node) {
    Step.Builder step =
        Step.layer(view.name(), "down", node)
            .says("Take the resource down", "the resource is to be destroyed")
            .mark(PlanSymbol.DESTROY)
            .effect(Effect.DISRUPTIVE)
            .runs(DrbdCommands.takeDown(view.name()))
            .check(view.guards().isDown())
            .provides(down(view.name(), node));
    for (NodeName one : view.nodes()) {
      step.needs(Condition.stopped(view.name(), one));
      context
          .cluster()
          .above(view.declared())
          .forEach(
              above ->
                  step.needs(
                      Condition.gone(above.name(), one), Condition.stopped(above.name(), one)));
    }
    return step.build();
  }

  // The file system in the data area is already wiped, but its remains at the start would block the
  // next use. A disk that can zero itself is zeroed completely.
  private Step wipe(ResourceView.OnNode on) {
    NodeName node = on.node();
    DevicePath disk = context.deviceBelow(view.declared(), node);
    return Step.layer(view.name(), "wipe", node)
        .says("Destroy the replica on " + disk, "the resource is to be destroyed")
        .mark(PlanSymbol.DESTROY)
        .effect(Effect.DESTRUCTIVE)
        .guard(DrbdGuards.hasSize(disk, on.known().disk().size()))
        .guard(DrbdGuards.isUnused(disk))
        .guard(view.guards().isReadAsMeant())
        .guard(view.guards().isDown())
        .guard(view.guards().isBackedBy(disk))
        .runs(
            view.declared().metadata().isPresent()
                ? ExternalMetadata.of(view.declared(), node, context.cluster()).orElseThrow().owns()
                : Command.exec("drbdadm", "--", "--force", "wipe-md", view.name() + "/0"),
            Command.exec("wipefs", "--all", disk.text()),
            BlankDevice.zero(disk))
        .check(DrbdGuards.isWithoutSignature(disk))
        .check(BlankDevice.isZeroAtItsBeginning(disk))
        .needs(down(view.name(), node))
        .provides(LayerCondition.WIPED.of(view.name(), node))
        .build();
  }

  /** After the data: only the metadata shows that the backing disk is this resource's. */
  private Step wipeExternal(ResourceView.OnNode on) {
    NodeName node = on.node();
    ExternalMetadata external =
        ExternalMetadata.of(view.declared(), node, context.cluster()).orElseThrow();
    Step.Builder step =
        Step.layer(view.name(), "wipe-metadata", node)
            .says("Destroy the metadata on " + external.device(), "the resource is to be destroyed")
            .mark(PlanSymbol.DESTROY)
            .effect(Effect.DESTRUCTIVE)
            .guard(view.guards().isDown());
    external.isFree(on.facts().node()).forEach(step::guard);
    return step.runs(external.erase())
        .check(external.is(MetadataPairing.BLANK))
        .needs(down(view.name(), node), LayerCondition.WIPED.of(view.name(), node))
        .provides(LayerCondition.METADATA_WIPED.of(view.name(), node))
        .build();
  }

  private Step remove(NodeName node) {
    String units =
        List.of(
                DrbdPaths.upUnit(view.name()),
                DrbdPaths.bootUnit(view.name()),
                DrbdPaths.primaryUnit(view.name()),
                DrbdPaths.target(view.name()))
            .stream()
            .map(Units::path)
            .collect(Collectors.joining(" "));
    List<Command> commands = new ArrayList<>();
    commands.add(
        Command.script(
            "systemctl disable --no-reload %s %s 2>/dev/null || true"
                .formatted(DrbdPaths.upUnit(view.name()), DrbdPaths.bootUnit(view.name()))));
    commands.add(Command.script("rm -f " + units));
    commands.add(DrbdCommands.allowUp(view.name()));
    // the backups of the resource file contain the secret
    commands.add(
        Command.script(
            "rm -f " + ManagedFile.BACKUPS + "/etc+drbd.d+" + view.name() + ".res.[0-9]*"));
    commands.add(
        Command.exec(
            "rm",
            "-f",
            DrbdPaths.resource(view.name()),
            DrbdPaths.secret(view.name()),
            DrbdPaths.roles(view.name()),
            DrbdPaths.growing(view.name()),
            DrbdPaths.changed(view.name()),
            DrbdPaths.oldMark(view.name()),
            Units.holderMark(view.name())));
    Step.Builder step = Step.layer(view.name(), "remove", node);
    if (view.declared().metadata().isPresent()) {
      commands.add(Command.exec("rm", "-f", DrbdPaths.pairing(view.name())));
      step.needs(LayerCondition.METADATA_WIPED.of(view.name(), node));
    }
    return step.says(
            "Remove the resource's configuration, shared secret and units", "they still exist")
        .mark(PlanSymbol.DESTROY)
        .guard(view.guards().isDown())
        .runs(commands)
        .needs(LayerCondition.WIPED.of(view.name(), node), down(view.name(), node))
        .provides(Condition.gone(view.name(), node))
        .build();
  }
}
