package io.cairn.engine.lxc;

import io.cairn.contract.step.Command;
import io.cairn.graph.Lxc;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The commands that write a container's host name, address, name servers and identity into its root
 * file system.
 *
 * <p>The container controls every file there, and may be running. So none of its programs is run:
 * the node's own edit the files, with the IDs of the container's root, through a bind mount that
 * follows no symbolic link and opens no device (mount(8), {@code nosymfollow}: Linux 5.10,
 * util-linux 2.38).
 *
 * @param rootfs path on the node
 */
record RootfsCustomization(Lxc layer, String rootfs, Optional<IdRange> ids) {
  private static final String SCRIPT =
      Shell.resource(RootfsCustomization.class, "settle.sh").replaceAll("(?m)^ *(?:#.*)?\\n", "");

  private static final String ENTER =
      """
      mount --bind -o nosymfollow,nodev,noexec,nosuid -- "$1" "$1"
      cd -- "$1"; shift
      findmnt --noheadings --output VFS-OPTIONS --target . | grep --quiet nosymfollow
      exec "$@\"""";

  // if the node runs systemd-resolved, use its upstream name servers
  private static final String NAME_SERVERS =
      """
      servers=/etc/resolv.conf
      [ ! -e /run/systemd/resolve/resolv.conf ] || servers=/run/systemd/resolve/resolv.conf
      """;

  /** Customizes a new container. */
  Command atFirst() {
    return Command.script(NAME_SERVERS + script("new", "\"$(cat \"$servers\" 2>/dev/null)\""));
  }

  /** Customizes a clone, which gets its own identity and SSH host keys. */
  Command asClone() {
    return Command.script(script("clone", "''"));
  }

  /** Customizes the container again after a change of name or address. */
  Command again() {
    return Command.script(script("again", "''"));
  }

  private String network() {
    if (layer.address().isPresent()) {
      return "static";
    }
    return layer.network().isPresent() ? "dhcp" : "none";
  }

  // The timeout covers a running container that replaces a file with a named pipe. With slave
  // propagation, the namespace does not block unmounting other file systems (mount_namespaces(7)).
  private String script(String occasion, String servers) {
    List<String> argv =
        new ArrayList<>(List.of("timeout", "600", "unshare", "--mount", "--propagation=slave"));
    argv.addAll(List.of("sh", "-euc", ENTER, "enter", rootfs));
    ids.map(IdRange::prefix).ifPresent(argv::addAll);
    argv.addAll(List.of("sh", "-eu", "-s", occasion, ContainerConfig.hostName(layer)));
    argv.add(layer.address().map(own -> own.address().toString()).orElse("127.0.1.1"));
    argv.add(network());
    return "%s %s <<'CAIRN_SETTLE'\n%sCAIRN_SETTLE".formatted(Shell.join(argv), servers, SCRIPT);
  }
}
