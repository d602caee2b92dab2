package io.cairn.engine.node;

import io.cairn.diagnostic.AccessFailure;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.name.NodeName;
import java.util.Collection;
import java.util.stream.Collectors;

/** The findings for a login that cannot become root. */
final class RootRules {

  private static final String NEEDED =
      "Managing disks, networks and packages requires root. Without root privileges, much of the node's state is not even visible.";

  // sudoers(5) recommends visudo: a syntax error in any file disables sudo altogether
  private static final String EDIT = "  visudo -f /etc/sudoers.d/cairn";

  private RootRules() {}

  /** The login has no root privileges on the node; quotes the message of sudo(8). */
  static Finding refused(NodeName node, String why, AccessFailure.NoRoot cause) {
    return Finding.error(Code.NODE_NOT_ROOT)
        .at(Location.of(node))
        .saw(why, "root, or a user who may use sudo")
        .because(NEEDED, remedy(node, cause.user(), cause.sudo()));
  }

  private static String remedy(NodeName node, String user, AccessFailure.Sudo sudo) {
    if (sudo == AccessFailure.Sudo.NEEDS_TERMINAL) {
      return "Let "
          + user
          + " use sudo without a terminal, with the line 'Defaults:"
          + user
          + " !requiretty':\n"
          + EDIT;
    }
    if (sudo == AccessFailure.Sudo.WRONG_PASSWORD) {
      return "Try again with the right password, or let "
          + user
          + " use sudo without a password"
          + rule(user);
    }
    return "On "
        + node
        + (sudo == AccessFailure.Sudo.NOT_INSTALLED
            ? ", install sudo (apt-get install sudo), and"
            : ",")
        + " let "
        + user
        + " use sudo"
        + rule(user)
        + "\nOr log in as root: set ssh: root@HOST in the cluster file, and add your key to /root/.ssh/authorized_keys on the node.";
  }

  /** The sudo prompt was not answered: one finding for all nodes, since one answer is enough. */
  static Finding unanswered(Collection<NodeName> nodes, String why, String user) {
    return Finding.error(Code.NODE_SUDO_PASSWORD)
        .at(Location.of(nodes.stream().map(NodeName::text).collect(Collectors.joining(", "))))
        .saw(why, "the password, typed at a terminal, or passwordless sudo")
        .because(
            NEEDED,
            "Run Cairn in a terminal: it asks once for all nodes. Or let "
                + user
                + " use sudo without a password on each node"
                + rule(user));
  }

  private static String rule(String user) {
    return ", with the line '" + user + " ALL=(root) NOPASSWD: ALL':\n" + EDIT;
  }
}
