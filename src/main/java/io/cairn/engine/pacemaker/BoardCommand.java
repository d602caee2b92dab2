package io.cairn.engine.pacemaker;

import io.cairn.engine.Shell;
import io.cairn.graph.Cluster;
import io.cairn.graph.Fence;
import io.cairn.graph.NodeName;
import java.util.ArrayList;
import java.util.List;

/**
 * How the distribution's own agent talks to a node's board.
 *
 * @param password a command that prints it
 */
record BoardCommand(NodeName node, Fence fence, String password) {
  /** With the password that the nodes keep. */
  static BoardCommand of(NodeName node, Cluster cluster) {
    return new BoardCommand(node, cluster.node(node).fence().orElseThrow(), Passwords.script(node));
  }

  /** Shell that lacks only its {@code --action}. */
  String text() {
    List<String> argv = new ArrayList<>(agent());
    argv.addAll(List.of("--username=" + fence.user(), "--password-script=" + password));
    return Shell.join(argv);
  }

  private List<String> agent() {
    return switch (fence.protocol()) {
      case Fence.Protocol.Redfish(int port, String system) ->
          List.of(
              "fence_redfish",
              "--ip=" + fence.address(),
              "--ipport=" + port,
              "--systems-uri=" + system,
              // boards sign their certificates themselves
              "--ssl-insecure");
      case Fence.Protocol.Ipmi() ->
          List.of("fence_ipmilan", "--ip=" + fence.address(), "--lanplus");
      case Fence.Protocol.OpenStack(
              String project,
              String domain,
              String userDomain,
              String server) ->
          List.of(
              "fence_openstack",
              "--auth-url=" + fence.address(),
              "--project-name=" + project,
              "--project-domain-name=" + domain,
              "--user-domain-name=" + userDomain,
              "--plug=" + server,
              // Nova gives a machine 60 s to shut down first (nova.conf, shutdown_timeout)
              "--power-timeout=150");
    };
  }

  /** Shell that fails, with a reason, unless the board says that its node has power. */
  String question() {
    return """
    said=$(timeout 90 %2$s --action=status 2>&1) || {
      case $said in
        *'Status: OFF'*) echo "the board of %1$s says that it has no power: is it that of another server?" ;;
        *) echo "the board of %1$s does not answer as it should (for another password: cairn board %1$s): $said" ;;
      esac
      exit 1
    }\
    """
        .formatted(node, text());
  }
}
