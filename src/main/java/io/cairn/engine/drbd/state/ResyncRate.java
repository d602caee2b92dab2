package io.cairn.engine.drbd.state;

import io.cairn.contract.Context;
import io.cairn.contract.fact.BlockDevices.Medium;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.graph.Drbd;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.node.Network;
import io.cairn.graph.storage.DrbdOptions;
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
 * <p>A WAN link cannot be measured, since the NIC only reports its speed to the next switch.
 * Without a declared rate a resync gets little bandwidth, and almost none while the resource is
 * busy; otherwise it would delay every write on the same link.
 *
 * @param kibibytes per second
 * @param reserved the resync rate while the resource is busy, in KiB per second; not 0, which would
 *     lift the limit (drbdsetup-8.4(8), {@code c-min-rate})
 */
public record ResyncRate(long kibibytes, long reserved, String why) {
  /** The resync's share of the slower of link and disk; the rest is for application I/O. */
  private static final int PERCENT = 30;

  private static final Size ASSUMED_ROTATING = Size.mebibytes(120);
  private static final Size ASSUMED_SOLID = Size.mebibytes(400);
  private static final int ASSUMED_MEGABITS = 1000;

  /** The resync rate over a WAN link of unknown speed; 10 Mbit/s carry slightly more. */
  public static final Size ASSUMED_OVER_WAN = Size.mebibytes(1);

  /** DRBD's own default of {@code c-min-rate}, in KiB per second. */
  private static final long LITTLE = 250;

  /** A limit on one side: the bytes per second, and the source of that figure. */
  private record Bound(Size perSecond, String source) {
    static Bound lower(Bound one, Bound other) {
      return one.perSecond().compareTo(other.perSecond()) <= 0 ? one : other;
    }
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
      case LAN -> {
        Chosen chosen = kept(resource, context).orElseGet(() -> derived(resource, context));
        yield new ResyncRate(chosen.kibibytes(), tenth(chosen.kibibytes(), link), chosen.why());
      }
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

  /** A tenth of the rate; on a LAN at least 1 MiB per second, which is negligible there. */
  private static long tenth(long kibibytes, DrbdOptions.Link link) {
    long least =
        switch (link) {
          case LAN -> 1024;
          case WAN -> 1;
        };
    return Math.max(least, kibibytes / 10);
  }

  private static Optional<Chosen> kept(Drbd resource, Context context) {
    return facts(resource, context)
        .flatMap(facts -> facts.file(DrbdPaths.resource(resource.name())).stream())
        .filter(file -> file.isOurs() && file.rates().size() == 1)
        .map(file -> file.rates().iterator().next())
        .findFirst()
        .map(rate -> new Chosen(rate * 1024L, "as chosen when the resource was created"));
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
    long mebibytes = Math.max(1, (bound.perSecond().bytes() * PERCENT / 100) >> 20);
    return new Chosen(
        mebibytes * 1024, PERCENT + " % of " + bound.perSecond() + "/s, " + bound.source());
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
    return kibibytes % 1024 == 0 ? kibibytes / 1024 + "M" : kibibytes + "K";
  }
}
