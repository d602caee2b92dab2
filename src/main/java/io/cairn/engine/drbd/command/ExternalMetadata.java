package io.cairn.engine.drbd.command;

import io.cairn.contract.Alerting;
import io.cairn.contract.FailbackCheck;
import io.cairn.contract.fact.BlockDevices;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.ManagedFile;
import io.cairn.diagnostic.Code;
import io.cairn.engine.drbd.state.DeclaredResources;
import io.cairn.engine.drbd.state.DrbdPaths;
import io.cairn.engine.drbd.state.MetadataPairing;
import io.cairn.graph.Below;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Script;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The external metadata device of a resource on one node, with its guards and commands. */
public record ExternalMetadata(LayerName resource, Below.Backing backing, DevicePath device) {
  /** Defines the shell function {@code metadata_state}. */
  public static final String FUNCTIONS =
      Script.resource(ExternalMetadata.class, "metadata-state.sh").withoutFinalNewline().text();

  /** Empty for internal metadata. */
  public static Optional<ExternalMetadata> of(Drbd resource, NodeName node, Cluster cluster) {
    return resource.beside().on(node).stream()
        .findFirst()
        .map(
            it ->
                new ExternalMetadata(
                    resource.name(), it, new DevicePath(Probe.path(it, node, cluster))));
  }

  /** Whether the node needs the {@link #script}. */
  public static boolean isOn(NodeName node, Cluster cluster) {
    return DeclaredResources.on(cluster, node).stream().anyMatch(it -> it.metadata().isPresent());
  }

  public static ManagedFile script() {
    return ManagedFile.whole(
            DrbdPaths.METADATA_SCRIPT,
            Script.resource(ExternalMetadata.class, "drbd-metadata.sh")
                .withShell("functions", FUNCTIONS)
                .withShell("script", DrbdPaths.SCRIPT)
                .withShell("stateDirectory", DrbdPaths.ROLES)
                .text())
        .checkedBy("sh", "-n", ManagedFile.CANDIDATE);
  }

  /** Writes new metadata, and records the backing disk that it describes. */
  public Command create() {
    return run("create");
  }

  /** Makes the device blank; refuses foreign content. */
  public Command erase() {
    return run("erase");
  }

  /**
   * Fails unless the metadata describes the backing disk; records that of a hand-built resource.
   */
  public Command check() {
    return run("check");
  }

  /**
   * Fails unless the node has recorded the two devices together, whatever the disk holds. Precedes
   * a wipe.
   */
  public Command owns() {
    return run("owns");
  }

  /** Blanks the backing disk, and writes new metadata. */
  public Command discard() {
    return run("discard");
  }

  /** Begins to watch the backing disk of a replica that an earlier script has attached. */
  public Command guard() {
    return run("guard");
  }

  public Alerting.Alert alert(NodeName node) {
    return new Alerting.Alert(
        resource,
        "critical",
        new Alerting.Notice(
            "replica-bypassed", "the replica of " + resource + " on " + node + " may be corrupt"),
        new Alerting.Notice(
            "replica-repaired",
            "the replica of " + resource + " on " + node + " is accepted again"),
        "[ ! -e %s.bypassed ] || echo 'Its backing disk was written to without DRBD.'"
            .formatted(DrbdPaths.pairing(resource)),
        Duration.ZERO);
  }

  public FailbackCheck failbackCheck() {
    return new FailbackCheck(
        Code.DRBD_REPLICA_BYPASSED,
        "[ \"$(%s)\" != bypassed ] || echo '%s was written to without DRBD'"
            .formatted(run("state").toShell(), resource));
  }

  private Command run(String verb) {
    return Command.exec("sh", DrbdPaths.METADATA_SCRIPT, verb, resource.text());
  }

  /** The device is the one that the plan saw and that drbdadm would write to, and is unused. */
  public List<Guard> isFree(NodeFacts facts) {
    return List.of(
        DrbdGuards.hasSize(device, facts.blocks().at(device).map(BlockDevices.Device::size)),
        isConfigured(),
        DrbdGuards.isUnused(device),
        Guard.isClosed(device));
  }

  public Guard isConfigured() {
    return Guard.that(
        device + " is the metadata device of " + resource,
        "[ \"$(readlink -f \"$(drbdadm sh-md-dev %s)\")\" = \"$(readlink -f %s)\" ]"
            .formatted(resource, device));
  }

  /** The device is in one of these states. */
  public Guard is(MetadataPairing... states) {
    List<String> words = Stream.of(states).map(MetadataPairing::word).toList();
    return Guard.that(
        device + " is " + String.join(" or ", words),
        "state=$(%s)\ncase $state in %s) ;; *) echo \"it is $state\"; exit 1 ;; esac"
            .formatted(run("state").toShell(), String.join(" | ", words)));
  }

  /**
   * With too small a bitmap, DRBD cuts off the end of the disk (drbd_int.h, drbd_get_max_capacity).
   */
  public Guard covers(DevicePath disk) {
    return Guard.that(
        device + " is large enough for the metadata of " + disk,
        "sectors=$(blockdev --getsz %s)\n[ \"$(blockdev --getsz %s)\" -ge $((8 * ((sectors + 262143) / 262144) + 72)) ]"
            .formatted(disk, device));
  }
}
