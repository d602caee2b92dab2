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
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The data in use on a single server, as inspect-mount.sh or inspect-directories.sh found it.
 *
 * @param mount the mount point, or the first of the directories
 */
public record MountInspection(String mount, NodeFacts facts) {
  private static final String PROBE = "protect:mount";

  /** The options of fstab(5) and systemd.mount(5) that only say when to mount. */
  private static final Pattern BOOT_OPTION =
      Pattern.compile("|defaults|auto|nofail|_netdev|x-systemd\\..*");

  /** A service that uses the file system, and the package of its unit. */
  public record User(String unit, String unitPackage) {}

  /**
   * The engine whose probes a proposal reads.
   *
   * @param paths a mount point, or directories
   */
  public record Probes(List<String> paths, List<String> services) implements Engine {
    public Probes {
      paths = List.copyOf(paths);
      services = List.copyOf(services);
    }

    @Override
    public String name() {
      return "inspection";
    }

    @Override
    public List<Probe> probes(Cluster cluster, NodeName node) {
      return List.of(probe());
    }

    /** Unlike the probe of a declared cluster, it also prints the jobs' commands. */
    public Probe probe() {
      return new Probe(
          PROBE,
          jobSearch(paths)
              + functions("with_commands=1 named=" + Shell.quote(String.join(" ", services)))
              + """
              if [ "$mounts" = "$mount" ] && findmnt --mountpoint "$mount" > /dev/null; then
              %selse
              %sfi
              """
                  .formatted(script("inspect-mount.sh"), script("inspect-directories.sh")));
    }

    @Override
    public List<Step> plan(Context context) {
      return List.of();
    }
  }

  /**
   * The probe for a declared cluster. Once the file system is switched, it looks only for jobs, and
   * not while DRBD has suspended I/O: a link could lead it there.
   *
   * @param isSwitched a shell condition
   * @param links the file with the output of {@link #linkSearch} from before the switch
   */
  public static Probe probe(String mount, String isSwitched, String links) {
    return probe(List.of(mount), isSwitched, links, "inspect-mount.sh");
  }

  /** Like {@link #probe}, for directories that are copied. */
  public static Probe ofDirectories(List<String> directories, String isSwitched, String links) {
    return probe(directories, isSwitched, links, "inspect-directories.sh");
  }

  private static Probe probe(List<String> paths, String isSwitched, String links, String script) {
    return new Probe(
        PROBE,
        jobSearch(paths)
            + """
            if %s; then
              links=$(cat %s 2> /dev/null)
              grep -q -s ' cs:.* s.....$' /proc/drbd || find_jobs 0
              exit 0
            fi
            """
                .formatted(isSwitched, Shell.quote(links))
            + functions("with_commands=0 named=''")
            + script(script));
  }

  /** Defines the shell function {@code links_to_mounts}, for {@code $mounts}. */
  public static String linkSearch() {
    return script("data-names.sh");
  }

  private static String jobSearch(List<String> paths) {
    return "mount=%s mounts=%s\n"
            .formatted(Shell.quote(paths.getFirst()), Shell.quote(String.join(" ", paths)))
        + script("find-jobs.sh");
  }

  private static String functions(String inputs) {
    return inputs
        + "\n"
        + DataSurvey.functions()
        + linkSearch()
        + script("idle-users.sh")
        + script("inspect-users.sh");
  }

  private static String script(String name) {
    return Script.resource(MountInspection.class, name).text();
  }

  /** The reasons why the file system cannot be protected. */
  public List<String> obstacles() {
    if (values("inspected").isEmpty()) {
      return List.of(mount + " could not be inspected");
    }
    List<String> found = new ArrayList<>(values("obstacle").stream().distinct().toList());
    found.addAll(DataPaths.obstacles(List.of(mount)));
    found.addAll(dataObstacles());
    if (!isMountPoint()) {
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
                          "%s is in %s, and would not be replicated; move it to %s%s"
                              .formatted(
                                  path.what(),
                                  path.target(),
                                  mount,
                                  isMountPoint()
                                      ? ""
                                      : ", or protect its directory too, with --directory"));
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

  boolean isMountPoint() {
    return !values("source").isEmpty();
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

  /** The running services that only their configuration ties to the file system. */
  public List<String> idleUnits() {
    return values("idle");
  }

  /** The jobs that use the file system, or a database among these units. */
  public List<ScheduledJob> jobs(List<String> units) {
    return values("job").stream()
        .flatMap(line -> ScheduledJob.parse(line).stream())
        .filter(job -> job.concerns(units))
        .toList();
  }

  /** Whether the search for jobs failed, or ran out of time. */
  public boolean mayHaveOtherJobs() {
    return !values("unsearched").isEmpty();
  }

  /** The links that lead into the file system, as in {@code /var/www/html -> /srv/www}. */
  public List<String> links() {
    return values("link").stream().map(line -> line.replaceFirst(" ", " -> ")).toList();
  }

  /** The files in /etc that name the mount point, or a link to it. */
  public List<String> mentions() {
    return values("mention");
  }

  /** An address of this server in a file, whose place is {@code FILE:LINE}. */
  public record OwnAddress(String address, String place) {}

  public List<OwnAddress> ownAddresses() {
    return values("address").stream()
        .map(line -> line.split(" ", 2))
        .map(words -> new OwnAddress(words[0], words[1]))
        .toList();
  }

  /** The lowest TCP port on which the unit listens. */
  Optional<Integer> port(String unit) {
    return values("listens " + unit).stream()
        .filter(port -> port.matches("\\d{1,5}"))
        .map(Integer::valueOf)
        .min(Integer::compare);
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

  List<String> values(String word) {
    return facts.reply(PROBE).stream()
        .flatMap(reply -> reply.out().lines())
        .filter(line -> line.startsWith(word + " "))
        .map(line -> line.substring(word.length() + 1))
        .toList();
  }
}
