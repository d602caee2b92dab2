package io.cairn.engine.ups;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.step.ManagedFile;
import io.cairn.shell.Reply;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.List;
import java.util.stream.Stream;

/** The state of NUT on one node, and of the UPS as that node sees it. */
record UpsFacts(List<String> lines) {
  static final String NAME = "ups:node";

  static final String FOREIGN =
      Script.resource(UpsFacts.class, "foreign.sh")
          .with("header", ManagedFile.HEADER.strip())
          .text();

  UpsFacts {
    lines = List.copyOf(lines);
  }

  static Probe probe(NutConfig config) {
    return new Probe(
        NAME,
        FOREIGN
            + """
            for each in %s; do
              unit "$each"; [ "$active $enabled" = 'active enabled' ] || echo "down $each"
            done
            timeout 5 upsc %s ups.status 2> /dev/null | sed 's/^/status /'"""
                .formatted(Shell.join(config.units()), Shell.quote(config.name())),
        config.units());
  }

  static UpsFacts of(NodeFacts facts) {
    return new UpsFacts(facts.reply(NAME).map(Reply::out).orElse("").lines().toList());
  }

  List<String> foreignFiles() {
    return after("foreign ");
  }

  /** The units that do not run, or would not start at boot. */
  List<String> stoppedUnits() {
    return after("down ");
  }

  /** The flags of ups.status, such as OB (NUT, docs/new-drivers.txt); none without an answer. */
  List<String> status() {
    return after("status ").stream().flatMap(flags -> Stream.of(flags.split(" "))).toList();
  }

  private List<String> after(String prefix) {
    return lines.stream()
        .filter(line -> line.startsWith(prefix))
        .map(line -> line.substring(prefix.length()))
        .toList();
  }
}
