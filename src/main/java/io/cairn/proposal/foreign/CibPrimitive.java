package io.cairn.proposal.foreign;

import io.cairn.engine.pacemaker.CibElement;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A primitive resource of Pacemaker.
 *
 * @param standard ocf, systemd, lsb, service or stonith
 * @param parameters its instance attributes
 */
public record CibPrimitive(
    String id, String standard, String type, Map<String, String> parameters, boolean isStopped) {
  /** The Debian service that each OCF agent starts. */
  private static final Map<String, String> SERVICES =
      Map.of("pgsql", "postgresql", "mysql", "mariadb", "apache", "apache2", "nginx", "nginx");

  static CibPrimitive of(CibElement primitive) {
    Map<String, String> parameters = new TreeMap<>();
    primitive.inner().stream()
        .filter(set -> set.tag().equals("instance_attributes"))
        .flatMap(set -> set.all("nvpair").stream())
        .forEach(pair -> parameters.put(pair.attribute("name"), pair.attribute("value")));
    return new CibPrimitive(
        primitive.attribute("id"),
        primitive.attribute("class"),
        primitive.attribute("type"),
        parameters,
        primitive.all("nvpair").stream()
            .anyMatch(
                pair ->
                    pair.attribute("name").equals("target-role")
                        && pair.attribute("value").equalsIgnoreCase("Stopped")));
  }

  /** The value of the first of these parameters that is set; otherwise an empty string. */
  public String parameter(String... names) {
    return Stream.of(names).map(parameters::get).filter(Objects::nonNull).findFirst().orElse("");
  }

  public boolean isFenceDevice() {
    return standard.equals("stonith");
  }

  /** Whether it is a real fence device for that node. One without a host list asks its hardware. */
  boolean canFence(String node) {
    String hosts = parameter("pcmk_host_list", "pcmk_host_map", "hostname", "hostlist");
    return isFenceDevice()
        && !isStopped
        && !type.matches("null|fence_dummy|(external/)?ssh")
        && (hosts.isEmpty() || List.of(hosts.split("[\\s,;:=]+")).contains(node));
  }

  /** The port of PostgreSQL, with the default of the pgsql agent; empty for other agents. */
  public Optional<Integer> port() {
    return Optional.of(parameters.getOrDefault("pgport", "5432"))
        .filter(port -> type.equals("pgsql") && port.matches("\\d{1,5}"))
        .map(Integer::valueOf);
  }

  /**
   * Whether a parameter makes the agent start anything else than Debian's unit does. Some serve
   * only its monitor.
   */
  private boolean hasSettings() {
    return !parameters.entrySet().stream()
        .map(it -> it.getKey() + "=" + it.getValue())
        .allMatch(
            it ->
                it.matches(
                    "configfile=/etc/(apache2|nginx)/\\1\\.conf|httpd=/usr/sbin/(?:apache2|nginx)|envfiles=/etc/apache2/envvars|(?:status\\w+|test\\w+|client)=.*"));
  }

  /** The parameter names are those of the agents' meta-data (resource-agents, drbd-utils). */
  public ManagedResource resource() {
    String source = "Pacemaker: %s (%s:%s)".formatted(id, standard, type);
    if (Set.of("systemd", "lsb", "service").contains(standard)) {
      return new ManagedResource.SystemService(type.replaceFirst("\\.service$", ""), false, source);
    }
    return switch (standard.equals("ocf") ? type : "") {
      case "drbd" -> new ManagedResource.DrbdPrimary(parameter("drbd_resource"), source);
      case "LVM", "LVM-activate" ->
          new ManagedResource.ActiveVolumeGroup(parameter("volgrpname", "vgname"), source);
      case "Filesystem" ->
          new ManagedResource.Mount(
              parameter("device"),
              parameter("directory"),
              parameter("fstype"),
              parameter("options"),
              source);
      case "IPaddr", "IPaddr2" ->
          new ManagedResource.FloatingIp(
              parameter("ip"),
              Optional.of(parameter("cidr_netmask"))
                  .filter(prefix -> prefix.matches("\\d{1,3}"))
                  .map(Integer::valueOf),
              Optional.ofNullable(parameters.get("nic")),
              source);
      case "nfsserver" -> NfsAgents.server(this, source);
      case "exportfs" -> NfsAgents.export(this, source);
      case "portblock" -> NfsAgents.portBlock(this, source);
      case "nfsnotify" -> new ManagedResource.NfsDaemon(false, source);
      case String agent ->
          Optional.ofNullable(SERVICES.get(agent))
              .<ManagedResource>map(
                  name -> new ManagedResource.SystemService(name, hasSettings(), port(), source))
              .orElseGet(() -> new ManagedResource.Other(source));
    };
  }
}
