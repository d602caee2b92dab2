package io.cairn.engine.network.ifupdown;

import io.cairn.contract.step.ManagedFile;
import io.cairn.engine.network.change.CloudInit;
import io.cairn.engine.network.change.Configuration;
import io.cairn.engine.network.change.Decider;
import io.cairn.engine.network.change.Decision;
import io.cairn.engine.network.change.DesiredNetwork;
import io.cairn.engine.network.change.Link;
import io.cairn.engine.network.change.LinkFiles;
import io.cairn.engine.network.change.NodeChange;
import io.cairn.engine.network.ifupdown.InterfacesFile.Stanza;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The configuration of ifupdown on a node: {@value #MAIN} and the files below {@value #DIRECTORY}.
 *
 * @param files by path, with their texts
 */
public record Ifupdown(SequencedMap<String, String> files) implements Configuration {
  public static final String MAIN = "/etc/network/interfaces";
  static final String DIRECTORY = "/etc/network/interfaces.d";

  /** The name prefix of Cairn's own files there. */
  public static final String OWN = DIRECTORY + "/cairn-";

  // the file names that source-directory reads (interfaces(5))
  private static final Pattern READ = Pattern.compile(".*/[A-Za-z0-9_-]+");

  public static final Ifupdown EMPTY = new Ifupdown(new LinkedHashMap<>());

  public Ifupdown {
    files = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(files));
  }

  /** The same configuration with one file rewritten. */
  public Ifupdown with(String path, String text) {
    SequencedMap<String, String> changed = new LinkedHashMap<>(files);
    changed.put(path, text);
    return new Ifupdown(changed);
  }

  @Override
  public String program() {
    return "ifupdown";
  }

  @Override
  public boolean isOwn(String path) {
    return path.startsWith(OWN);
  }

  // ifquery reads the whole file before it answers, and fails on a line it does not understand
  @Override
  public ManagedFile file(String path, String text) {
    ManagedFile file =
        new ManagedFile(path, "0644", new ManagedFile.Content.Whole(text), List.of());
    return path.equals(CloudInit.PATH)
        ? file
        : file.checkedBy("ifquery", "--list", "--interfaces", ManagedFile.CANDIDATE);
  }

  @Override
  public boolean names(String device) {
    return !ifaces(device).isEmpty();
  }

  @Override
  public boolean lacksMtu(DesiredNetwork wanted, Link device) {
    return wanted.mtu().isPresent()
        && ownFile(device.name()).isPresent()
        && ifaces(device.name()).stream()
            .noneMatch(stanza -> stanza.options().contains("mtu " + wanted.mtu().get()));
  }

  @Override
  public LinkFiles links() {
    return new IfupdownLinkFiles(this);
  }

  @Override
  public Decision persist(Decider asked) {
    return new IfupdownDecider(asked, this).persist();
  }

  @Override
  public Decision change(Decider asked, Link device) {
    return new IfupdownDecider(asked, this).change(device);
  }

  @Override
  public String before(NodeChange change) {
    return IfupdownCommands.before(change);
  }

  @Override
  public String after(NodeChange change) {
    return IfupdownCommands.after(change, this);
  }

  @Override
  public String takeDown(NodeChange change) {
    return IfupdownCommands.takeDown(change, this);
  }

  @Override
  public String bringBack(NodeChange change) {
    return IfupdownCommands.bringBack(change);
  }

  @Override
  public String atBoot() {
    return IfupdownCommands.HOTPLUG;
  }

  /** The parsed files, without those that ifupdown ignores, and without {@link LinkFiles}. */
  public List<InterfacesFile> read() {
    boolean all = includes().anyMatch(Ifupdown::isPattern);
    boolean some = includes().anyMatch(stanza -> !isPattern(stanza));
    return files.entrySet().stream()
        .filter(file -> !LinkFiles.isOne(file.getKey()) && !file.getKey().equals(CloudInit.PATH))
        .filter(file -> all || !some || READ.matcher(file.getKey()).matches())
        .map(file -> InterfacesFile.parse(file.getKey(), file.getValue()))
        .toList();
  }

  private Stream<Stanza> includes() {
    return InterfacesFile.parse(MAIN, files.getOrDefault(MAIN, "")).stanzas().stream()
        .filter(Ifupdown::isDirectory);
  }

  /** The files that configure that interface. */
  List<InterfacesFile> filesOf(String name) {
    return read().stream().filter(file -> !ifaces(file, name).isEmpty()).toList();
  }

  /** The stanzas of that interface, in their order. */
  public List<Stanza> ifaces(String name) {
    return read().stream().flatMap(file -> ifaces(file, name).stream()).toList();
  }

  /**
   * Whether ifup starts a DHCP client for that interface (interfaces(5), methods dhcp and auto).
   */
  boolean usesDhcp(String name) {
    return ifaces(name).stream()
        .anyMatch(stanza -> stanza.method().equals("dhcp") || stanza.options().contains("dhcp 1"));
  }

  private static List<Stanza> ifaces(InterfacesFile file, String name) {
    return file.stanzas().stream()
        .filter(stanza -> stanza.isIface() && stanza.name().equals(name))
        .toList();
  }

  /** Cairn's own file that configures that interface. */
  Optional<String> ownFile(String name) {
    return filesOf(name).stream()
        .map(InterfacesFile::path)
        .filter(path -> path.startsWith(OWN))
        .findFirst();
  }

  /** Whether the main file includes the files in {@link #DIRECTORY}. */
  public boolean readsDirectory() {
    return includes().findAny().isPresent();
  }

  /** The same configuration, in which the main file includes Cairn's files. */
  Ifupdown withDirectory() {
    if (readsDirectory()) {
      return this;
    }
    var block = new ManagedFile.Content.Block("network", "source " + OWN + "*\n");
    return with(
        MAIN,
        files.getOrDefault(MAIN, "") + block.begin() + "\n" + block.text() + block.end() + "\n");
  }

  private static boolean isPattern(Stanza include) {
    return include.keyword().equals("source");
  }

  private static boolean isDirectory(Stanza stanza) {
    if (stanza.words().size() < 2) {
      return false;
    }
    // a relative path starts at the directory of the file (interfaces(5))
    String given = stanza.words().get(1);
    String path = given.startsWith("/") ? given : "/etc/network/" + given;
    return (stanza.keyword().equals("source") && path.equals(DIRECTORY + "/*"))
        || (stanza.keyword().equals("source-directory") && path.equals(DIRECTORY))
        || (stanza.keyword().equals("source") && path.equals(OWN + "*"));
  }

  /** Constructs whose effect on an interface cannot be told from its own stanzas. */
  List<String> notUnderstood() {
    return read().stream()
        .flatMap(file -> file.stanzas().stream())
        .filter(stanza -> isIndirect(stanza) || namesPattern(stanza))
        .map(stanza -> String.join(" ", stanza.words()))
        .toList();
  }

  private static boolean isIndirect(Stanza stanza) {
    return List.of("mapping", "rename", "template").contains(stanza.keyword())
        || (stanza.isIface() && stanza.arguments().contains("inherits"));
  }

  private static boolean namesPattern(Stanza stanza) {
    return (stanza.isIface() || stanza.isSelection())
        && stanza.arguments().stream().anyMatch(word -> word.matches(".*[/*?\\[].*"));
  }
}
