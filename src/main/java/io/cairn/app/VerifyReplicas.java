package io.cairn.app;

import io.cairn.app.port.Result;
import io.cairn.app.port.UserException;
import io.cairn.app.session.Invocation;
import io.cairn.app.session.Session;
import io.cairn.graph.Drbd;
import io.cairn.operate.Recovery;

/** {@code cairn verify}: DRBD's online verification of one resource. */
public record VerifyReplicas(Invocation invocation, String layer) {
  public Result run() {
    try (Session session = invocation.changing("cairn verify " + layer)) {
      if (!(session.layer(layer) instanceof Drbd resource)) {
        throw new UserException(layer + " is not a DRBD resource.");
      }
      if (session.cluster().isSingle(resource)) {
        throw new UserException(
            layer + " has no peer yet, so there is no second replica to compare.");
      }
      return session.run(
          Recovery.verify(session.survey(), resource),
          layer + ": both replicas are equal, block by block.");
    }
  }
}
