package io.cairn.protect;

import io.cairn.contract.Context;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.step.Subject;
import io.cairn.contract.systemd.UnitCommands;
import io.cairn.contract.systemd.Units;
import io.cairn.engine.drbd.command.DrbdGuards;
import io.cairn.engine.drbd.command.ExternalMetadata;
import io.cairn.engine.drbd.plan.InPlaceReplica;
import io.cairn.engine.drbd.plan.ResourceView;
import io.cairn.engine.lvm.plan.AdoptedVolume;
import io.cairn.engine.service.InstalledService;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The steps back to a plain file system on the source. No volume is shrunk or removed. */
public record ProtectionUndo(Context context) implements Undo {
  private ProtectedStack stack() {
    return ProtectedStack.of(context.cluster()).orElseThrow();
  }

  @Override
  public Optional<String> obstacle() {
    if (ProtectedStack.of(context.cluster()).isEmpty()) {
      return Optional.of("the file has no 'protect' that names a protected resource");
    }
    if (!context.observed().unreachable().isEmpty() && !isPending() && !isOnlyCopy()) {
      return Optional.of("both nodes are needed: " + context.observed().unreachable());
    }
    ResourceView view = stack().view(context);
    if (!stack().isPlain()
        || view.seen().stream().anyMatch(on -> on.facts().isDecidedByPacemaker())) {
      return Optional.of("first reduce the cluster to " + ProtectedStack.PLAIN);
    }
    return switch (ProtectionStage.of(stack(), context)) {
      case NONE, UNTOUCHED -> Optional.of(stack().source() + " has no protection to undo");
      case BEGUN, SWITCHING, UNDOING -> Optional.empty();
      case SWITCHED, PROTECTED ->
          hasLatestData(view) || isOnlyCopy()
              ? Optional.empty()
              : Optional.of(
                  "%1$s must be primary, up to date and connected; see 'cairn status', then: cairn move %2$s %1$s"
                      .formatted(stack().source(), stack().name()));
    };
  }

  /** Then the peer has no data yet, or has been retired. */
  private boolean isPending() {
    return ProtectionStage.of(stack(), context).isPending();
  }

  /** Then the source may be diskless, secondary, down or alone: its disk has all there is. */
  private boolean isOnlyCopy() {
    ResourceView view = stack().view(context);
    return ProtectionStage.of(stack(), context) == ProtectionStage.SWITCHED
        && view.on(stack().source())
            .filter(source -> new InitialCopy(source, view.on(stack().peer())).isUnfinished())
            .isPresent();
  }

  /** A healthy source needs no such proof, and its sync may end while the steps run. */
  private boolean reliesOnIncompletePeer() {
    return isOnlyCopy() && !(isPeerReachable() && hasLatestData(stack().view(context)));
  }

  private boolean isPeerReachable() {
    return context.facts(stack().peer()).isPresent();
  }

  /** The peer is down after an interrupted undo. Its volume is never written to. */
  private boolean hasLatestData(ResourceView view) {
    boolean isPeerOut =
        view.on(stack().peer())
            .filter(on -> on.isNew() || (on.minor().isEmpty() && !hasWrittenAlone(on)))
            .isPresent();
    return view.on(stack().source())
        .filter(on -> on.isPrimary() && on.isUpToDate() && (on.isConnected() || isPeerOut))
        .isPresent();
  }

  private static boolean hasWrittenAlone(ResourceView.OnNode on) {
    return on.ids().filter(ids -> ids.isUpToDate() && ids.tracksChanges()).isPresent();
  }

  /** The peer goes first, so that it can never take over with stale data. */
  @Override
  public List<Step> steps() {
    if (!isPeerReachable()) {
      return List.of(switchBack().build());
    }
    Step begin = begin().build();
    Step peer = retirePeer().needs(Condition.done(begin)).build();
    return List.of(
        begin.also(Set.of(), Set.of(Condition.done(begin))),
        peer.also(Set.of(), Set.of(Condition.done(peer))),
        switchBack().needs(Condition.done(peer)).build());
  }

  @Override
  public String result() {
    return "%s is a plain file system on %s again. Any copy in %s on %s is no longer updated; remove it with lvremove."
            .formatted(stack().mount(), stack().source(), peerDisk(), stack().peer())
        + ExternalMetadata.of(stack().resource(), stack().peer(), context.cluster())
            .map(it -> " Its metadata volume, " + it.device() + ", can be removed too.")
            .orElse("")
        + (stack().isDetached(context)
            ? " DRBD had detached "
                + stack().disk()
                + ", which has the only complete copy: back it up now."
            : "")
        + (isPeerReachable()
            ? ""
            : " That server did not answer, and may still have the resource's configuration. If it was ever promoted, its copy may have newer writes: keep it.");
  }

  private DevicePath peerDisk() {
    return context.deviceBelow(stack().resource(), stack().peer());
  }

  private DrbdGuards guards() {
    return stack().view(context).guards();
  }

  private Step.Builder begin() {
    return onSource("begin-undo")
        .says("Check that only the services use " + stack().mount(), "it must be unmounted")
        .runs(
            stack().functions(),
            Command.script("! is_retired || ! is_mounted || refuse_other_users"));
  }

  private Step.Builder onSource(String verb) {
    Step.Builder step =
        Step.node(Subject.OfNode.PROTECT, verb, stack().source())
            .mark(PlanSymbol.CHANGE)
            .guard(stack().holdsRecordedData());
    if (!isPending()) {
      if (reliesOnIncompletePeer()) {
        step.guard(guards().seesNoUpToDatePeer());
      } else {
        step.guard(guards().isPrimary()).guard(guards().isUpToDateHere());
      }
      step.guard(
          Guard.that(
              "/etc/fstab still has the former line, after '" + stack().fstabPrefix() + "'",
              stack().isRetired()));
    }
    return step;
  }

  private Step.Builder retirePeer() {
    Step.Builder step = Step.node(Subject.OfNode.PROTECT, "retire", stack().peer());
    if (reliesOnIncompletePeer()) {
      step.guard(guards().isNotUpToDateHere());
    }
    return step.mark(PlanSymbol.DESTROY)
        .says("Remove " + stack().name() + " and its units", "the volume and the packages stay")
        .guard(guards().isNotPrimary())
        .runs(removal(stack().peer()))
        .runs(
            Command.script(
                "[ ! -d %1$s ] || chattr -i -- %1$s".formatted(Shell.quote(stack().mount()))),
            UnitCommands.RELOAD)
        .includes(removeReplica(stack().peer()));
  }

  private Step.Builder switchBack() {
    ProtectedStack stack = stack();
    return onSource("switch-back")
        .effect(Effect.DISRUPTIVE)
        .says(
            "Stop the services, mount %s without DRBD, and start them again"
                .formatted(stack.mount()),
            "its fstab line and its label are restored")
        .runs(
            stack.functions(),
            Command.script(
                Protection.script("switch-back.sh")
                    .withShell(
                        "wipeInternalMetadata",
                        stack.place().extendedSize().isPresent()
                            ? "wipefs --quiet --all --types drbd -- \"$disk\""
                            : ":")
                    .withShell("removeResource", Protection.shell(removal(stack.source())))
                    .with("device", context.device(stack.resource(), stack.source()))
                    .with("mountUnit", Units.mount(stack.mount()))
                    .text()))
        .runs(Guard.isMounted(stack.mount(), stack.disk()).test())
        .runs(
            Command.script(
                """
            %ssync --file-system /etc/systemd/system
            rm -rf "$record~"
            mv "$record" "$record~"
            rm -r "$record~"
            sync --file-system /var/lib/cairn"""
                    .formatted(
                        stack
                            .appended()
                            .map(
                                place -> new AdoptedVolume(place.volume(), stack.source(), context))
                            .map(volume -> volume.release().toShell() + "\n")
                            .orElse(""))));
  }

  /** Works on whatever part exists, and stops no service that runs without DRBD. */
  private List<Command> removal(NodeName node) {
    List<Command> commands = new ArrayList<>(removeReplica(node).commands());
    stack()
        .services()
        .forEach(
            service ->
                commands.addAll(new InstalledService(service, context.cluster()).release(node)));
    commands.add(Command.exec("sync", "--file-system", "/etc/systemd/system", "/var/lib"));
    return commands;
  }

  private Step removeReplica(NodeName node) {
    return new InPlaceReplica(stack().view(context), node, context)
        .remove(Units.mount(stack().mount()));
  }
}
