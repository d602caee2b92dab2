package io.cairn.app;

import io.cairn.app.port.UserException;
import io.cairn.app.session.Session;
import io.cairn.contract.StoredBackup;
import io.cairn.engine.backup.BackupOperations;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.policy.Backup;
import io.cairn.host.ScriptOutcome;
import io.cairn.shell.Reply;
import java.util.List;
import java.util.Optional;

/** The declared backup repository, as the nodes of a session see it. */
public record BackupRepository(Session session, Backup backup) {
  /** A description of the layers that have backups of their own. */
  public static final String LAYER = "a file system, a VM, or a volume with no layer over it";

  /** The session's repository; throws {@link UserException} if the file declares no backups. */
  static BackupRepository of(Session session) {
    return new BackupRepository(
        session,
        session
            .cluster()
            .backup()
            .orElseThrow(
                () ->
                    new UserException(
                        "The file declares no backups. For example:\n"
                            + "backup: { to: \"sftp:cairn@backup.example.com:/srv/cairn\" }")));
  }

  /** The layers that are backed up. */
  List<Layer> layers() {
    return BackupOperations.all(session.cluster(), backup);
  }

  /** The layer of that name, which must have backups of its own. */
  Layer layer(String name) {
    Layer layer = session.layer(name);
    if (BackupOperations.isOne(layer, session.cluster())) {
      return layer;
    }
    throw new UserException(name + " is backed up with the layer below it. Name " + LAYER + ".");
  }

  /** The stored backups, oldest first. */
  List<StoredBackup> backups() {
    return BackupOperations.copies(ask(BackupOperations.LIST))
        .orElseThrow(() -> new UserException("The output of restic is not a list of backups."));
  }

  /** The output of the script on the first node where it succeeds. */
  String ask(String script) {
    String why = "No node answered.";
    for (NodeName node : session.cluster().nodes().keySet()) {
      Optional<Reply> reply = session.connection().ask(node, script);
      if (reply.filter(Reply::ok).isPresent()) {
        return reply.get().out();
      }
      why = reply.map(said -> node + ": " + said.err().strip()).orElse(why);
    }
    throw new UserException(why);
  }

  /** Passes the secret to the script on each node that makes backups. */
  void tell(String script, String secret) {
    for (NodeName node : session.cluster().nodes().keySet()) {
      if (session.connection().ask(node, BackupOperations.PASSWORD).filter(Reply::ok).isEmpty()) {
        continue;
      }
      switch (session.connection().tell(node, script, secret)) {
        case ScriptOutcome.Ended(var reply) when reply.ok() -> session.say(node + " has it now.");
        case ScriptOutcome.Ended(var reply) ->
            throw new UserException(node + ": " + reply.err().strip());
        case ScriptOutcome.Lost(var why, _) ->
            throw new UserException(node + " does not answer: " + why);
      }
    }
  }
}
