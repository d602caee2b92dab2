package io.cairn.engine.drbd.state;

import io.cairn.contract.Context;
import io.cairn.contract.fact.BlockDevices.Medium;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Probe;
import io.cairn.graph.Drbd;
import io.cairn.graph.Layer;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.node.Network;
import io.cairn.graph.storage.DrbdOptions;
import io.cairn.graph.storage.DrbdSetting;
import io.cairn.graph.unit.Size;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The maximum resync rate, with the reason for it.
 *
 * <p>It is chosen once, from the link and the disks, and then kept: following each measurement
 * would change the configuration at every survey.
 *
 * <p>The resync of a {@link LargeDisk} may use most of a LAN link. The disks need no limit: DRBD
 * requests only as much as comes back (drbd_worker.c, {@code drbd_rs_controller}).
 *
 * <p>A WAN link cannot be measured, since the NIC only reports its speed to the next switch.
 * Without a declared rate a resync gets little bandwidth, and almost none while the resource is
 * busy; otherwise it would delay every write on the same link.
 *
 * @param kibibytes per second
 * @param initial the rate at which a resync starts, in KiB per second
 * @param reserved the resync rate while the resource is busy, in KiB per second; not 0, which would
 *     lift the limit (drbdsetup-8.4(8), {@code c-min-rate})
 */
public record ResyncRate(long kibibytes, long initial, long reserved, String why) {
  /** The resync's share of the slower of link and disk; the rest is for application I/O. */
  private static final int PERCENT = 30;

  /** The share of a LAN link for a large, idle resource; the headers of TCP take about 6 %. */
  private static final int IDLE_PERCENT = 90;

  private static final Size ASSUMED_ROTATING = Size.mebibytes(120);
  private static final Size ASSUMED_SOLID = Size.mebibytes(400);
  private static final int ASSUMED_MEGABITS = 1000;

  /** The resync rate over a WAN link of unknown speed; 10 Mbit/s carry slightly more. */
  public static final Size ASSUMED_OVER_WAN = Size.mebibytes(1);

  /** DRBD's own default of {@code c-min-rate}, in KiB per second. */
  private static final long LITTLE = 250;

  /**
   * The rate that each of {@code max-buffers} allows: ten times a second, DRBD requests 4 KiB for
   * at most half of them (drbd_worker.c of 8.4, {@code drbd_rs_number_requests}).
   */
  private static final long KIB_PER_BUFFER = 20;

  /** The limit of {@code max-buffers} (linux/drbd_limits.h). */
  private static final long MOST_BUFFERS = 131_072;

  private static final long USUAL_BUFFERS = 8000;

  /** A limit on one side: the bytes per second, and the source of that figure. */
  private record Bound(Size perSecond, String source) {
    static Bound lower(Bound one, Bound other) {
      return one.perSecond().compareTo(other.perSecond()) <= 0 ? one : other;
    }
  }

  /** A resync that starts at its maximum. */
  public ResyncRate(long kibibytes, long reserved, String why) {
    this(kibibytes, kibibytes, reserved, why);
  }

  public static ResyncRate of(Drbd resource, Context context) {
    ReplicationLink line = new ReplicationLink(context.cluster(), resource);
    DrbdOptions.Link link = line.kind();
    Optional<Size> declared = line.rate();
    if (declared.isPresent()) {
      long kibibytes = Math.max(1, declared.get().bytes() / 1024);
      return new ResyncRate(kibibytes, tenth(kibibytes, link), "as declared in the cluster file");
    }
    return switch (link) {
      case LAN ->
          keptForLarge(resource, context)
              .orElseGet(
                  () ->
                      LargeDisk.of(resource, context).isPresent()
                          ? forLarge(resource, context)
                          : forSmall(resource, context));
      case WAN -> {
        Chosen chosen =
            kept(resource, context)
                .orElseGet(
                    () ->
                        new Chosen(
                            ASSUMED_OVER_WAN.bytes() / 1024,
                            "low, because the file gives no rate for the WAN link"));
        yield new ResyncRate(
            chosen.kibibytes(), Math.min(LITTLE, tenth(chosen.kibibytes(), link)), chosen.why());
      }
    };
  }

  private record Chosen(long kibibytes, String why) {}

  private static ResyncRate forSmall(Drbd resource, Context context) {
    Chosen chosen = kept(resource, context).orElseGet(() -> derived(resource, context));
    return new ResyncRate(
        chosen.kibibytes(), tenth(chosen.kibibytes(), DrbdOptions.Link.LAN), chosen.why());
  }

  private static ResyncRate forLarge(Drbd resource, Context context) {
    Bound link = link(resource, context);
    Size disks = hasHardDisk(resource, context) ? ASSUMED_ROTATING : ASSUMED_SOLID;
    long initial = Math.min(share(link.perSecond(), PERCENT), share(disks, PERCENT));
    long most = Math.min(share(link.perSecond(), IDLE_PERCENT), MOST_BUFFERS * KIB_PER_BUFFER);
    Chosen ceiling =
        kept(resource, context)
            .filter(before -> before.kibibytes() > most)
            .orElseGet(() -> new Chosen(most, "for " + link.source()));
    return new ResyncRate(
        ceiling.kibibytes(), initial, divided(initial, resource, context), ceiling.why());
  }

  /** After a node's outage all its resources resync at once, and each takes its own minimum. */
  private static long divided(long kibibytes, Drbd resource, Context context) {
    long large =
        DeclaredResources.on(context.cluster(), context.cluster().nodesOf(resource).getFirst())
            .stream()
            .filter(each -> LargeDisk.of(each, context).isPresent())
            .count();
    return Math.max(tenth(kibibytes, DrbdOptions.Link.LAN), kibibytes / Math.max(1, large));
  }

  /** Only a file with the rates of {@link #forLarge} starts a resync below its maximum. */
  private static Optional<ResyncRate> keptForLarge(Drbd resource, Context context) {
    for (ResourceFile file : files(resource, context).toList()) {
      long most = file.rates().iterator().next() * 1024L;
      long initial = file.kibibytes("resync-rate").orElse(most);
      if (initial < most) {
        // a value outside this range came from 'options'
        long reserved =
            file.kibibytes("c-min-rate")
                .filter(rate -> rate >= tenth(initial, DrbdOptions.Link.LAN) && rate <= initial)
                .orElseGet(() -> divided(initial, resource, context));
        return Optional.of(new ResyncRate(most, initial, reserved, "as chosen before"));
      }
    }
    return Optional.empty();
  }

  /** Looks at the disks too, because the volume or array on them may not exist yet. */
  private static boolean hasHardDisk(Drbd resource, Context context) {
    return context.cluster().downFrom(resource).stream()
        .anyMatch(
            layer ->
                context.cluster().nodesOf(layer).stream()
                    .anyMatch(node -> isOnHardDisk(layer, node, context)));
  }

  private static boolean isOnHardDisk(Layer layer, NodeName node, Context context) {
    return context.cluster().allBelow(layer, node).stream()
        .map(backing -> Probe.path(backing, node, context.cluster()))
        .filter(DevicePath::isValid)
        .flatMap(
            path ->
                context
                    .facts(node)
                    .flatMap(facts -> facts.blocks().at(new DevicePath(path)))
                    .stream())
        .anyMatch(device -> device.medium() == Medium.ROTATING);
  }

  /** In KiB, rounded down to whole MiB. */
  private static long share(Size perSecond, int percent) {
    return Math.max(1, (perSecond.bytes() * percent / 100) >> 20) * 1024;
  }

  /** A tenth of the rate; on a LAN at least 1 MiB per second, which is negligible there. */
  private static long tenth(long kibibytes, DrbdOptions.Link link) {
    long least =
        switch (link) {
          case LAN -> 1024;
          case WAN -> 1;
        };
    return Math.max(least, kibibytes / 10);
  }

  private static Stream<ResourceFile> files(Drbd resource, Context context) {
    return facts(resource, context)
        .flatMap(facts -> facts.file(DrbdPaths.resource(resource.name())).stream())
        .filter(file -> file.isOurs() && file.rates().size() == 1);
  }

  private static Optional<Chosen> kept(Drbd resource, Context context) {
    return files(resource, context)
        .map(
            file ->
                file.kibibytes("resync-rate")
                    .orElseGet(() -> file.rates().iterator().next() * 1024L))
        .findFirst()
        .map(rate -> new Chosen(rate, "as chosen when the resource was created"));
  }

  private static Chosen derived(Drbd resource, Context context) {
    Bound bound =
        Stream.concat(
                Stream.of(link(resource, context)),
                context.cluster().nodesOf(resource).stream()
                    .flatMap(
                        node ->
                            context
                                .facts(node)
                                .map(facts -> disk(resource, node, facts, context))
                                .stream()))
            .reduce(Bound::lower)
            .orElseThrow();
    return new Chosen(
        share(bound.perSecond(), PERCENT),
        PERCENT + " % of " + bound.perSecond() + "/s, " + bound.source());
  }

  private static Bound link(Drbd resource, Context context) {
    ReplicationLink link = new ReplicationLink(context.cluster(), resource);
    Optional<Integer> measured =
        link.network().stream()
            .flatMap(
                network ->
                    context.cluster().nodesOf(resource).stream()
                        .filter(network::isOn)
                        .flatMap(node -> megabits(network, node, context).stream()))
            .min(Integer::compare);
    int megabits = measured.orElse(ASSUMED_MEGABITS);
    // the kernel reports units of 10^6 bits, DRBD uses 2^20 bytes
    return new Bound(
        new Size(megabits * 1_000_000L / 8),
        "the link of " + megabits + " Mbit/s" + (measured.isPresent() ? "" : " (assumed)"));
  }

  private static Optional<Integer> megabits(Network network, NodeName node, Context context) {
    return context
        .facts(node)
        .flatMap(facts -> new DrbdFacts(facts).linkMegabits(network.deviceOn(node)));
  }

  private static Bound disk(Drbd resource, NodeName node, NodeFacts facts, Context context) {
    Optional<Size> read =
        new DrbdFacts(facts).resource(resource.name()).flatMap(known -> known.disk().readRate());
    if (read.isPresent()) {
      return new Bound(read.get(), "the read speed of the disk of " + node);
    }
    boolean turns =
        facts
            .blocks()
            .at(context.deviceBelow(resource, node))
            .filter(device -> device.medium() == Medium.ROTATING)
            .isPresent();
    return turns
        ? new Bound(ASSUMED_ROTATING, "the read speed of a hard disk (assumed)")
        : new Bound(ASSUMED_SOLID, "the write speed of an SSD (assumed)");
  }

  private static Stream<DrbdFacts> facts(Drbd resource, Context context) {
    List<NodeName> nodes = context.cluster().nodesOf(resource);
    return nodes.stream().flatMap(node -> context.facts(node).map(DrbdFacts::new).stream());
  }

  /** The rate in drbd.conf's notation: in MiB if that is a whole number, else in KiB. */
  public String text() {
    return notation(kibibytes);
  }

  /** The initial rate in the same notation. */
  public String initialText() {
    return notation(initial);
  }

  /** The {@code max-buffers} that allows the maximum rate. */
  public long buffers() {
    return Math.clamp(Math.ceilDiv(kibibytes, KIB_PER_BUFFER), USUAL_BUFFERS, MOST_BUFFERS);
  }

  /** How long a full resync takes with these rates and the resource's {@code options}. */
  public String duration(LargeDisk disk, DrbdOptions options) {
    String least =
        "a full resync of %s takes at least %s".formatted(disk.size(), disk.duration(kibibytes));
    return options.settings().containsKey(DrbdSetting.C_MIN_RATE)
        ? least
        : least
            + ", and about %s under constant load"
                .formatted(disk.duration(Math.min(reserved, kibibytes)));
  }

  private static String notation(long kibibytes) {
    return kibibytes % 1024 == 0 ? kibibytes / 1024 + "M" : kibibytes + "K";
  }
}
