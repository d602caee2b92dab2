package io.cairn.proposal;

import io.cairn.graph.net.IpAddress;
import io.cairn.graph.net.Subnet;
import io.cairn.proposal.foreign.DrbdConf;
import io.cairn.proposal.foreign.HeartbeatFiles;
import io.cairn.proposal.foreign.ManagedResource;
import io.cairn.proposal.foreign.ResourceGroup;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The surroundings as far as Heartbeat's files tell; each guess is marked in the file. */
final class GuessedSurroundings implements Surroundings {
  private static final Pattern VOLUME = Pattern.compile("/dev/([^/]+)/([^/]+)");

  private final FileDraft draft;
  private final DrbdConf drbd;
  private final HeartbeatFiles files;
  private final Set<String> groups = new HashSet<>();

  GuessedSurroundings(FileDraft draft, DrbdConf drbd, HeartbeatFiles files) {
    this.draft = draft;
    this.drbd = drbd;
    this.files = files;
  }

  @Override
  public String backing(String node, String disk) {
    return YamlScalars.text(disk);
  }

  @Override
  public void addVolumeGroups(List<String> resources, ResourceGroup group) {
    for (ManagedResource.ActiveVolumeGroup vg :
        group.all(ManagedResource.ActiveVolumeGroup.class)) {
      if (resources.size() == 1 && draft.claim(vg.name())) {
        groups.add(vg.name());
        draft.layers.add(vg.name(), group.source(), "type: vg", "over: " + resources.getFirst());
      } else {
        draft.leave(
            vg.source() + " (its physical volumes are unknown, or no layer can have its name)");
      }
    }
  }

  @Override
  public Optional<String> volume(String device, List<String> resources) {
    Matcher path = VOLUME.matcher(device);
    if (!path.matches() || !groups.contains(path.group(1)) || !draft.claim(path.group(2))) {
      return Optional.empty();
    }
    draft.layers.add(
        path.group(2), "add the size that lvs shows", "type: lv", "over: " + path.group(1));
    return Optional.of(path.group(2));
  }

  @Override
  public Optional<String> resource(String device) {
    return drbd.owner(device).map(DrbdConf.Resource::name);
  }

  @Override
  public String format(ManagedResource.Mount mount) {
    draft.leave(mount.source() + " names no file system type: ext4 is a guess");
    return "ext4";
  }

  @Override
  public Optional<NetworkLines.Named> network(IpAddress address, ManagedResource.FloatingIp ip) {
    Optional<Integer> prefix = ip.prefix().filter(bits -> bits <= address.bits());
    Subnet subnet = new Subnet(address, prefix.orElseGet(() -> usualPrefix(address)));
    boolean carriesReplication =
        files.nodes().stream()
            .flatMap(node -> StackLayers.address(drbd, node).stream())
            .anyMatch(subnet::contains);
    return Optional.of(
        draft.networks.add(
            "lan",
            subnet,
            YamlScalars.text(ip.nic().orElse(carriesReplication ? heartbeatNic() : "eth0")),
            guessed(prefix.isEmpty(), ip.nic().isEmpty())));
  }

  /** Adds the network of a replication address, which usually carries the heartbeats too. */
  void addReplication(IpAddress address) {
    draft.networks.add(
        "replication",
        new Subnet(address, usualPrefix(address)),
        YamlScalars.text(heartbeatNic()),
        guessed(true, true));
  }

  private static int usualPrefix(IpAddress address) {
    return address.isIpv4() ? 24 : 64;
  }

  private String heartbeatNic() {
    return files.media().stream()
        .filter(medium -> !medium.startsWith("/"))
        .findFirst()
        .orElse("eth1");
  }

  private static String guessed(boolean prefix, boolean nic) {
    if (prefix) {
      return nic
          ? "the prefix length and the interface are guesses"
          : "the prefix length is a guess";
    }
    return nic ? "the interface is a guess" : "";
  }
}
