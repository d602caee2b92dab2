package io.cairn.engine.network.netplan;

import io.cairn.contract.step.ManagedFile;
import io.cairn.engine.network.change.Configuration;
import io.cairn.engine.network.change.Decider;
import io.cairn.engine.network.change.Decision;
import io.cairn.engine.network.change.DesiredNetwork;
import io.cairn.engine.network.change.Link;
import io.cairn.engine.network.change.LinkFiles;
import io.cairn.engine.network.change.NodeChange;
import io.cairn.engine.network.netplan.YamlValue.Entries;
import io.cairn.engine.network.networkd.NetworkdCommands;
import io.cairn.engine.network.networkd.NetworkdWait;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;

/**
 * The configuration of netplan.io on a node, which writes that of systemd-networkd (netplan(5)).
 *
 * @param files by path, with their texts
 */
public record Netplan(SequencedMap<String, String> files) implements Configuration {
  static final String DIRECTORY = "/etc/netplan";

  /**
   * The name prefix of Cairn's own files; they sort after an installer's and after cloud-init's.
   */
  public static final String OWN = DIRECTORY + "/90-cairn-";

  public Netplan {
    files = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(files));
  }

  /**
   * A netplan definition of one interface, or of several of a kind.
   *
   * @param section {@code ethernets}, {@code bonds}, ...
   * @param paths the files that contribute to the definition
   */
  record Definition(String section, String id, Entries entries, List<String> paths) {
    Definition {
      paths = List.copyOf(paths);
    }

    Definition joined(Definition later) {
      List<String> all = new ArrayList<>(paths);
      all.addAll(later.paths);
      return new Definition(section, id, entries.joined(later.entries), all);
    }

    /** The same definition, without the files that only name it as a member or parent. */
    Definition withoutLinkFiles() {
      return new Definition(
          section, id, entries, paths.stream().filter(path -> !LinkFiles.isOne(path)).toList());
    }

    /** Whether the definition matches that interface (netplan(5), match and set-name). */
    boolean isOf(String name, String hardwareAddress) {
      if (!entries.values().containsKey("match")) {
        return id.equals(name);
      }
      Entries match = entries.below("match");
      return entries.text("set-name").filter(name::equals).isPresent()
          || (match
                  .text("macaddress")
                  .filter(mac -> !mac.equalsIgnoreCase(hardwareAddress))
                  .isEmpty()
              && match.text("name").filter(pattern -> !isLike(name, pattern)).isEmpty());
    }

    private static boolean isLike(String name, String pattern) {
      return name.matches(
          pattern.replace(".", "\\.").replace("*", ".*").replace("?", ".").replace("[!", "[^"));
    }

    /** Whether the definition can match only one interface. */
    boolean isOfOne() {
      Entries match = entries.below("match");
      return !entries.values().containsKey("match")
          || match.values().containsKey("macaddress")
          || match.text("name").filter(name -> !name.matches(".*[*?\\[].*")).isPresent();
    }
  }

  /** The same configuration with files rewritten, and with the unit that waits for that network. */
  Netplan with(Map<String, String> written, DesiredNetwork network) {
    SequencedMap<String, String> changed = new LinkedHashMap<>(files);
    changed.putAll(written);
    changed.putAll(new TreeMap<>(NetworkdWait.files(files, network)));
    return new Netplan(changed);
  }

  /** The same configuration with one file rewritten. */
  Netplan with(String path, String text) {
    SequencedMap<String, String> changed = new LinkedHashMap<>(files);
    changed.put(path, text);
    return new Netplan(changed);
  }

  /**
   * The files that netplan reads, in its order: by name, with /run shadowing /etc and /etc
   * shadowing /lib (netplan(5), "Configuration hierarchy").
   */
  private List<String> paths() {
    Map<String, String> byName = new TreeMap<>();
    files.keySet().stream()
        .filter(path -> path.endsWith(".yaml"))
        .sorted(Comparator.comparing(Netplan::rank).reversed())
        .forEach(path -> byName.put(path.substring(path.lastIndexOf('/') + 1), path));
    return List.copyOf(byName.values());
  }

  private static int rank(String path) {
    return path.startsWith("/run/") ? 0 : path.startsWith("/etc/") ? 1 : 2;
  }

  /** The files that Cairn cannot parse as YAML. */
  List<String> notUnderstood() {
    return paths().stream()
        .filter(path -> NetplanFile.parse(path, files.getOrDefault(path, "")).isEmpty())
        .toList();
  }

  Optional<NetplanFile> file(String path) {
    return NetplanFile.parse(path, files.getOrDefault(path, ""));
  }

  /** All definitions, merged from all files. */
  private List<Definition> definitions() {
    SequencedMap<String, Definition> definitions = new LinkedHashMap<>();
    for (String path : paths()) {
      file(path)
          .ifPresent(
              file ->
                  file.sections()
                      .forEach((section, value) -> add(definitions, section, value, path)));
    }
    return List.copyOf(definitions.values());
  }

  private static void add(
      Map<String, Definition> definitions, String section, YamlValue value, String path) {
    if (value instanceof Entries all) {
      all.values()
          .forEach(
              (id, below) ->
                  definitions.merge(
                      id,
                      new Definition(
                          section,
                          id,
                          below instanceof Entries entries ? entries : Entries.NONE,
                          List.of(path)),
                      Definition::joined));
    }
  }

  /**
   * The definitions that match that interface. {@code match} selects physical devices, by their
   * permanent address, although a bond or VLAN has the same (netplan(5), "Properties for physical
   * device types").
   */
  List<Definition> definitionsOf(Link link) {
    return link.isBondOrVlan() || link.isBridge()
        ? definitionsWithId(link.name())
        : definitionsOf(link.name(), link.permanentAddress());
  }

  private List<Definition> definitionsOf(String name, String hardwareAddress) {
    return definitions().stream().filter(one -> one.isOf(name, hardwareAddress)).toList();
  }

  /** The definition of a virtual interface, whose ID is its name. */
  List<Definition> definitionsWithId(String name) {
    return definitions().stream().filter(one -> one.id().equals(name)).toList();
  }

  @Override
  public String program() {
    return NetworkdCommands.PROGRAM;
  }

  @Override
  public boolean isOwn(String path) {
    return path.startsWith(OWN) || NetworkdWait.PATHS.contains(path);
  }

  @Override
  public ManagedFile file(String path, String text) {
    if (!path.startsWith(DIRECTORY)) {
      return new ManagedFile(path, "0644", new ManagedFile.Content.Whole(text), List.of());
    }
    return new ManagedFile(path, "0600", new ManagedFile.Content.Whole(text), List.of())
        .checkedBy("sh", "-c", CHECK, "sh", path, ManagedFile.CANDIDATE);
  }

  // Checks all files together, since one may refer to another's definitions. Runs the generator
  // behind 'netplan generate' directly, under its paths in netplan.io up to 0.106, 1.1 and 1.2: the
  // command itself takes seconds on a slow node, and 'netplan get' of 1.1 succeeds on input that it
  // cannot parse.
  private static final String CHECK =
      "d=$(mktemp -d) && mkdir -p \"$d/etc/netplan\" && cp -p /etc/netplan/*.yaml \"$d/etc/netplan\";"
          + " cp -p \"$2\" \"$d$1\"; for g in /usr/libexec/netplan/configure /usr/libexec/netplan/generate"
          + " /lib/netplan/generate; do [ ! -x $g ] || break; done;"
          + " $g --root-dir \"$d\"; s=$?; rm -r \"$d\"; exit $s";

  @Override
  public boolean names(String device) {
    return !definitionsOf(device, "").isEmpty();
  }

  @Override
  public boolean lacksMtu(DesiredNetwork wanted, Link device) {
    return wanted.mtu().isPresent()
        && files.containsKey(OWN + wanted.network() + ".yaml")
        && definitionsOf(device).stream()
            .noneMatch(one -> one.entries().text("mtu").equals(wanted.mtu().map(String::valueOf)));
  }

  @Override
  public LinkFiles links() {
    return new NetplanLinkFiles(this);
  }

  @Override
  public Decision persist(Decider asked) {
    return new NetplanDecider(asked, this).persist();
  }

  @Override
  public Decision change(Decider asked, Link device) {
    return new NetplanDecider(asked, this).change(device);
  }

  // the generator writes the files of all interfaces again, and networkd compares only their times
  // and inodes (systemd 252, networkd-network.c, network_reload)
  @Override
  public boolean reconfigures(NodeChange change, Link device) {
    return !change.up().isEmpty() && !definitionsOf(device).isEmpty();
  }

  @Override
  public String before(NodeChange change) {
    return "";
  }

  @Override
  public String after(NodeChange change) {
    return "netplan generate\ngoes_on\n" + NetworkdCommands.after(change);
  }

  // a restart of systemd-networkd would otherwise apply the files that were generated earlier
  @Override
  public String afterAdjustments() {
    return "netplan generate";
  }

  @Override
  public String takeDown(NodeChange change) {
    return "  :";
  }

  @Override
  public String bringBack(NodeChange change) {
    return "netplan generate\n" + NetworkdCommands.bringBack(change);
  }

  // systemd ran netplan's generator before the files were restored
  @Override
  public String atBoot() {
    return "  netplan generate\n  " + NetworkdCommands.RENEW;
  }
}
