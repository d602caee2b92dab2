package io.cairn.proposal;

import io.cairn.contract.Context;
import io.cairn.contract.Engine;
import io.cairn.contract.fact.BlockDevices;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.step.Step;
import io.cairn.engine.lvm.state.Lv;
import io.cairn.engine.lvm.state.LvmFacts;
import io.cairn.engine.service.DataPath;
import io.cairn.engine.service.DataSurvey;
import io.cairn.graph.Cluster;
import io.cairn.graph.Manual;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.storage.SystemDirectories;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A file system in use on a single server, as inspect-mount.sh found it. */
public record MountInspection(String mount, NodeFacts facts) {
  private static final String PROBE = "protect:mount";

  /** The options of fstab(5) and systemd.mount(5) that only say when to mount. */
  private static final Pattern BOOT_OPTION =
      Pattern.compile("|defaults|auto|nofail|_netdev|x-systemd\\..*");

  /** A service that uses the file system, and the package of its unit. */
  public record User(String unit, String unitPackage) {}

  /** The engine whose probes a proposal reads. */
  public record Probes(String mount) implements Engine {
    @Override
    public String name() {
      return "inspection";
    }

    @Override
    public List<Probe> probes(Cluster cluster, NodeName node) {
      return List.of(probe(mount, "false"));
    }

    @Override
    public List<Step> plan(Context context) {
      return List.of();
    }
  }

  /** The probe; it looks at nothing if that shell condition holds. */
  public static Probe probe(String mount, String unless) {
    return new Probe(
        PROBE,
        "if %s; then exit 0; fi\nmount=%s\n%s%s"
            .formatted(
                unless,
                Shell.quote(mount),
                DataSurvey.functions(),
                Script.resource(MountInspection.class, "inspect-mount.sh").text()));
  }

  /** The reason why no file system at that path can be protected. */
  public static Optional<String> pathObstacle(String mount) {
    if (mount.equals("/")) {
      return Optional.of(
          "the root file system cannot be unmounted, and each server needs its own; see "
              + Manual.MIGRATE_DATA);
    }
    if (!mount.matches("(/\\w[\\w.-]*)+")) {
      return Optional.of("the mount point may have only letters, digits, '_', '.' and '-'");
    }
    return SystemDirectories.hiddenBy(mount)
        .map(path -> "each server needs its own " + path + "; see " + Manual.MIGRATE_DATA);
  }

  /** The reasons why the file system cannot be protected. */
  public List<String> obstacles() {
    if (values("inspected").isEmpty()) {
      return List.of(mount + " could not be inspected");
    }
    List<String> found = new ArrayList<>(values("obstacle").stream().distinct().toList());
    pathObstacle(mount).ifPresent(found::add);
    found.addAll(dataObstacles());
    if (values("source").isEmpty()) {
      return found;
    }
    if (!Set.of("ext4", "xfs", "btrfs").contains(format())) {
      found.add("it is " + format() + ", not ext4, XFS or Btrfs");
    }
    if (values("fstab").size() != 1
        || fstabOptions()
            .anyMatch(
                Set.of("noauto", "ro", "x-systemd.automount", "x-systemd.growfs")::contains)) {
      found.add(
          "it needs one line in /etc/fstab, without noauto, ro, x-systemd.automount and x-systemd.growfs");
    }
    if (device()
        .filter(
            it ->
                facts.blocks().drbdBelow(it).isEmpty()
                    && it.type().matches("disk|part|lvm|raid\\d+"))
        .isEmpty()) {
      found.add(
          values("source").getFirst() + " is not a local disk, partition, array or logical volume");
    }
    return found;
  }

  /**
   * A link is not copied to the second server: on a standby its target is absent, and
   * mariadb-server.postinst fails when it writes through the link.
   */
  private List<String> dataObstacles() {
    return facts.reply(PROBE).stream()
        .flatMap(reply -> DataPath.parse(reply.out()).stream())
        .flatMap(
            path ->
                switch (path.place()) {
                  case INSIDE -> Stream.<String>empty();
                  case LINKED ->
                      Stream.of(
                          "%s reaches %s through a link that the second server would lack; set that path in the service's configuration, restart the service, and remove the link"
                              .formatted(path.what(), path.target()));
                  case OUTSIDE, MISSING ->
                      Stream.of(
                          "%s is in %s, and would not be replicated; move it to %s"
                              .formatted(path.what(), path.target(), mount));
                })
        .distinct()
        .toList();
  }

  /** The reason why the mounted device cannot grow by DRBD's metadata, whatever space is free. */
  public Optional<String> extensionObstacle() {
    return volume()
        .map(this::volumeObstacle)
        .orElseGet(
            () ->
                values("source").stream()
                    .findFirst()
                    .map(
                        source ->
                            source
                                + " is not a logical volume, so it cannot be extended for DRBD's metadata"));
  }

  /** The device that is mounted. */
  public Optional<BlockDevices.Device> device() {
    return values("source").stream().findFirst().flatMap(facts.blocks()::behind);
  }

  private Optional<String> volumeObstacle(Lv volume) {
    if (!LayerName.isValid(volume.group()) || !LayerName.isValid(volume.name())) {
      return Optional.of("the names of the volume and its group must be " + LayerName.RULE);
    }
    if (!volume.type().equals("linear")) {
      return Optional.of("the volume is " + volume.type() + ", not linear");
    }
    return LvmFacts.of(facts).thickSnapshots(new LayerName(volume.group()), volume).stream()
        .findFirst()
        .map(name -> "LVM cannot extend the volume while it has the snapshot " + name);
  }

  /** The logical volume that is mounted. */
  public Optional<Lv> volume() {
    return LvmFacts.of(facts).volumes().found().stream()
        .flatMap(List::stream)
        .filter(volume -> values("source").contains(mapperPath(volume)))
        .findFirst();
  }

  static String mapperPath(Lv volume) {
    return "/dev/mapper/"
        + volume.group().replace("-", "--")
        + "-"
        + volume.name().replace("-", "--");
  }

  public String format() {
    return String.join(" ", values("format"));
  }

  public List<User> users() {
    return values("service").stream()
        .map(line -> line.split(" ", 2))
        .map(words -> new User(words[0], words[1]))
        .toList();
  }

  List<String> options() {
    return fstabOptions().filter(BOOT_OPTION.asMatchPredicate().negate()).toList();
  }

  Optional<String> postgresqlPort() {
    return values("postgresql").stream().findFirst();
  }

  private Stream<String> fstabOptions() {
    return values("fstab").stream().flatMap(line -> Stream.of(line.split(",", -1)));
  }

  private List<String> values(String word) {
    return facts.reply(PROBE).stream()
        .flatMap(reply -> reply.out().lines())
        .filter(line -> line.startsWith(word + " "))
        .map(line -> line.substring(word.length() + 1))
        .toList();
  }
}
