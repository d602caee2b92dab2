package io.cairn.cluster.grammar;

import static io.cairn.cluster.grammar.FieldValues.isTrue;
import static io.cairn.cluster.grammar.FieldValues.size;
import static io.cairn.cluster.grammar.FieldValues.text;
import static io.cairn.cluster.grammar.LayerGrammar.over;
import static io.cairn.cluster.grammar.LayerGrammar.snapshots;
import static io.cairn.cluster.grammar.LayerGrammar.typeKey;

import io.cairn.cluster.grammar.LayerType.ProvidedKind;
import io.cairn.cluster.yaml.Value;
import io.cairn.graph.Below;
import io.cairn.graph.ContainerContents;
import io.cairn.graph.Layer;
import io.cairn.graph.Lxc;
import io.cairn.graph.Privilege;
import io.cairn.graph.ServiceFile;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NetworkName;
import io.cairn.graph.net.Subnet;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The grammar of the LXC container type. */
public final class ContainerGrammar {
  public static final String SSH_KEYS = "ssh-keys";

  static final LayerType LXC =
      new LayerType(
          "lxc",
          ProvidedKind.NOTHING,
          List.of(
              ProvidedKind.FILE_SYSTEM,
              ProvidedKind.VOLUME,
              ProvidedKind.THIN,
              ProvidedKind.REPLICA),
          "A container's root directory is stored in a file system.",
          Form.of(
                  typeKey("lxc"),
                  over(
                      "The file system that holds the container's root directory. Over a volume or a DRBD resource, Cairn [adds the ext4 layer](../containers.md#a-container-on-its-own-volume) `NAME-data`, mounted at `/srv/NAME`.",
                      "store1"),
                  ShortFormGrammar.fileStorage(),
                  Key.required(
                      "image",
                      new Shape.Text(TextRule.IMAGE),
                      "The distribution and release to install, or the absolute path of a root file system tarball on the node.",
                      "debian/13"),
                  Key.optional(
                      "network",
                      new Shape.Text(TextRule.NETWORK_NAME),
                      "none; the container has no network",
                      "The network whose bridge it is attached to.",
                      "lan"),
                  Key.optional(
                      "address",
                      new Shape.Text(TextRule.ADDRESS),
                      "DHCP",
                      "The container's IP address in that network; the prefix length is optional.",
                      "10.1.0.20/24"),
                  Key.optional(
                      "memory",
                      new Shape.Text(TextRule.SIZE),
                      "no limit",
                      "The memory limit.",
                      "2G"),
                  Key.optional(
                      "cpus",
                      new Shape.Count(1, 1024),
                      "no limit",
                      "The CPU limit, as a number of CPUs.",
                      "2"),
                  Key.optional(
                      "privileged",
                      new Shape.Flag(),
                      "false",
                      "Whether the container is privileged: root in the container is root on the node.",
                      "false"),
                  Key.optional(
                      "packages",
                      new Shape.ListOf(TextRule.PACKAGE),
                      "none",
                      "The [packages](../containers.md#packages) to install in the container, with its own apt.",
                      "[mariadb-server]"),
                  ServiceFileGrammar.IN_CONTAINER,
                  Key.optional(
                      SSH_KEYS,
                      new Shape.ListOf(TextRule.USER_KEY),
                      "none",
                      "The [public keys](../containers.md#ssh-keys) that may log in as root. They replace root's `authorized_keys`, and `openssh-server` is installed.",
                      "[ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA anna]"),
                  ReadyGrammar.ready(
                      "ready as soon as it is running",
                      "The check runs inside the container; without a host it connects to any local address that listens on the port.",
                      "3306"),
                  ReadyGrammar.timeout(),
                  TimeoutGrammar.start("5m"),
                  TimeoutGrammar.stop("2m"),
                  snapshots(),
                  LayerGrammar.yields(),
                  BackupGrammar.before("the backup snapshot is taken, inside the container"),
                  BackupGrammar.trial(),
                  RehearsalGrammar.key("in the copy of the container"),
                  BackupGrammar.ofLayer())
              .later("nodes")
              .instead("over", ShortFormGrammar.STORAGE),
          LayerPages.LXC,
          ContainerGrammar::container);

  private ContainerGrammar() {}

  private static Layer container(LayerName name, Below over, Value.Fields layer) {
    boolean privileged = layer.word("privileged").filter(word -> isTrue(word.text())).isPresent();
    return new Lxc(
        name,
        over,
        text(layer, "image"),
        layer.word("network").map(word -> new NetworkName(word.text())),
        layer.word("address").flatMap(word -> Subnet.parse(word.text())),
        size(layer, "memory"),
        layer.word("cpus").map(word -> Integer.valueOf(word.text())),
        privileged ? Privilege.PRIVILEGED : Privilege.UNPRIVILEGED,
        FieldValues.snapshots(layer),
        ReadyGrammar.read(layer),
        TimeoutGrammar.read(layer),
        FieldValues.layer(layer, LayerGrammar.YIELDS),
        contents(layer),
        RehearsalGrammar.read(layer));
  }

  private static ContainerContents contents(Value.Fields layer) {
    Set<String> packages = new LinkedHashSet<>(FieldValues.texts(layer, "packages"));
    List<ServiceFile> files = new ArrayList<>(ServiceFileGrammar.read(layer));
    List<String> keys = FieldValues.texts(layer, SSH_KEYS);
    if (!keys.isEmpty()) {
      packages.add("openssh-server");
      files.add(authorizedKeys(keys));
    }
    return new ContainerContents(List.copyOf(packages), files);
  }

  private static ServiceFile authorizedKeys(List<String> keys) {
    return new ServiceFile(
        ContainerContents.AUTHORIZED_KEYS,
        Optional.of(keys.stream().map(key -> key.strip() + "\n").collect(Collectors.joining())),
        Optional.empty(),
        new ServiceFile.Permissions("root", "root", "0600"),
        Optional.empty(),
        false,
        false,
        Optional.empty());
  }

  /** Whether the layer is a container. */
  public static boolean isContainer(Value.Fields layer) {
    return Draft.type(layer).equals(LXC);
  }
}
