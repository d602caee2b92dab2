package io.cairn.engine.service;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.files.FileFacts;
import io.cairn.contract.systemd.UnitProperties;
import io.cairn.graph.Service;
import io.cairn.graph.ServiceFile;
import io.cairn.shell.Reply;
import io.cairn.shell.Script;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The differences between a service's declared files and those of one node.
 *
 * @param owed the reload or restart that an interrupted apply left undone
 */
record FileChanges(
    List<ServiceFile> files, FileFacts seen, boolean canReload, Optional<Activation> owed) {
  /** The way in which a running service takes up its files. */
  enum Activation {
    RELOAD,
    RESTART;

    String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Below /run: after a reboot the service has read its files anyway. */
  static String marker(Service layer) {
    return "/run/cairn/files/" + layer.unit() + ".owed";
  }

  private static String name(Service layer) {
    return "service-files:" + layer.name();
  }

  static Probe probe(Service layer) {
    return new Probe(
            name(layer),
            FileFacts.script(layer.files())
                + UnitProperties.lookUp(layer.unit())
                + Script.of(
                        """
                if is_described CanReload=yes; then echo CanReload=yes
                elif is_described CanReload=no; then echo CanReload=no
                else systemctl show --property=CanReload -- @unit@; fi
                [ ! -e @marker@ ] || sed 's/^/owed /' @marker@
                """)
                    .with("unit", layer.unit())
                    .with("marker", marker(layer))
                    .text()
                + new OnChange(layer).probe())
        .sharing(List.of(UnitProperties.of(layer.unit())));
  }

  static FileChanges of(Service layer, NodeFacts facts) {
    List<String> lines = facts.reply(name(layer)).map(Reply::out).orElse("").lines().toList();
    FileFacts seen = FileFacts.parse(layer.files(), lines);
    return new FileChanges(
        layer.files().stream()
            .filter(file -> seen.differs(file) || OnChange.isOwed(file, lines))
            .toList(),
        seen,
        lines.contains("CanReload=yes"),
        Stream.of(Activation.RESTART, Activation.RELOAD)
            .filter(kind -> lines.contains("owed " + kind.word()))
            .findFirst());
  }

  boolean isNothing() {
    return files.isEmpty() && owed.isEmpty();
  }

  boolean createsAll() {
    return !files.isEmpty() && files.stream().allMatch(file -> seen.found(file).isEmpty());
  }

  /** Whether systemd must read its unit files again. A unit's new settings need a restart. */
  boolean touchesUnits() {
    return files.stream().anyMatch(ServiceFile::isUnitFile);
  }

  boolean needsRestart() {
    return !canReload
        || touchesUnits()
        || owed.equals(Optional.of(Activation.RESTART))
        || files.stream().anyMatch(ServiceFile::restarts);
  }
}
