package io.cairn.proposal.foreign;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.engine.drbd.state.DrbdFacts;
import io.cairn.engine.drbd.state.ProcDrbd;
import io.cairn.engine.lvm.state.Lv;
import io.cairn.engine.lvm.state.LvmFacts;
import io.cairn.engine.pacemaker.CibElement;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.SshTarget;
import io.cairn.shell.Reply;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A server that Cairn did not set up, as {@link ForeignProbes} found it. */
public record ForeignServer(SshTarget ssh, NodeFacts facts) {
  public NodeName name() {
    return new NodeName(facts.system().hostName());
  }

  public DrbdConf drbd() {
    return facts.read(DrbdConf.class, _ -> DrbdConf.parse(output(ForeignProbes.DRBD)));
  }

  /** The state of the resource's device; empty while the resource is down. */
  public Optional<ProcDrbd.Minor> state(DrbdConf.Resource resource) {
    return Optional.ofNullable(resource.replicas().get(name().text()))
        .or(() -> resource.stacked().map(DrbdConf.Stacked::replica))
        .flatMap(DrbdConf.Replica::minor)
        .flatMap(new DrbdFacts(facts)::minor);
  }

  public boolean hasReadableDrbd() {
    return !unknown().containsKey(ForeignProbes.DRBD);
  }

  /** DRBD 9 lists no devices in /proc/drbd. */
  public boolean runsDrbd9() {
    return new DrbdFacts(facts)
        .proc()
        .found()
        .filter(it -> it.version().startsWith("9."))
        .isPresent();
  }

  /** The drbdsetup commands that {@code drbdadm adjust} would run for the resource. */
  public List<String> adjustments(DrbdConf.Resource resource) {
    return values(ForeignProbes.DRBD_DRIFT, resource.name()).distinct().toList();
  }

  public LvmFacts lvm() {
    return LvmFacts.of(facts);
  }

  /** The visible volumes of that group, without snapshots that are not in use. */
  public List<Lv> volumes(String group) {
    return lvm().volumes().found().stream()
        .flatMap(List::stream)
        .filter(
            volume -> volume.group().equals(group) && volume.visibility() == Lv.Visibility.VISIBLE)
        // lvs(8): the sixth attribute is "o" while the volume is open
        .filter(
            volume ->
                volume.origin().isEmpty()
                    || volume.cache().isPresent()
                    || volume.attributes().matches(".{5}o.*"))
        .toList();
  }

  /** The CIB; empty if it has no resources, as after the installation of the package. */
  public Optional<ForeignCib> cib() {
    return ForeignCib.parse(output(ForeignProbes.CIB).replaceFirst(".*\n", ""))
        .filter(cib -> !cib.primitives().isEmpty());
  }

  /** Whether Pacemaker answered; otherwise the CIB is the one that it stored last. */
  public boolean runsPacemaker() {
    return output(ForeignProbes.CIB).startsWith("live");
  }

  /** The output of crm_mon; empty unless Pacemaker runs. */
  public Optional<CibElement> pacemakerStatus() {
    return CibElement.parse(output(ForeignProbes.STATUS));
  }

  public boolean hasLvmDevicesFile() {
    return facts.reply(ForeignProbes.DEVICES_FILE).filter(Reply::ok).isPresent();
  }

  /** The statements of corosync.conf, without comments and indentation. */
  public List<String> corosync() {
    return output(ForeignProbes.COROSYNC)
        .lines()
        .map(line -> line.strip().replaceAll("\\s+", " "))
        .filter(line -> !line.isEmpty())
        .toList();
  }

  /** Heartbeat's configuration; empty unless Heartbeat manages resources itself. */
  public Optional<HeartbeatFiles> heartbeat() {
    return heartbeatFiles().filter(files -> !files.groups().isEmpty() && !files.usesPacemaker());
  }

  /** Heartbeat's configuration, also where it only carries Pacemaker's messages. */
  public Optional<HeartbeatFiles> heartbeatFiles() {
    return Optional.of(
            HeartbeatFiles.parse(
                heartbeatFile("ha.cf"),
                heartbeatFile("haresources"),
                values(ForeignProbes.HEARTBEAT, "resource.d").collect(Collectors.toSet())))
        .filter(files -> !files.media().isEmpty());
  }

  /** The numbers and methods in Heartbeat's authkeys. */
  public String authkeys() {
    return heartbeatFile("authkeys");
  }

  private String heartbeatFile(String name) {
    return values(ForeignProbes.HEARTBEAT, name).collect(Collectors.joining("\n"));
  }

  public List<FstabEntry> fstab() {
    return FstabEntry.parse(output(ForeignProbes.FSTAB));
  }

  /** The devices of the md arrays that lack a member. */
  public List<String> degradedArrays() {
    return output(ForeignProbes.ARRAYS)
        .lines()
        .filter(line -> line.matches("\\S+ [1-9]\\d*"))
        .map(line -> line.split(" ")[0])
        .toList();
  }

  public boolean startsAtBoot(String service) {
    return output(ForeignProbes.UNITS).lines().anyMatch((service + ".service")::equals);
  }

  public List<GuestDisk> guestDisks() {
    return output(ForeignProbes.GUESTS)
        .lines()
        .flatMap(line -> GuestDisk.parse(line).stream())
        .toList();
  }

  /** The reason for each probe that failed or did not answer, by probe. */
  public SortedMap<String, String> unknown() {
    SortedMap<String, String> unknown = new TreeMap<>(facts.unanswered());
    facts
        .replies()
        .forEach(
            (probe, reply) -> {
              if (probe.startsWith("adopt:")
                  && !reply.ok()
                  && reply.exit() != ForeignProbes.ABSENT) {
                unknown.put(probe, reply.err().strip());
              }
            });
    // the hand-over of a cluster without volume groups does not ask LVM
    if (facts.reply(LvmFacts.PVS_PROBE).isPresent()) {
      lvm().unknown().ifPresent(why -> unknown.putIfAbsent(LvmFacts.PVS_PROBE, why));
    }
    return unknown;
  }

  /** The rest of each line that begins with that word. */
  private Stream<String> values(String probe, String word) {
    return output(probe)
        .lines()
        .filter(line -> line.startsWith(word + " "))
        .map(line -> line.substring(word.length() + 1));
  }

  private String output(String probe) {
    return facts.reply(probe).filter(Reply::ok).map(Reply::out).orElse("");
  }
}
