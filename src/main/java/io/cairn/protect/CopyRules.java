package io.cairn.protect;

import io.cairn.contract.Context;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Step;
import io.cairn.contract.step.Subject;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Service;
import io.cairn.graph.storage.FileSystemFormat;
import io.cairn.proposal.DataPaths;
import io.cairn.proposal.MountInspection;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The reasons to refuse a pending copy of directories, and other commands meanwhile. */
record CopyRules(CopiedStack stack, Context context) {
  List<Finding> findings() {
    return switch (CopyEngine.stage(context)) {
      case NONE, SWITCHED, PROTECTED -> List.of();
      case UNKNOWN, UNDOING, UNDONE -> List.of(unfinished());
      case SWITCHING -> ofFile().stream().map(this::refusal).toList();
      case UNTOUCHED, BEGUN ->
          Stream.concat(ofFile().stream(), ofDirectories().stream())
              .distinct()
              .map(this::refusal)
              .toList();
    };
  }

  private List<String> ofFile() {
    List<String> causes = new ArrayList<>(DataPaths.obstacles(stack.mounts()));
    if (!stack.hasOnlyStorageAndServices()
        || stack.services().stream().anyMatch(service -> !service.files().isEmpty())) {
      causes.add("until the switch, the file may have " + CopiedStack.PLAIN + ", without 'files'");
    }
    stack.fileSystems().stream()
        .filter(it -> !Set.of(FileSystemFormat.EXT4, FileSystemFormat.XFS).contains(it.format()))
        .forEach(it -> causes.add(it.name() + " must be ext4 or XFS"));
    stack.services().stream()
        .filter(it -> !stack.cluster().lowerLayers(it).containsAll(stack.fileSystems()))
        .forEach(it -> causes.add(it.name() + " must be over all the file systems"));
    if (!context.activeOn(stack.resource()).equals(List.of(stack.source()))) {
      causes.add(stack.name() + " must not be primary on " + stack.peer());
    }
    if (context.facts(stack.peer()).isEmpty()) {
      causes.add(stack.peer() + " does not answer");
    }
    return causes;
  }

  private List<String> ofDirectories() {
    MountInspection seen =
        new MountInspection(stack.mount(), context.facts(stack.source()).orElseThrow());
    return Stream.concat(seen.obstacles().stream(), stack.undeclaredUsers(seen)).toList();
  }

  /** The services stay as they are on the source, and must not be in use on the peer. */
  List<Finding> objections(List<Step> steps) {
    return steps.stream()
        .filter(step -> stack.services().stream().anyMatch(service -> changes(step, service)))
        .map(step -> refusal("the file asks for this on " + step.node() + ": " + step.intent()))
        .toList();
  }

  private boolean changes(Step step, Service service) {
    return step.node().equals(stack.source())
        ? step.subject().equals(new Subject.OfLayer(service.name()))
        : step.provides().contains(Condition.stopped(service.name(), stack.peer()));
  }

  private Finding refusal(String cause) {
    return Finding.error(Code.PROTECT_REFUSED)
        .at(Location.on(stack.source(), stack.names()))
        .saw(cause, "")
        .because(
            "Only this server has the data.",
            "Remove the cause, then: cairn plan"
                + (CopyEngine.stage(context) == CopyStage.SWITCHING
                    ? "\nThe services may be stopped. To start them on the old directories: cairn protect --undo"
                    : ""));
  }

  Finding unfinished() {
    return Finding.error(Code.PROTECT_UNFINISHED)
        .at(Location.of(stack.name()))
        .saw("the replicas may have an incomplete or outdated copy of " + stack.names(), "")
        .because("No service may start on that copy.", wayOn());
  }

  /** The operator's next step. */
  String wayOn() {
    return switch (CopyEngine.stage(context)) {
      case NONE, UNTOUCHED, BEGUN, SWITCHING, SWITCHED, PROTECTED ->
          "Finish with 'cairn apply', or go back with 'cairn protect --undo'.";
      case UNKNOWN ->
          "Bring the first server back, and name it in 'prefer'. If it is lost, and the services last ran on the copy, accept the copy on the second:\n  rm "
              + stack.peerMarker();
      case UNDOING -> "Run 'cairn protect --undo' again.";
      case UNDONE -> new CopyUndo(stack, context).removal();
    };
  }
}
