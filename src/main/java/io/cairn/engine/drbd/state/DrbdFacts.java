package io.cairn.engine.drbd.state;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.fact.Seen;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.net.InterfaceName;
import io.cairn.graph.net.IpAddress;
import io.cairn.shell.Reply;
import io.cairn.shell.Script;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The surveyed DRBD facts of one node. */
public record DrbdFacts(NodeFacts node) {
  public static final String PROC_PROBE = "drbd:proc";

  public static final Probe PROC =
      new Probe(PROC_PROBE, "[ -e /proc/drbd ] || exit 3; cat /proc/drbd")
          .withPreview(Script.resource(DrbdFacts.class, "preview.sh").text());
  public static final String NODE_PROBE = "drbd:node";

  public static final String LOG_PROBE = "drbd:log";

  public static final String FILES_PROBE = "drbd:files";

  /** The network engine's probe of every node: ip-address(8) in JSON. */
  static final String ADDRESSES = "network:links";

  private static final Pattern LOCAL = Pattern.compile("\"local\":\\s*\"([^\"]+)\"");

  /** The parsed answers, cached between calls. */
  private record Texts(Seen<ProcDrbd> proc, List<ResourceFile> files) {}

  private Texts texts() {
    return node.read(Texts.class, facts -> new Texts(proc(facts), files(facts)));
  }

  /** {@code /proc/drbd}; missing while the module is not loaded. */
  public Seen<ProcDrbd> proc() {
    return texts().proc();
  }

  private static Seen<ProcDrbd> proc(NodeFacts node) {
    return switch (node.reply(PROC_PROBE).orElse(null)) {
      case null -> new Seen.Unknown<>("not probed");
      case Reply(int exit, String out, _) when exit == 0 -> new Seen.Present<>(ProcDrbd.parse(out));
      case Reply(int exit, _, _) when exit == 3 -> new Seen.Missing<>();
      case Reply(_, _, String err) -> new Seen.Unknown<>(err.strip());
    };
  }

  /** The configured device with that minor, as the module reports it. */
  public Optional<ProcDrbd.Minor> minor(int number) {
    return proc().found().flatMap(proc -> proc.minor(number));
  }

  /** The version of the module, loaded or not; empty if it is not installed. */
  public Optional<String> moduleVersion() {
    return value("module");
  }

  /** The version of drbd-utils; empty if it is not installed. */
  public Optional<String> utilsVersion() {
    return value("utils");
  }

  /** The module's version for each installed kernel that has one; any of them may boot next. */
  public Map<String, String> installedModules() {
    return lines(NODE_PROBE)
        .map(line -> line.split(" "))
        .filter(words -> words.length == 3 && words[0].equals("kernel"))
        .collect(
            Collectors.toMap(
                words -> words[1], words -> words[2], (_, last) -> last, TreeMap::new));
  }

  /** Whether the module is DRBD 9, which has another configuration syntax. */
  public boolean isNine() {
    return moduleVersion().filter(version -> version.startsWith("9.")).isPresent();
  }

  /** Whether the distribution's own service would start every resource at boot. */
  public boolean isStockServiceEnabled() {
    return value("stock").filter(word -> word.startsWith("enabled")).isPresent();
  }

  /** Whether Pacemaker manages the resources on the node. */
  public boolean isDecidedByPacemaker() {
    return value("pacemaker").isPresent();
  }

  /** The network services that have failed since the node booted. */
  public List<String> failedNetwork() {
    return lines(NODE_PROBE)
        .filter(line -> line.startsWith("failed "))
        .map(line -> line.substring("failed ".length()))
        .toList();
  }

  /**
   * A message suffix such as {@code : networking.service has failed}; empty if no network service
   * has failed.
   */
  public String whatFailed() {
    List<String> failed = failedNetwork();
    return failed.isEmpty() ? "" : ": " + String.join(" and ", failed) + " has failed";
  }

  /** The NIC's speed in Mbit/s; empty if it reports none, as virtual NICs do. */
  Optional<Integer> linkMegabits(InterfaceName device) {
    return lines(NODE_PROBE)
        .filter(line -> line.startsWith("link " + device + " "))
        .map(line -> line.substring(line.lastIndexOf(' ') + 1))
        .filter(text -> text.matches("\\d{1,7}"))
        .map(Integer::parseInt)
        .filter(speed -> speed > 0)
        .findFirst();
  }

  /** Whether the node's addresses are known and do not include this one. */
  public boolean lacks(IpAddress address) {
    return node.reply(ADDRESSES)
        .filter(reply -> reply.exit() == 0)
        .filter(
            reply ->
                LOCAL
                    .matcher(reply.out())
                    .results()
                    .noneMatch(
                        found ->
                            IpAddress.parse(found.group(1)).filter(address::equals).isPresent()))
        .isPresent();
  }

  /** Every configuration file of DRBD on the node. */
  public List<ResourceFile> files() {
    return texts().files();
  }

  private static List<ResourceFile> files(NodeFacts node) {
    return node.reply(FILES_PROBE)
        .map(reply -> ResourceFile.parse(reply.out()))
        .orElseGet(List::of);
  }

  /** The file at that path. */
  public Optional<ResourceFile> file(String path) {
    return files().stream().filter(file -> file.path().equals(path)).findFirst();
  }

  /** The facts of the resource; empty if it was not probed. */
  public Optional<ResourceFacts> resource(LayerName resource) {
    return node.reply(resourceProbe(resource)).map(reply -> ResourceFacts.parse(resource, reply));
  }

  /** The kernel's lines about split brains and lost connections, by device or resource. */
  public List<String> log(String about) {
    return lines(LOG_PROBE).filter(line -> line.contains(" " + about + ": ")).toList();
  }

  private Optional<String> value(String key) {
    return lines(NODE_PROBE)
        .filter(line -> line.startsWith(key + " "))
        .map(line -> line.substring(key.length() + 1).strip())
        .filter(text -> !text.isEmpty())
        .findFirst();
  }

  private Stream<String> lines(String probe) {
    return node.reply(probe).stream().flatMap(reply -> reply.out().lines());
  }

  public static String resourceProbe(LayerName resource) {
    return "drbd:" + resource;
  }
}
