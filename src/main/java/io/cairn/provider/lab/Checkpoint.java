package io.cairn.provider.lab;

import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Size;
import io.cairn.provider.lab.local.Directories;
import io.cairn.provider.lab.local.DiskSpace;
import io.cairn.provider.lab.local.InterruptCleanup;
import io.cairn.provider.lab.local.LabFailure;
import io.cairn.provider.lab.local.Parallel;
import io.cairn.provider.lab.local.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A whole lab at one instant: each node's directory with its disks and faults, the memory of those
 * that run, and the links. All nodes are paused and continued together, and their monotonic clocks
 * stand still meanwhile, so no node takes another one for dead.
 *
 * @param path its directory; complete if it exists
 */
record Checkpoint(LabDirectory lab, NodePower power, Path path) {
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");

  static Checkpoint named(String name, LabDirectory lab, NodePower power) {
    if (!NAME.matcher(name).matches()) {
      throw new LabFailure(
          "'%s' cannot name a checkpoint: use up to 64 letters, digits, '.', '_' and '-'."
              .formatted(name));
    }
    return new Checkpoint(lab, power, lab.checkpoints().resolve(name));
  }

  static List<String> names(LabDirectory lab) {
    return Directories.names(lab.checkpoints()).stream().filter(NAME.asMatchPredicate()).toList();
  }

  boolean exists() {
    return Files.exists(path);
  }

  /**
   * Saves the checkpoint, replacing any of the same name.
   *
   * @param memory the memory size of each node
   * @return the running nodes
   */
  List<NodeName> save(Size memory) throws IOException {
    Checkpoint draft = new Checkpoint(lab, power, lab.checkpoints().resolve(".saving"));
    Directories.remove(draft.path());
    Files.createDirectories(draft.path());
    List<NodeName> running =
        lab.nodeNames().stream().filter(node -> power.of(node) == Power.ON).toList();
    DiskSpace.require(
        draft.path(),
        new Size(memory.bytes() * running.size() + Directories.bytes(lab.nodes())),
        "save the lab");
    Files.write(draft.links(), new SwitchControl(lab).ask("show"));
    if (new LabRegistry(lab).isRunning()) {
      Files.createFile(draft.registryRuns());
    }
    try (InterruptCleanup _ = InterruptCleanup.whenInterrupted(() -> tellAll(running, "cont"))) {
      tellAll(running, "stop");
      Parallel.run(running, draft::saveMemory);
      Directories.copy(lab.nodes(), draft.nodes());
    } finally {
      tellAll(running, "cont");
    }
    Directories.remove(path);
    Files.move(draft.path(), path, StandardCopyOption.ATOMIC_MOVE);
    return running;
  }

  /**
   * Restores the checkpoint, which stays unchanged, and discards the lab's current state.
   *
   * @return the running nodes
   */
  List<NodeName> restore(List<LabVmSpec> vms) throws IOException {
    Processes.of(lab.path()).end();
    SwitchControl control = new SwitchControl(lab);
    control.start(vms);
    Directories.remove(lab.nodes());
    Directories.copy(nodes(), lab.nodes());
    SshFiles.write(lab, lab.nodeNames());
    control.awaitControl();
    Files.readAllLines(links()).forEach(control::ask);
    if (Files.exists(registryRuns())) {
      new LabRegistry(lab).start();
    }
    List<NodeName> running =
        lab.nodeNames().stream().filter(node -> Files.exists(memory(node))).toList();
    Parallel.run(running, this::loadMemory);
    tellAll(running, "cont");
    return running;
  }

  private void saveMemory(NodeName node) throws IOException {
    try (Qmp qmp = lab.node(node).connect()) {
      Migration.save(qmp, memory(node), Migration.Memory.INCLUDED);
    }
  }

  private void loadMemory(NodeName node) throws IOException {
    LabDirectory.NodeDirectory files = lab.node(node);
    Files.deleteIfExists(files.pid());
    new XenBoot(files.bootDisk(), lab.sockets()).relink();
    List<String> arguments = new ArrayList<>(Files.readAllLines(files.running()));
    arguments.addAll(Migration.INCOMING);
    new LabTpm(lab, node).startWith(arguments);
    try (Qmp qmp = files.connect()) {
      Migration.load(qmp, memory(node), Migration.Memory.INCLUDED);
    }
    new DiskFault(files).restore();
  }

  private void tellAll(List<NodeName> nodes, String command) {
    try {
      Parallel.run(
          nodes,
          node -> {
            try (Qmp qmp = lab.node(node).connect()) {
              qmp.execute(command, Map.of());
            }
          });
    } catch (IOException e) {
      throw new LabFailure("Could not send '" + command + "' to the nodes of the lab", e);
    }
  }

  private Path nodes() {
    return path.resolve("nodes");
  }

  private Path registryRuns() {
    return path.resolve("registry-runs");
  }

  private Path links() {
    return path.resolve("links");
  }

  private Path memory(NodeName node) {
    return path.resolve(node + ".memory");
  }
}
