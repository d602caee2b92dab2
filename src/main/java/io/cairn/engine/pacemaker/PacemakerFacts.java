package io.cairn.engine.pacemaker;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.fact.SharedQuery;
import io.cairn.graph.Drbd;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Reply;
import io.cairn.shell.Script;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The facts that one node reported about Pacemaker.
 *
 * @param words the probe's output, one item per line
 * @param configuration the CIB's configuration; empty if Pacemaker is not running
 * @param status the cluster status; empty in the same case
 */
record PacemakerFacts(
    Set<String> words, Optional<CibElement> configuration, Optional<CibElement> status) {
  private static final String NODE = "pacemaker:node";
  private static final String CONFIGURATION = "pacemaker:configuration";
  private static final String STATUS = "pacemaker:status";
  private static final List<String> UNITS = List.of("corosync.service", "pacemaker.service");

  /** The prefix of the line that names the node's watchdog. */
  private static final String WATCHDOG = "watchdog ";

  // Pacemaker's xml/api/crm_mon-*.rng: current_dc has with_quorum only if a DC is present
  private static final String QUORUM =
      """
      summary='no answer from Pacemaker'
      while read -r element attributes; do
        [ "$element" = '<current_dc' ] || continue
        case $attributes in
          *'with_quorum="true"'*) summary=quorum ;;
          *'with_quorum="false"'*) summary='no quorum' ;;
          *) summary='Pacemaker has no DC yet' ;;
        esac
        break
      done
      preview "$summary\"""";

  static List<Probe> probes() {
    return List.of(
        new Probe(
            NODE,
            Script.resource(PacemakerFacts.class, "probe.sh").text(),
            List.of("corosync.service", "pacemaker.service", Qdevice.UNIT, Sbd.UNIT)),
        new Probe(CONFIGURATION, Scripts.text("cib-probe.sh")).sharing(List.of(SharedQuery.CIB)),
        new Probe(STATUS, Scripts.text("status-probe.sh")).withPreview(QUORUM));
  }

  static PacemakerFacts of(NodeFacts facts) {
    return facts.read(
        PacemakerFacts.class,
        node ->
            new PacemakerFacts(
                words(node),
                CibElement.parse(said(node, CONFIGURATION)),
                CibElement.parse(said(node, STATUS))));
  }

  private static Set<String> words(NodeFacts facts) {
    Set<String> words = new LinkedHashSet<>(said(facts, NODE).lines().toList());
    for (String probe : List.of(CONFIGURATION, STATUS)) {
      facts.reply(probe).ifPresent(reply -> reply.err().lines().forEach(words::add));
    }
    return words;
  }

  private static String said(NodeFacts facts, String probe) {
    return facts.reply(probe).filter(Reply::ok).map(Reply::out).orElse("");
  }

  boolean isUp() {
    return UNITS.stream().allMatch(unit -> words.contains(unit + " active"));
  }

  boolean isMasked() {
    return UNITS.stream().anyMatch(unit -> words.contains(unit + " masked"));
  }

  boolean startsAtBoot() {
    return UNITS.stream().allMatch(unit -> words.contains(unit + " enabled"));
  }

  /** A prefix of the checksum of the Corosync authkey. */
  Optional<String> key() {
    return words.stream().filter(word -> word.startsWith("key ")).findFirst();
  }

  boolean decides() {
    return words.contains("decides");
  }

  /** Whether the probe has answered, and Pacemaker is not in charge of the node. */
  boolean isNew() {
    return after("corosync.service ").findAny().isPresent() && !decides();
  }

  boolean hasPassword(FenceDevice device) {
    return words.contains("board " + device.key());
  }

  boolean isActive(String unit) {
    return words.contains(unit + " active");
  }

  /** Whether Corosync pulls that unit in when it starts. */
  boolean startsWithCorosync(String unit) {
    return words.contains(unit + " follows");
  }

  /** Whether Cairn, rather than the administrator, has set up SBD. */
  boolean hasSbdOfCairn() {
    return words.contains("sbd of cairn");
  }

  boolean hasUnsavedCib() {
    return words.contains("cib unsaved");
  }

  boolean hasSoftdog() {
    return words.contains(WATCHDOG + "Software Watchdog");
  }

  boolean reachesWitness() {
    return words.contains("witness Connected");
  }

  /** Whether the node agent has yet to confirm the connection to the witness with the peer. */
  boolean hasUnconfirmedWitness() {
    return reachesWitness() && words.contains("witness unconfirmed");
  }

  /** Whether Corosync runs at real-time priority, and corosync-qdevice does not. */
  boolean outranksQdevice() {
    return words.contains("qdevice outranked");
  }

  /** A prefix of the checksum of the CA certificate that the node trusts for the witness. */
  Optional<String> witnessCa() {
    return after("ca ").findFirst();
  }

  /** The node's own addresses on the Corosync links that are down to the node with that ID. */
  List<String> linksDownTo(int nodeId) {
    return after("link-down " + nodeId + " ").toList();
  }

  /** Why the last start of that resource failed here, if it has not run here since. */
  Optional<String> startFailure(Drbd resource) {
    return after("start-failed " + resource.name() + " ").findFirst();
  }

  private Stream<String> after(String prefix) {
    return words.stream()
        .filter(word -> word.startsWith(prefix))
        .map(word -> word.substring(prefix.length()));
  }

  boolean hasQuorum() {
    return all("current_dc").stream()
        .anyMatch(dc -> "true".equals(dc.attributes().get("with_quorum")));
  }

  /** Whether that node is lost, and not fenced yet. */
  boolean isUnclean(NodeName node) {
    return named(node).anyMatch(seen -> "true".equals(seen.attributes().get("unclean")));
  }

  /** A node attribute, transient or permanent. */
  Optional<String> attribute(NodeName node, String name) {
    return named(node)
        .flatMap(seen -> seen.all("attribute").stream())
        .filter(attribute -> name.equals(attribute.attributes().get("name")))
        .map(attribute -> attribute.attributes().getOrDefault("value", ""))
        .findFirst();
  }

  private Stream<CibElement> named(NodeName node) {
    return all("node").stream().filter(seen -> node.text().equals(seen.attributes().get("name")));
  }

  /** Whether the CIB has one of Cairn's elements with that ID. */
  boolean has(String id) {
    return configuration.filter(all -> all.ours().containsKey(id)).isPresent();
  }

  /** Whether this node sees that node as an online member; a pending node does not count. */
  boolean sees(NodeName node) {
    return named(node)
        .map(CibElement::attributes)
        .anyMatch(seen -> "true".equals(seen.get("online")) && !"true".equals(seen.get("pending")));
  }

  /** Whether that node is in standby. */
  boolean isAside(NodeName node) {
    return named(node).anyMatch(seen -> "true".equals(seen.attributes().get("standby")));
  }

  /** Whether the CIB marks that node's replica as outdated. */
  boolean isBehind(NodeName node, Drbd resource) {
    return hasPermanentAttribute(node, Cib.behind(resource));
  }

  /** Whether that ban follows from {@code cairn failover}. */
  boolean isOverruled(NodeName node, Drbd resource) {
    return isBehind(node, resource) && hasPermanentAttribute(node, Cib.overruled(resource));
  }

  private boolean hasPermanentAttribute(NodeName node, String name) {
    return configuration.stream()
        .flatMap(all -> all.all("node").stream())
        .filter(known -> node.text().equals(known.attributes().get("uname")))
        .flatMap(known -> known.all("nvpair").stream())
        .anyMatch(pair -> name.equals(pair.attributes().get("name")));
  }

  /** The node on which the resource is active. */
  Optional<String> holder(LayerName resource) {
    return resource(CibElement.OURS + resource)
        .flatMap(seen -> seen.inner().stream().findFirst())
        .map(node -> node.attributes().getOrDefault("name", ""));
  }

  Optional<CibElement> resource(String id) {
    return all("resource").stream()
        .filter(seen -> id.equals(seen.attributes().get("id")))
        .findFirst();
  }

  /** The unrecovered failures, as Pacemaker reports them. */
  List<CibElement> failures() {
    return all("failure");
  }

  /** Whether the resource has reached its migration-threshold on the node of the failure. */
  boolean isGivenUp(CibElement failure) {
    Map<String, String> what = failure.attributes();
    String resource = what.getOrDefault("op_key", "").replaceFirst("_[a-z]+_\\d+$", "");
    return all("node_history").stream()
        .flatMap(all -> all.inner().stream())
        .filter(node -> what.getOrDefault("node", "").equals(node.attributes().get("name")))
        .flatMap(node -> node.inner().stream())
        .map(CibElement::attributes)
        .filter(history -> resource.equals(history.get("id")))
        .anyMatch(
            history ->
                count(history.get("fail-count")) >= count(history.get("migration-threshold")));
  }

  /** More than nine digits, or a word, means infinity. */
  private static int count(@Nullable String number) {
    if (number == null) {
      return 0;
    }
    return number.matches("\\d{1,9}") ? Integer.parseInt(number) : Integer.MAX_VALUE;
  }

  /** The configured operations of the resources. */
  List<CibElement> operations() {
    return configuration.map(all -> all.all("op")).orElse(List.of());
  }

  /** The operation history of each resource on each node. */
  List<CibElement> histories() {
    return all("resource_history");
  }

  /** Whether the cluster, or one of Cairn's resources, is in maintenance mode. */
  boolean isHeld() {
    return has("cairn-held")
        || all("resource").stream()
            .map(CibElement::attributes)
            .anyMatch(
                resource ->
                    resource.getOrDefault("id", "").startsWith(CibElement.OURS)
                        && "false".equals(resource.get("managed")));
  }

  /** Whether that resource is in maintenance mode, alone or with the whole cluster. */
  boolean isUnmanaged(String id) {
    return has("cairn-held")
        || resource(id).filter(seen -> seen.attribute("managed").equals("false")).isPresent();
  }

  /** Whether a Cairn command has requested maintenance mode, which then ends with the command. */
  boolean hasLease() {
    return words.contains("lease") || hasMetaAttributes("hold-");
  }

  /** Whether {@code cairn pause} has requested maintenance mode. */
  boolean hasPause() {
    return hasMetaAttributes("pause.");
  }

  private boolean hasMetaAttributes(String idPrefix) {
    return configuration.stream()
        .flatMap(all -> all.all("meta_attributes").stream())
        .anyMatch(set -> set.attributes().getOrDefault("id", "").startsWith(idPrefix));
  }

  /**
   * Whether the CIB is known, and lacks watchdog fencing. The administrator's own value may
   * override Cairn's.
   */
  boolean ignoresWatchdogs() {
    List<String> timeouts =
        configuration.stream()
            .flatMap(all -> all.all("nvpair").stream())
            .filter(pair -> pair.attribute("name").equals("stonith-watchdog-timeout"))
            .map(pair -> pair.attribute("value"))
            .toList();
    return configuration.isPresent()
        && (timeouts.isEmpty() || timeouts.stream().anyMatch(value -> value.matches("0+[a-z]*")));
  }

  /** The value of one of Cairn's cluster options. */
  Optional<String> option(String name) {
    return configuration.stream()
        .flatMap(all -> all.all("nvpair").stream())
        .map(CibElement::attributes)
        .filter(
            pair ->
                name.equals(pair.get("name"))
                    && pair.getOrDefault("id", "").startsWith(CibElement.OURS))
        .map(pair -> pair.getOrDefault("value", ""))
        .findFirst();
  }

  private List<CibElement> all(String tag) {
    return status.map(all -> all.all(tag)).orElse(List.of());
  }
}
