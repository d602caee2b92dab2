package io.cairn.provider.lab;

import io.cairn.graph.net.SshTarget;
import io.cairn.host.Host;
import io.cairn.host.ScriptOutcome;
import io.cairn.host.SshOptions;
import io.cairn.provider.lab.local.LabFailure;
import io.cairn.provider.lab.local.LocalCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The login to a VM that is not configured as a particular node yet; all of these share one host
 * key.
 */
final class GenericLogin {
  private static final int ATTEMPTS = 8;

  private GenericLogin() {}

  /**
   * The ssh(1) options for the login.
   *
   * @param directory where to write the known_hosts file
   */
  static SshOptions options(NodeImage image, int port, Path directory) throws IOException {
    Path knownHosts = directory.resolve("known_hosts");
    Files.writeString(knownHosts, "node " + Files.readString(image.hostKey()));
    return new SshOptions(
        new SshTarget(Optional.of("root"), "127.0.0.1", Optional.of(port)),
        List.of(
            "-F", "none",
            "-i", image.key().toString(),
            "-o", "IdentitiesOnly=yes",
            "-o", "IdentityAgent=none",
            "-o", "HostKeyAlias=node",
            "-o", "StrictHostKeyChecking=yes",
            "-o", "KexAlgorithms=curve25519-sha256",
            "-o", "UserKnownHostsFile=\"" + knownHosts + "\""));
  }

  /**
   * Logs in, with retries: on a busy computer, an emulated node's first login may exceed ssh's
   * timeout.
   */
  static void connect(Host host) {
    ScriptOutcome outcome = host.run(":", "", _ -> {});
    for (int attempt = 1; attempt < ATTEMPTS && outcome instanceof ScriptOutcome.Lost; attempt++) {
      outcome = host.run(":", "", _ -> {});
    }
    require(outcome, "log in to the started node " + host.node());
  }

  /** Fails unless the script ran and succeeded. */
  static void require(ScriptOutcome outcome, String purpose) {
    switch (outcome) {
      case ScriptOutcome.Lost(String why, _) ->
          throw new LabFailure("Could not " + purpose + ": the connection was lost, " + why);
      case ScriptOutcome.Ended(var reply) -> {
        if (!reply.ok()) {
          throw new LabFailure(
              "Could not %s: exit status %d\n%s"
                  .formatted(
                      purpose, reply.exit(), LocalCommand.lastLines(reply.out() + reply.err())));
        }
      }
    }
  }
}
