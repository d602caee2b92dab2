package io.cairn.provider.lab;

import io.cairn.graph.Sha256;
import io.cairn.graph.name.ClusterName;
import io.cairn.graph.name.NodeName;
import io.cairn.provider.lab.local.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/**
 * The files of one lab.
 *
 * @param path the lab's directory
 * @param sockets its directory of unix sockets
 */
record LabDirectory(Path path, Path sockets) {
  /** The directory of that cluster's lab. */
  static LabDirectory of(LabPaths places, ClusterName cluster) {
    Path path = places.labs().resolve(cluster.text());
    String name = "cairn-" + Sha256.hex(path.toString()).substring(0, 12);
    return new LabDirectory(path, places.sockets().resolve(name));
  }

  /** Records that {@code up} completed, and the specification of the VMs. */
  Path description() {
    return path.resolve("description");
  }

  /** For ssh(1): the names of the nodes, with port, key and host keys. */
  Path sshConfig() {
    return path.resolve("ssh_config");
  }

  Path knownHosts() {
    return path.resolve("known_hosts");
  }

  Path key() {
    return path.resolve("key");
  }

  Path switchPorts() {
    return path.resolve("switch-ports");
  }

  Path switchLog() {
    return path.resolve("switch.log");
  }

  Path switchControl() {
    return sockets.resolve("control");
  }

  /** The socket of the nodes' BMC. */
  Path bmc() {
    return sockets.resolve("board");
  }

  Path bmcPassword() {
    return path.resolve("board-password");
  }

  Path registry() {
    return path.resolve("registry");
  }

  Path registrySocket() {
    return sockets.resolve("registry");
  }

  Path nodes() {
    return path.resolve("nodes");
  }

  NodeDirectory node(NodeName node) {
    return new NodeDirectory(nodes().resolve(node.text()));
  }

  /** The QMP socket of a node's QEMU. */
  Path qmp(LabVmSpec vm) {
    return sockets.resolve("qmp-" + vm.number());
  }

  /** The socket on which a node's QEMU reports a reset or a shutdown. */
  Path events(NodeName node) {
    return sockets.resolve("events-" + Sha256.hex(node.text()).substring(0, 12));
  }

  /** Locked while a node's QEMU is started or ended. */
  Path powerLock(NodeName node) {
    return path.resolve("power").resolve(node.text());
  }

  Path checkpoints() {
    return path.resolve("checkpoints");
  }

  /** The nodes that have a directory, by name. */
  List<NodeName> nodeNames() {
    return Directories.names(nodes()).stream().map(NodeName::new).sorted().toList();
  }

  /** The socket of a node's second serial line, while it runs from a saved state. */
  Path shell(LabVmSpec vm) {
    return sockets.resolve("shell-" + vm.number());
  }

  /**
   * The files of one node.
   *
   * @param path its directory
   */
  record NodeDirectory(Path path) {
    Path system() {
      return path.resolve("system.qcow2");
    }

    BootDisk bootDisk() {
      return new BootDisk(path);
    }

    /** The file with the version of the image's kernel. */
    Path kernel() {
      return path.resolve("kernel");
    }

    Path disk(LabVmSpec.Disk disk) {
      return path.resolve(disk.serial() + ".qcow2");
    }

    /** Arguments of QEMU for a cold boot, one on each line. */
    Path boot() {
      return path.resolve("boot.args");
    }

    /** The QEMU arguments of the node's last boot, which may have been under Xen. */
    Path running() {
      return path.resolve("running.args");
    }

    /**
     * The list of the node's data disks: on each line the serial, and the path in the cluster file.
     */
    Path disks() {
      return path.resolve("disks");
    }

    Path pid() {
      return path.resolve("pid");
    }

    Path console() {
      return path.resolve("console.log");
    }

    Path hostKey() {
      return path.resolve("host_key");
    }

    Path publicHostKey() {
      return path.resolve("host_key.pub");
    }

    /** The file with the port of 127.0.0.1 that is forwarded to the node's SSH server. */
    Path sshPort() {
      return path.resolve("ssh-port");
    }

    /** Exists once {@link ComposeNodes} has prepared the node. */
    Path usesRegistry() {
      return path.resolve("uses-registry");
    }

    /** Exists while the node's BMC has that fault. */
    Path bmc(BmcFault fault) {
      return path.resolve("board-is-" + fault.name().toLowerCase(Locale.ROOT));
    }

    /** The file with the path of the node's QMP socket. */
    Path qmp() {
      return path.resolve("qmp-path");
    }

    /** A connection to its QEMU. */
    Qmp connect() throws IOException {
      return Qmp.connect(Path.of(Files.readString(qmp()).strip()));
    }
  }
}
