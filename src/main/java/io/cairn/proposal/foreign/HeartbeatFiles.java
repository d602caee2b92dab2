package io.cairn.proposal.foreign;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/**
 * The configuration of Heartbeat without a cluster resource manager: ha.cf(5) and haresources.
 *
 * @param directives the words of each line of ha.cf, without the parameters of STONITH devices
 * @param groups one for each line of haresources
 */
public record HeartbeatFiles(List<List<String>> directives, List<ResourceGroup> groups) {
  private static final Set<String> MEDIA = Set.of("bcast", "ucast", "mcast", "serial");

  /** Agents that ship with Heartbeat, and are no init scripts. */
  private static final Set<String> OTHER_AGENTS =
      Set.of("MailTo", "IPsrcaddr", "SendArp", "portblock", "ServeRAID", "Delay", "Raid1");

  /**
   * Parses both files.
   *
   * @param scripts the names of the files in resource.d, which take precedence over init scripts
   */
  public static HeartbeatFiles parse(String haCf, String haresources, Set<String> scripts) {
    return new HeartbeatFiles(
        lines(haCf).stream().map(HeartbeatFiles::withoutPassword).toList(),
        lines(haresources).stream().map(line -> group(line, scripts)).toList());
  }

  // stonith_host NODE TYPE PARAMETER...
  private static List<String> withoutPassword(List<String> line) {
    return line.getFirst().equals("stonith_host") ? line.stream().limit(3).toList() : line;
  }

  private static ResourceGroup group(List<String> line, Set<String> scripts) {
    return new ResourceGroup(
        Optional.of(line.getFirst()),
        line.stream().skip(1).map(text -> resource(text, scripts)).toList(),
        "haresources: " + String.join(" ", line));
  }

  /** Parses a resource such as {@code Filesystem::/dev/drbd0::/data::ext3}. */
  private static ManagedResource resource(String text, Set<String> scripts) {
    String source = "haresources: " + text;
    // a bare address is shorthand for the IPaddr agent
    String[] parts = (text.matches("[0-9.]+(/.*)?") ? "IPaddr::" + text : text).split("::", -1);
    IntFunction<String> part = index -> index < parts.length ? parts[index] : "";
    return switch (parts[0]) {
      case "drbddisk", "drbdupper" -> new ManagedResource.DrbdPrimary(part.apply(1), source);
      case "LVM" -> new ManagedResource.ActiveVolumeGroup(part.apply(1), source);
      case "Filesystem" ->
          new ManagedResource.Mount(
              part.apply(1), part.apply(2), part.apply(3), part.apply(4), source);
      case "IPaddr", "IPaddr2" -> floatingIp(part.apply(1), source);
      case String agent when OTHER_AGENTS.contains(agent) -> new ManagedResource.Other(source);
      case String script when scripts.contains(script) ->
          new ManagedResource.Other(source + " (a script in resource.d)");
      case String service -> new ManagedResource.SystemService(service, parts.length > 1, source);
    };
  }

  /** Parses {@code ADDRESS[/PREFIX][/NIC[:LABEL]][/BROADCAST]}. */
  private static ManagedResource floatingIp(String text, String source) {
    List<String> parts = List.of(text.split("/", -1));
    List<String> more = parts.subList(1, parts.size());
    return new ManagedResource.FloatingIp(
        parts.getFirst(),
        more.stream().filter(it -> it.matches("\\d{1,3}")).map(Integer::valueOf).findFirst(),
        more.stream()
            .filter(it -> it.matches("[A-Za-z].*"))
            .map(it -> it.replaceFirst(":.*", ""))
            .findFirst(),
        source);
  }

  /** The words of each non-empty line; a trailing backslash continues a line. */
  private static List<List<String>> lines(String text) {
    return text.replace("\ufeff", "")
        .replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}&&[^\n]]", " ")
        .replaceAll("\\\\ *\n", " ")
        .replaceAll("(?i)(pass[a-z]*=)[^,:\\s]*", "$1***")
        .lines()
        .map(line -> line.replaceFirst("(^|\\s)#.*", "").strip())
        .filter(line -> !line.isEmpty())
        .map(line -> List.of(line.split("\\s+")))
        .toList();
  }

  /** The arguments of all directives with that name. */
  public List<String> values(String name) {
    return directives.stream()
        .filter(line -> line.getFirst().equals(name))
        .flatMap(line -> line.stream().skip(1))
        .toList();
  }

  /** The nodes, as {@code uname -n} prints them. */
  public List<String> nodes() {
    return values("node").stream().distinct().toList();
  }

  /** The NICs and serial devices that carry heartbeats. */
  public List<String> media() {
    return directives.stream()
        .filter(line -> MEDIA.contains(line.getFirst()))
        .flatMap(
            line ->
                line.stream()
                    .skip(1)
                    .limit(
                        line.getFirst().equals("ucast") || line.getFirst().equals("mcast")
                            ? 1
                            : line.size()))
        .distinct()
        .toList();
  }

  /** Whether Pacemaker manages the resources, so that haresources is ignored. */
  public boolean usesPacemaker() {
    return Stream.of("crm", "pacemaker")
        .flatMap(name -> values(name).stream())
        .anyMatch(value -> value.matches("yes|on|true|respawn|1"));
  }

  /** A time in seconds, or with the suffix {@code ms} (ha.cf(5)). */
  public Optional<Duration> time(String name) {
    return values(name).stream()
        .filter(value -> value.matches("\\d{1,9}(ms)?"))
        .map(
            value ->
                Duration.ofMillis(
                    Long.parseLong(value.replace("ms", "")) * (value.endsWith("ms") ? 1 : 1000)))
        .findFirst();
  }
}
