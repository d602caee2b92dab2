package io.cairn.engine.rehearsal;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Probe;
import io.cairn.graph.name.LayerName;
import io.cairn.shell.Reply;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The facts that one node reported about the rehearsals of one workload. */
record RehearsalFacts(List<String> lines) {
  RehearsalFacts {
    lines = List.copyOf(lines);
  }

  /** One of the script's records. */
  record Entry(Instant at, List<String> text) {
    Entry {
      text = List.copyOf(text);
    }
  }

  static Probe probe(RehearsalFiles files) {
    return new Probe(
            name(files.workload().name()),
            """
            for unit in %1$s; do
              for link in /etc/systemd/system/*.wants/"$unit"; do [ ! -L "$link" ] || echo "enabled $unit"; done
            done
            unit %3$s; echo "timer $active"
            [ ! -e %2$s ] || sh %2$s report
            """
                .formatted(String.join(" ", files.enabled()), files.script(), files.timer()),
            List.of(files.timer()))
        .unansweredOnFailure();
  }

  static RehearsalFacts of(LayerName layer, NodeFacts facts) {
    return new RehearsalFacts(facts.reply(name(layer)).map(Reply::out).orElse("").lines().toList());
  }

  private static String name(LayerName layer) {
    return "rehearsal:" + layer;
  }

  List<String> enabled() {
    return values("enabled");
  }

  boolean isScheduled() {
    return lines.contains("timer active");
  }

  boolean isRunning() {
    return lines.contains("running yes");
  }

  boolean hasNewerPackages() {
    return lines.contains("packages changed");
  }

  Optional<String> leftSnapshot() {
    return values("snapshot").stream().findFirst();
  }

  Optional<Entry> passed() {
    return entry("passed");
  }

  /** The seconds that the copy took to start in the last rehearsal that passed. */
  Optional<Long> startSeconds() {
    return passed().filter(it -> !it.text().isEmpty()).flatMap(it -> number(it.text().getLast()));
  }

  /** A failure stands until a rehearsal passes. */
  Optional<Entry> failed() {
    return entry("failed");
  }

  /** Present if the last rehearsal had no verdict. */
  Optional<Entry> inconclusive() {
    return entry("inconclusive").filter(_ -> !isRunning());
  }

  /** The scheduled rehearsals since the last verdict. */
  long missed() {
    return values("missed").stream().findFirst().flatMap(RehearsalFacts::number).orElse(0L);
  }

  private Optional<Entry> entry(String kind) {
    List<String> record = values(kind);
    return record.stream()
        .findFirst()
        .map(first -> Instant.ofEpochSecond(number(first).orElse(0L)))
        .map(at -> new Entry(at, record.subList(1, record.size())));
  }

  private static Optional<Long> number(String text) {
    return Optional.of(text).filter(it -> it.matches("\\d{1,11}")).map(Long::valueOf);
  }

  private List<String> values(String key) {
    return lines.stream()
        .filter(line -> line.startsWith(key + " "))
        .map(line -> line.substring(key.length() + 1))
        .toList();
  }
}
