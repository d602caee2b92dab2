package io.cairn.engine.lvm.sizing;

import io.cairn.contract.LayerState.Pace;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.engine.lvm.state.Lv;
import io.cairn.engine.lvm.state.LvmFacts;
import io.cairn.engine.lvm.state.VgLayers;
import io.cairn.graph.ThinPool;
import io.cairn.graph.name.LayerName;
import io.cairn.shell.Reply;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The hourly usage log of a node's thin pools.
 *
 * @param now the node's clock at the survey, in seconds since 1970
 */
public record PoolUsageLog(long now, List<Sample> samples) {
  /** The usage, in percent, at which a pool gets a warning. */
  public static final int WARNING_PERCENT = 80;

  public static final String PROBE = "lvm:fill";

  private static final Pattern NOW = Pattern.compile("(?m)^now (\\d{1,12})$");
  private static final Pattern SAMPLE =
      Pattern.compile(
          "(\\d{1,12}) (\\S+) (\\S+) (\\d{1,18}) ([\\d.]{1,6}) (\\d{1,18}) ([\\d.]{1,6})");

  /** lvs(8) rounds to hundredths of a percent, so less than a few of them is no change. */
  private static final double LEAST_CHANGE = 0.0005;

  /** The prediction horizon: 100 days, in seconds. */
  private static final double FAR = 100.0 * 86_400;

  public PoolUsageLog {
    samples = List.copyOf(samples);
  }

  /**
   * One pool at one time.
   *
   * @param time in seconds since 1970
   * @param data used, in bytes
   * @param metadata used, in bytes
   */
  record Sample(long time, String group, String pool, double data, double metadata) {}

  /** The period over which a rate is measured. */
  enum Window {
    HOUR(1_800, 3_600, 10_800),
    DAY(43_200, 86_400, 176_400);

    private final long from;
    private final long best;
    private final long to;

    /** Sample ages in seconds: minimum, preferred, maximum. */
    Window(long from, long best, long to) {
      this.from = from;
      this.best = best;
      this.to = to;
    }
  }

  /** The node's log; empty if the node was not asked or reported no time. */
  static Optional<PoolUsageLog> of(NodeFacts node) {
    return node.reply(PROBE).flatMap(PoolUsageLog::parse);
  }

  /** Predicts when the pool will be full, counting the free space available to autoextend. */
  public static Optional<Pace> pace(ThinPool pool, VgLayers layers, Lv volume, LvmFacts facts) {
    boolean grows = pool.autoExtend().isOn() && volume.monitoring() == Lv.Monitoring.WATCHED;
    long more =
        grows
            ? new PoolExtensionPvs(layers.name(), pool.name(), facts)
                .free()
                .map(e -> e.size().bytes())
                .orElse(0L)
            : 0L;
    return of(facts.node()).flatMap(log -> log.pace(layers.name(), volume, more));
  }

  /** Whether the node reports the recording timer as not enabled. */
  public static boolean isToBeEnabled(NodeFacts node) {
    return node.reply(PROBE)
        .filter(reply -> reply.out().lines().noneMatch("timer enabled"::equals))
        .isPresent();
  }

  static Optional<PoolUsageLog> parse(Reply reply) {
    Matcher now = NOW.matcher(reply.out());
    return now.find()
        ? Optional.of(
            new PoolUsageLog(
                Long.parseLong(now.group(1)),
                reply.out().lines().flatMap(line -> sample(line).stream()).toList()))
        : Optional.empty();
  }

  private static Optional<Sample> sample(String line) {
    Matcher found = SAMPLE.matcher(line);
    return found.matches()
        ? Optional.of(
            new Sample(
                Long.parseLong(found.group(1)),
                found.group(2),
                found.group(3),
                part(found.group(4), found.group(5)),
                part(found.group(6), found.group(7))))
        : Optional.empty();
  }

  private static double part(String bytes, String percent) {
    return Double.parseDouble(bytes) * Double.parseDouble(percent) / 100;
  }

  /**
   * Predicts when data or metadata will be full, whichever is first, at the faster of the last
   * hour's and the last day's rate. Empty if the pool is not filling, or that is unknown.
   *
   * @param more the bytes by which the pool can still grow
   */
  Optional<Pace> pace(LayerName group, Lv pool, long more) {
    return Stream.of(
            left("data", group, pool, pool.size().bytes(), pool.fill().data(), Sample::data, more),
            left(
                "metadata",
                group,
                pool,
                pool.metadata().map(size -> size.bytes()).orElse(0L),
                pool.fill().metadata(),
                Sample::metadata,
                more))
        .flatMap(found -> found)
        .min(Comparator.comparing(Pace::left));
  }

  private Stream<Pace> left(
      String what,
      LayerName group,
      Lv pool,
      long size,
      Optional<Double> percent,
      ToDoubleFunction<Sample> part,
      long more) {
    if (percent.isEmpty() || size == 0) {
      return Stream.empty();
    }
    double used = size * percent.get() / 100;
    return Stream.of(Window.values())
        .flatMap(
            window ->
                then(window, group, pool).stream()
                    .filter(then -> used - part.applyAsDouble(then) > size * LEAST_CHANGE)
                    .map(
                        then ->
                            (size + more - used)
                                / (used - part.applyAsDouble(then))
                                * (now - then.time()))
                    .filter(seconds -> seconds >= 0 && seconds < FAR)
                    .map(
                        seconds ->
                            new Pace(
                                what,
                                Duration.ofSeconds(seconds.longValue()),
                                Duration.ofSeconds(window.best))));
  }

  /**
   * The sample nearest to the preferred age. Never the first, because the initial load of a new
   * pool is no trend.
   */
  private Optional<Sample> then(Window window, LayerName group, Lv pool) {
    return samples.stream()
        .filter(sample -> sample.group().equals(group.text()) && sample.pool().equals(pool.name()))
        .sorted(Comparator.comparing(Sample::time))
        .skip(1)
        .filter(sample -> now - sample.time() >= window.from && now - sample.time() <= window.to)
        .min(Comparator.comparing(sample -> Math.abs(now - sample.time() - window.best)));
  }
}
