package io.cairn.engine.network.ifupdown;

import io.cairn.contract.step.ManagedFile;
import io.cairn.engine.network.change.CloudInit;
import io.cairn.engine.network.change.Decider;
import io.cairn.engine.network.change.Decision;
import io.cairn.engine.network.change.DesiredNetwork;
import io.cairn.engine.network.change.Link;
import io.cairn.engine.network.change.NetworkFacts;
import io.cairn.engine.network.change.NetworkRefusals;
import io.cairn.engine.network.ifupdown.InterfacesFile.Stanza;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The changes that one network requires in ifupdown's files. */
final class IfupdownDecider {
  private final Decider asked;
  private final DesiredNetwork wanted;
  private final NetworkFacts facts;
  private final NetworkRefusals refusals;
  private final Ifupdown config;

  /**
   * Decides about one network.
   *
   * @param config as it will be after the changes for other networks
   */
  IfupdownDecider(Decider asked, Ifupdown config) {
    this.asked = asked;
    this.wanted = asked.wanted();
    this.facts = asked.facts();
    this.refusals = asked.refusals();
    this.config = config;
  }

  Decision persist() {
    if (isConfigured(facts.link(wanted.device().text()).orElseThrow())) {
      return new Decision.Refuse(refusals.configured(describe()));
    }
    return new Decision.Persist(
        withOwn(config.withDirectory(), IfupdownText.fresh(wanted, asked.gateway())));
  }

  /** Adds Cairn's own file; a file under its former name is emptied of stanzas. */
  private Ifupdown withOwn(Ifupdown config, String text) {
    String path = IfupdownText.path(wanted.network());
    String previous = Ifupdown.OWN + wanted.network();
    return (config.files().containsKey(previous)
            ? config.with(previous, ManagedFile.HEADER + "# now in " + path + "\n")
            : config)
        .with(path, text);
  }

  // the rollback runs ifdown even where the change does not
  Decision change(Link device) {
    Decision decision = decide(device);
    return decision instanceof Decision.Change change && !change.up().isEmpty() && device.exists()
        ? ForeignLinks.lostByIfdown(device, config, facts)
            .<Decision>map(why -> new Decision.Refuse(refusals.noWayBack(why)))
            .orElse(decision)
        : decision;
  }

  private Decision decide(Link device) {
    if (!config.notUnderstood().isEmpty()) {
      return new Decision.Refuse(refusals.notUnderstood(config.notUnderstood().getFirst()));
    }
    Optional<String> own = config.ownFile(wanted.carrier().text());
    if (own.isEmpty()) {
      own = config.ownFile(asked.source().name());
    }
    if (own.isPresent()) {
      return renew(device, own.get());
    }
    if (!config.ifaces(wanted.carrier().text()).isEmpty() && wanted.bridge().isPresent()) {
      return new Decision.Refuse(refusals.configured(describe()));
    }
    Link source = asked.source();
    if (isConfigured(source)) {
      return asked.movesAddress()
          ? takeOver(source)
          : new Decision.Refuse(refusals.configured(describe()));
    }
    return source.addresses().isEmpty()
        ? fresh(device)
        : new Decision.Refuse(refusals.unwritten(source, Ifupdown.MAIN));
  }

  private Decision fresh(Link device) {
    Ifupdown after = withOwn(config.withDirectory(), IfupdownText.fresh(wanted, asked.gateway()));
    // ifup skips a VLAN that is up, and ifenslave's hook fails on a bond that has its members
    return device.isBondOrVlan() && ForeignLinks.isForeign(device, config)
        ? asked.restarted(after)
        : asked.fresh(after);
  }

  /** Cairn's own file exists, but the node differs from it. */
  private Decision renew(Link device, String path) {
    String text = config.files().getOrDefault(path, "");
    boolean takenOver = text.contains("\n" + IfupdownText.TAKEN_OVER);
    String renewed = takenOver ? text : IfupdownText.fresh(wanted, asked.gateway());
    if (takenOver && config.lacksMtu(wanted, device)) {
      return new Decision.Refuse(refusals.mtuNotIn(path));
    }
    if (takenOver && !saysWhatIsWanted()) {
      return new Decision.Refuse(refusals.configured(describe()));
    }
    List<String> down = new ArrayList<>();
    for (Stanza stanza : InterfacesFile.parse(path, text).stanzas().reversed()) {
      if (stanza.isIface() && !down.contains(stanza.name())) {
        down.add(stanza.name());
      }
    }
    return asked.renewed(config.withDirectory().with(path, renewed), device, down);
  }

  private boolean saysWhatIsWanted() {
    return config.ifaces(wanted.carrier().text()).stream()
        .anyMatch(
            stanza ->
                wanted.address().isEmpty()
                    || stanza.method().equals("dhcp")
                    || StanzaAddress.of(stanza).equals(wanted.address()));
  }

  private Decision takeOver(Link device) {
    List<InterfacesFile> files = config.filesOf(device.name());
    List<Stanza> stanzas = config.ifaces(device.name());
    Optional<String> obstacle = StanzaTakeover.obstacle(device, stanzas, wanted, facts);
    if (obstacle.isPresent() || files.size() != 1) {
      String why = obstacle.orElse("more than one file configures " + device.name());
      return new Decision.Refuse(refusals.takeover(files.getFirst().path(), why));
    }
    InterfacesFile from = files.getFirst();
    boolean hasGateway =
        stanzas.stream().flatMap(s -> s.options().stream()).anyMatch(o -> o.startsWith("gateway "));
    String text =
        IfupdownText.takenOver(
            wanted, stanzas, hasGateway ? Optional.empty() : asked.gateway(), from.path());
    // the interface's auto and allow- lines may be in another file than its stanzas
    Ifupdown changed = config;
    for (InterfacesFile file : config.read()) {
      changed = changed.with(file.path(), file.without(device.name()));
    }
    if (CloudInit.hasWritten(from.path())) {
      changed = changed.with(CloudInit.PATH, CloudInit.TEXT);
    }
    return asked.takenOver(withOwn(changed.withDirectory(), text));
  }

  private String describe() {
    List<String> paths = new ArrayList<>();
    config.filesOf(wanted.device().text()).forEach(file -> paths.add(file.path()));
    wanted
        .bridge()
        .ifPresent(b -> config.filesOf(b.text()).forEach(file -> paths.add(file.path())));
    return NetworkRefusals.shown(facts, wanted)
        + (paths.isEmpty()
            ? ""
            : ", configured in " + String.join(", ", paths.stream().distinct().toList()));
  }

  private boolean isConfigured(Link device) {
    return !config.ifaces(device.name()).stream()
        .allMatch(stanza -> ForeignLinks.isBare(stanza, device));
  }
}
