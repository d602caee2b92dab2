package io.cairn.protect;

import io.cairn.contract.Context;
import io.cairn.contract.fact.BlockDevices;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.LayerCondition;
import io.cairn.contract.step.Step;
import io.cairn.contract.step.Subject;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.engine.drbd.plan.ResourceView;
import io.cairn.engine.lvm.state.Lv;
import io.cairn.graph.Below;
import io.cairn.graph.LogicalVolume;
import io.cairn.graph.unit.Size;
import io.cairn.proposal.MountInspection;
import io.cairn.proposal.ProtectionProposal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The reasons to refuse a pending protection. */
record ProtectionRules(ProtectedStack stack, Context context) {
  List<Finding> findings() {
    ProtectionStage stage = ProtectionStage.of(stack, context);
    if (stage == ProtectionStage.UNDOING) {
      return List.of(refusal("'cairn protect --undo' was interrupted; run it again"));
    }
    NodeFacts facts = context.facts(stack.source()).orElseThrow();
    List<String> causes = new ArrayList<>(ofFile());
    causes.addAll(
        stack
            .place()
            .extendedSize()
            .map(size -> ofSize(size, facts, stage))
            .orElseGet(this::ofPeerSize));
    if (stage != ProtectionStage.SWITCHING) {
      causes.addAll(ofMount(new MountInspection(stack.mount(), facts)));
    }
    if (stack.view(context).on(stack.peer()).filter(ResourceView.OnNode::isNew).isEmpty()) {
      causes.add(stack.peer() + " does not answer, or has a replica with data");
    }
    return causes.stream().map(this::refusal).toList();
  }

  private List<String> ofFile() {
    List<String> causes = new ArrayList<>();
    if (!stack.isPlain()
        || stack.services().stream().anyMatch(service -> !service.files().isEmpty())) {
      causes.add(
          "until the switch, the file may have " + ProtectedStack.PLAIN + ", without 'files'");
    }
    if (!context.activeOn(stack.resource()).equals(List.of(stack.source()))) {
      causes.add("'prefer' must name the source, " + stack.source());
    }
    if (stack.place() instanceof MetadataPlace.Appended place
        && !stack.cluster().lowerLayers(stack.resource()).stream()
            .allMatch(
                lower ->
                    lower instanceof LogicalVolume volume
                        && volume.fixedSize().equals(place.volume().fixedSize()))) {
      causes.add("both nodes need an lv of the same size");
    }
    return causes;
  }

  private List<String> ofPeerSize() {
    Optional<Size> data = context.size(new Below.OnDisk(stack.disk()), stack.source());
    if (data.isEmpty()) {
      return List.of("the size of " + stack.disk() + " is unknown");
    }
    return context
            .sizeGrown(stack.cluster().below(stack.resource(), stack.peer()), stack.peer())
            .filter(size -> size.compareTo(data.get()) >= 0)
            .isPresent()
        ? List.of()
        : List.of(stack.peer() + " needs a backing device of at least " + data.get().exactText());
  }

  private List<String> ofSize(Size declared, NodeFacts facts, ProtectionStage stage) {
    Optional<Size> now =
        stack.place() instanceof MetadataPlace.Appended place
            ? place.in(facts).map(Lv::size)
            : facts.blocks().at(stack.disk()).map(BlockDevices.Device::size);
    Optional<Size> former =
        stage == ProtectionStage.UNTOUCHED
            ? now
            : facts
                .file(stack.record() + "/bytes")
                .found()
                .map(String::strip)
                .filter(text -> text.matches("\\d{1,18}"))
                .map(text -> new Size(Long.parseLong(text)));
    if (now.isEmpty() || former.isEmpty()) {
      return List.of("the size of " + stack.disk() + " is unknown");
    }
    long needed =
        Math.max(now.get().bytes(), ProtectionProposal.withMetadata(former.get()).bytes());
    return declared.bytes() >= needed
        ? List.of()
        : List.of(
            "%s needs 'size: %dM' for its data and DRBD's metadata"
                .formatted(
                    stack.cluster().lowerLayers(stack.resource()).getFirst().name(), needed >> 20));
  }

  private List<String> ofMount(MountInspection seen) {
    List<String> causes = new ArrayList<>(seen.obstacles());
    stack.appended().flatMap(_ -> seen.extensionObstacle()).ifPresent(causes::add);
    // LVM is not surveyed on a node without its layers; lvextend fails before the services stop
    if (stack.place() instanceof MetadataPlace.AppendedByPath
        && seen.device().filter(it -> !it.type().equals("lvm")).isPresent()) {
      causes.add(stack.disk() + " is not a logical volume");
    }
    if (context
        .facts(stack.source())
        .flatMap(facts -> facts.mounts().at(stack.mount()))
        .isEmpty()) {
      // a switch that was killed right after its unmount; the step's guards identify the volume
      return ProtectionStage.of(stack, context) == ProtectionStage.BEGUN ? List.of() : causes;
    }
    boolean isDeclared =
        seen.format().equals(stack.fileSystem().format().word())
            && seen.device().isPresent()
            && seen.device().equals(seen.facts().blocks().at(stack.disk()));
    if (causes.isEmpty() && !isDeclared) {
      causes.add("it is not " + stack.fileSystem().format().word() + " on " + stack.disk());
    }
    stack.undeclaredUsers(seen).forEach(causes::add);
    return causes;
  }

  /** The layers stay as they are on the source, and the services must not be in use on the peer. */
  List<Finding> objections(List<Step> steps) {
    return steps.stream()
        .filter(step -> !isPreparation(step) || stopsServiceOnPeer(step))
        .map(step -> refusal("the file asks for this on " + step.node() + ": " + step.intent()))
        .toList();
  }

  private boolean stopsServiceOnPeer(Step step) {
    return stack.services().stream()
        .anyMatch(
            service -> step.provides().contains(Condition.stopped(service.name(), stack.peer())));
  }

  /**
   * Whether the step is harmless before the switch: no sync, promotion or change of the source's
   * data.
   */
  private boolean isPreparation(Step step) {
    if (!(step.subject() instanceof Subject.OfLayer(var layer))) {
      return true;
    }
    boolean isOnPeer = step.node().equals(stack.peer());
    if (!layer.equals(stack.name())) {
      return isOnPeer || stack.appended().filter(it -> it.group().equals(layer)).isPresent();
    }
    return provides(step, LayerCondition.SHARED_SECRET)
        || provides(step, LayerCondition.CONFIGURED)
        || (isOnPeer
            && (provides(step, LayerCondition.METADATA) || provides(step, LayerCondition.UP)));
  }

  private boolean provides(Step step, LayerCondition kind) {
    return step.provides().contains(kind.of(stack.name(), step.node()));
  }

  private Finding refusal(String cause) {
    return Finding.error(Code.PROTECT_REFUSED)
        .at(Location.on(stack.source(), stack.mount()))
        .saw(cause, "")
        .because("The volume has the only copy of the data.", "Remove the cause, then: cairn plan");
  }
}
