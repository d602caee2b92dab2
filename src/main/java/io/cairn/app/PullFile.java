package io.cairn.app;

import io.cairn.app.port.Reporter;
import io.cairn.app.port.UserException;
import io.cairn.app.revision.Checkout;
import io.cairn.app.revision.PulledFiles;
import io.cairn.app.revision.Revision;
import io.cairn.app.session.Invocation;
import io.cairn.app.session.Session;
import io.cairn.shell.Printable;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/**
 * {@code cairn pull}: fetches the last revision of the cluster file from one node.
 *
 * @param host as ssh(1) takes it
 * @param name the cluster's name; in the lab, that of the lab
 */
public record PullFile(Invocation invocation, String host, Optional<String> name) {
  public void run() {
    Revision revision = fetch();
    PulledFiles files = PulledFiles.of(revision.inputs(), invocation.source().path());
    files.write();
    new Checkout(invocation.source()).markSeen(revision.inputs());
    Reporter reporter = invocation.reporter();
    reporter.say("Pulled %s from %s:".formatted(revision.title(), host));
    files.texts().keySet().forEach(path -> reporter.say("  " + path));
    if (!files.omitted().isEmpty()) {
      reporter.say("Not pulled: " + String.join(", ", files.omitted()));
    }
    reporter.say(
        "No secret is pulled. 'status', 'failover' and 'resolve' work without the missing files.");
  }

  private Revision fetch() {
    try (Session session = new NamedServers(invocation, List.of(host), name).open()) {
      SortedMap<String, Revision> found =
          session.records().clustersOn(session.cluster().nodes().firstEntry().getKey());
      name.ifPresent(wanted -> found.keySet().retainAll(Set.of(wanted)));
      if (found.isEmpty()) {
        throw new UserException(
            "%s has no readable revision%s. Try another node; each 'cairn apply' stores one."
                .formatted(host, name.map(wanted -> " of " + wanted).orElse("")));
      }
      if (found.size() > 1) {
        throw new UserException(
            "%s has the files of several clusters: %s. Choose one with --name."
                .formatted(host, Printable.line(String.join(", ", found.keySet()))));
      }
      return found.firstEntry().getValue();
    }
  }
}
