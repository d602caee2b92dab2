package io.cairn.app;

import io.cairn.app.port.UserException;
import io.cairn.app.session.ExportPasswords;
import io.cairn.app.session.Invocation;
import io.cairn.app.session.Session;
import io.cairn.engine.export.ExportLogin;
import io.cairn.graph.Cluster;
import io.cairn.graph.Export;
import io.cairn.graph.Layer;
import java.util.List;
import java.util.Optional;

/** {@code cairn password}: sets the password of an SMB user, or the CHAP secret of a target. */
public record ChangeExportPassword(Invocation invocation, String layer, Optional<String> user) {

  public void run() {
    try (Session session = invocation.changing("cairn password")) {
      ExportLogin login = login(session.layer(layer), session.cluster());
      if (!new ExportPasswords(session).ask(login)) {
        throw new UserException("no password was given; nothing was changed.");
      }
      session.say("All nodes have the new " + login.words() + ".");
      session.say(
          "Connected clients keep their sessions, and need it at their next login, as after a failover. To end the sessions now: cairn move "
              + layer
              + " NODE");
    }
  }

  private ExportLogin login(Layer named, Cluster cluster) {
    List<ExportLogin> logins =
        named instanceof Export export ? ExportLogin.of(export, cluster) : List.of();
    if (logins.isEmpty()) {
      throw new UserException(
          layer + " has no password: name a layer of type smb, or of type iscsi with 'chap'.");
    }
    List<ExportLogin> matching =
        logins.stream().filter(login -> user.map(login.user()::equals).orElse(true)).toList();
    if (matching.size() != 1) {
      throw new UserException(
          "name one of the users of %s: %s."
              .formatted(
                  layer, String.join(", ", logins.stream().map(ExportLogin::user).toList())));
    }
    return matching.getFirst();
  }
}
