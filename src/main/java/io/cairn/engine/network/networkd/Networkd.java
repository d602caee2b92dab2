package io.cairn.engine.network.networkd;

import io.cairn.contract.step.ManagedFile;
import io.cairn.engine.network.change.Configuration;
import io.cairn.engine.network.change.Decider;
import io.cairn.engine.network.change.Decision;
import io.cairn.engine.network.change.DesiredNetwork;
import io.cairn.engine.network.change.Link;
import io.cairn.engine.network.change.LinkFiles;
import io.cairn.engine.network.change.NodeChange;
import io.cairn.shell.Shell;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The configuration of systemd-networkd on a node where no other tool generates it.
 *
 * <p>The first file by name that matches an interface applies (systemd.network(5)). Other files
 * therefore stay unchanged: Cairn's sort first, and apply to the interfaces that they name.
 *
 * @param files by path, with their texts
 * @param applied the file that currently applies to each interface
 */
public record Networkd(SequencedMap<String, String> files, Map<String, String> applied)
    implements Configuration {
  static final String DIRECTORY = "/etc/systemd/network";

  /** The name prefix of Cairn's own files there. */
  public static final String OWN = DIRECTORY + "/05-cairn-";

  /** The name prefix of the files for a VLAN's parent that no other file configures. */
  public static final String FALLBACK = DIRECTORY + "/06-cairn-";

  // otherwise a port stays attached to a bridge that is gone: unchanged files are not reread (seen
  // with systemd 252)
  private static final String TOUCH = "touch -- " + OWN + "*\n";

  public Networkd {
    files = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(files));
    applied = Map.copyOf(applied);
  }

  /** The same configuration with files rewritten, and with the unit that waits for that network. */
  Networkd with(Map<String, String> written, DesiredNetwork network) {
    SequencedMap<String, String> changed = new LinkedHashMap<>(files);
    changed.putAll(written);
    changed.putAll(new TreeMap<>(NetworkdWait.files(files, network)));
    return new Networkd(changed, applied);
  }

  /** The same configuration with files rewritten. */
  Networkd with(Map<String, String> written) {
    SequencedMap<String, String> changed = new LinkedHashMap<>(files);
    changed.putAll(written);
    return new Networkd(changed, applied);
  }

  /** Whether the interface's file has more than link settings. */
  boolean isConfigured(String device) {
    return of(device).stream()
        .flatMap(file -> file.sections().stream())
        .anyMatch(section -> !Set.of("Match", "Link").contains(section.name()));
  }

  /**
   * The effective file for that interface, with its drop-ins; empty if there is none. The files of
   * {@link LinkFiles} do not count.
   */
  Optional<NetworkdFile> of(String device) {
    return Optional.ofNullable(applied.get(device))
        .filter(path -> !LinkFiles.isOne(path) && !path.startsWith(FALLBACK))
        .map(
            path -> {
              StringBuilder text = new StringBuilder(files.getOrDefault(path, ""));
              String directory = "/" + path.substring(path.lastIndexOf('/') + 1) + ".d/";
              files.entrySet().stream()
                  .filter(
                      file -> file.getKey().contains(directory) && !LinkFiles.isOne(file.getKey()))
                  .forEach(file -> text.append('\n').append(file.getValue()));
              return NetworkdFile.parse(text.toString());
            });
  }

  @Override
  public String program() {
    return NetworkdCommands.PROGRAM;
  }

  @Override
  public boolean isOwn(String path) {
    return path.startsWith(OWN)
        || path.startsWith(FALLBACK)
        || LinkFiles.isOne(path)
        || NetworkdWait.PATHS.contains(path);
  }

  @Override
  public ManagedFile file(String path, String text) {
    return new ManagedFile(path, "0644", new ManagedFile.Content.Whole(text), List.of());
  }

  @Override
  public boolean names(String device) {
    return applied.containsKey(device)
        || files.entrySet().stream()
            .filter(file -> file.getKey().startsWith(OWN))
            .anyMatch(
                file ->
                    NetworkdFile.parse(file.getValue())
                        .values("Match", "Name")
                        .anyMatch(device::equals));
  }

  @Override
  public boolean lacksMtu(DesiredNetwork wanted, Link device) {
    String own = files.get(OWN + wanted.network() + "-" + device.name() + ".network");
    return wanted.mtu().isPresent()
        && own != null
        && NetworkdFile.parse(own)
            .values("Link", "MTUBytes")
            .noneMatch(wanted.mtu().get().toString()::equals);
  }

  @Override
  public LinkFiles links() {
    return new NetworkdLinkFiles(this);
  }

  @Override
  public Decision persist(Decider asked) {
    return new NetworkdDecider(asked, this).persist();
  }

  @Override
  public Decision change(Decider asked, Link device) {
    return new NetworkdDecider(asked, this).change(device);
  }

  // see TOUCH
  @Override
  public boolean reconfigures(NodeChange change, Link device) {
    String path = applied.getOrDefault(device.name(), "");
    boolean isReread = isOwn(path) && (change.files().isEmpty() || setsMtu(path));
    return (isReread && !change.up().isEmpty()) || Configuration.super.reconfigures(change, device);
  }

  // An MTU that was changed in place left the file newer than networkd's copy, so the next reload
  // applies it (systemd 257, networkd-network.c, network_reload). The facts do not tell whether
  // that has happened.
  private boolean setsMtu(String path) {
    return files.entrySet().stream()
        .filter(file -> file.getKey().startsWith(path))
        .anyMatch(
            file ->
                NetworkdFile.parse(file.getValue())
                    .values("Link", "MTUBytes")
                    .findAny()
                    .isPresent());
  }

  @Override
  public String before(NodeChange change) {
    return "";
  }

  @Override
  public String after(NodeChange change) {
    return (change.files().isEmpty() ? TOUCH + touchVlans() : "") + NetworkdCommands.after(change);
  }

  private String touchVlans() {
    return files.keySet().stream()
        .filter(path -> LinkFiles.isOne(path) && path.endsWith(".conf"))
        .map(path -> "touch -- " + Shell.quote(path) + "\n")
        .collect(Collectors.joining());
  }

  @Override
  public String takeDown(NodeChange change) {
    return "  :";
  }

  @Override
  public String bringBack(NodeChange change) {
    return NetworkdCommands.bringBack(change).strip();
  }

  // systemd-networkd starts after network-pre.target, and so after the rollback
  @Override
  public String atBoot() {
    return "  " + NetworkdCommands.RENEW;
  }
}
