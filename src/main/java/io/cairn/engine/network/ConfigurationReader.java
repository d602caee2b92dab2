package io.cairn.engine.network;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.engine.network.change.CloudInit;
import io.cairn.engine.network.change.Configuration;
import io.cairn.engine.network.ifupdown.Ifupdown;
import io.cairn.engine.network.netplan.Netplan;
import io.cairn.engine.network.networkd.Networkd;
import io.cairn.engine.network.networkd.NetworkdCommands;
import io.cairn.shell.Reply;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;

/**
 * The parser for the reply of {@link NetworkProbes#IFUPDOWN}: the programs that bring interfaces up
 * on a node, and their files.
 *
 * @param digests SHA-256 of each file
 */
record ConfigurationReader(
    String out, SequencedMap<String, String> files, Map<String, String> digests) {
  static ConfigurationReader of(NodeFacts facts) {
    String out =
        facts
            .reply(NetworkProbes.IFUPDOWN)
            .filter(Reply::ok)
            .map(Reply::out)
            .orElse("without ifup\n");
    // ifupdown2 has the same commands, but they behave differently
    boolean isOther = facts.system().packages().containsKey("ifupdown2");
    return new ConfigurationReader(
        isOther ? "without ifup\n" + out : out, files(out), digests(out));
  }

  /**
   * The configuration of the one program whose files Cairn writes on the node. If two are in use it
   * is ifupdown, and the other program's interfaces are left alone.
   *
   * @param managers the programs other than ifupdown that manage individual interfaces
   * @param applied the effective systemd-networkd file of each interface
   */
  Optional<Configuration> configuration(Collection<String> managers, Map<String, String> applied) {
    Ifupdown ifupdown = new Ifupdown(ofIfupdown());
    boolean hasIfupdown = !says("without ifup");
    boolean isUsed =
        ifupdown.read().stream()
            .flatMap(file -> file.stanzas().stream())
            .anyMatch(stanza -> stanza.isIface() && !stanza.name().equals("lo"));
    boolean isNetworkdUsed = managers.contains(NetworkdCommands.PROGRAM);
    if (hasIfupdown && (isUsed || !isNetworkdUsed)) {
      return Optional.of(ifupdown);
    }
    if (says("with netplan")) {
      return Optional.of(new Netplan(files));
    }
    return says("with networkd") ? Optional.of(new Networkd(files, applied)) : Optional.empty();
  }

  private boolean says(String line) {
    return out.lines().anyMatch(line::equals);
  }

  private SequencedMap<String, String> ofIfupdown() {
    return files.entrySet().stream()
        .filter(
            file ->
                file.getKey().startsWith("/etc/network/") || file.getKey().equals(CloudInit.PATH))
        .collect(
            Collectors.toMap(
                Map.Entry::getKey, Map.Entry::getValue, (first, _) -> first, LinkedHashMap::new));
  }

  private static SequencedMap<String, String> files(String out) {
    SequencedMap<String, String> texts = new LinkedHashMap<>();
    String file = "";
    for (String line : out.lines().toList()) {
      if (line.startsWith("file ")) {
        file = line.substring("file ".length());
        texts.put(file, "");
      } else if (line.startsWith("|")) {
        texts.merge(file, line.substring(1) + "\n", String::concat);
      }
    }
    return texts;
  }

  // as sha256sum(1) prints them: 64 digits, two blanks, the path
  private static Map<String, String> digests(String out) {
    Map<String, String> digests = new HashMap<>();
    out.lines()
        .filter(line -> line.matches("[0-9a-f]{64}  /.*"))
        .forEach(line -> digests.put(line.substring(66), line.substring(0, 64)));
    return digests;
  }
}
