package io.cairn.cluster.grammar;

import io.cairn.cluster.yaml.Value;
import io.cairn.graph.storage.DrbdSetting;
import io.cairn.graph.unit.Size;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The grammar of a DRBD layer's {@code options}: the settings of drbd.conf that may be tuned. */
public final class DrbdSettingsGrammar {
  public static final String OPTIONS = "options";

  static final Key KEY =
      Key.optional(
          OPTIONS,
          new Shape.Fields(
              Form.of(
                      Arrays.stream(DrbdSetting.values())
                          .map(DrbdSettingsGrammar::key)
                          .toArray(Key[]::new))
                  .refusing(refused())),
          "none",
          "Further settings of drbd.conf, for tuning. Each replaces Cairn's default. With three nodes they apply to both"
              + " stacked resources.",
          "{ al-extents: 6007, max-buffers: 16000 }");

  private DrbdSettingsGrammar() {}

  // DRBD's defaults are those of 'drbdsetup xml-help'; Cairn's own are written by DrbdConfig
  private static Key key(DrbdSetting setting) {
    return switch (setting) {
      case AL_EXTENTS ->
          key(
              setting,
              "1237",
              "6007",
              "The size of the activity log, in extents of 4 MiB. A larger log speeds up scattered writes, and lengthens the resync after a primary's crash.");
      case AL_UPDATES ->
          key(
              setting,
              "true",
              "false",
              "Whether the activity log is written. Without it a primary's crash is followed by a full resync.");
      case C_PLAN_AHEAD ->
          key(
              setting,
              "20",
              "30",
              "The reaction time of the resync controller, in 0.1 s. With 0 a resync runs at the fixed `rate`.");
      case C_FILL_TARGET ->
          key(
              setting,
              "1M",
              "4M",
              "The resync data to keep in flight. With 0 `c-delay-target` applies.");
      case C_DELAY_TARGET ->
          key(setting, "10", "20", "The delay that the resync controller aims at, in 0.1 s.");
      case C_MIN_RATE ->
          key(
              setting,
              "derived from `rate`",
              "20M",
              "The resync rate per second while applications use the disk. With 0 the resync does not yield to them.");
      case DISABLE_WRITE_SAME ->
          key(
              setting,
              "false",
              "true",
              "Whether to avoid WRITE SAME, for disks that announce it but fail it.");
      case MAX_BUFFERS ->
          key(
              setting,
              "8000, or more for a resync rate above 156M",
              "16000",
              "The memory pages for data that is received but not yet written. Each allows a resync 20 KiB/s.");
      case MAX_EPOCH_SIZE ->
          key(setting, "8000", "16000", "The most write requests between two write barriers.");
      case SNDBUF_SIZE ->
          key(
              setting,
              "10M on a WAN link or with pull-ahead, otherwise 0",
              "2M",
              "The TCP send buffer. With 0 the kernel tunes it. With protocol A a failover can lose what is in it.");
      case RCVBUF_SIZE ->
          key(setting, "0", "2M", "The TCP receive buffer. With 0 the kernel tunes it.");
      case TCP_CORK ->
          key(setting, "true", "false", "Whether DRBD batches small packets with TCP_CORK.");
      case USE_RLE ->
          key(setting, "true", "false", "Whether the bitmap is sent run-length encoded.");
    };
  }

  private static Key key(DrbdSetting setting, String otherwise, String example, String doc) {
    Shape shape =
        switch (setting.unit()) {
          case FLAG -> new Shape.Flag();
          case COUNT ->
              new Shape.Count(Math.toIntExact(setting.least()), Math.toIntExact(setting.most()));
          case BYTES, SECTORS, KIBIBYTES -> new Shape.Text(TextRule.SIZE_OR_ZERO);
        };
    String range = setting.isSize() ? " Range: 0, or " + range(setting) + "." : "";
    return Key.optional(setting.word(), shape, otherwise, doc + range, example);
  }

  /** The sizes other than 0 that the setting takes, in words. */
  public static String range(DrbdSetting setting) {
    return "whole KiB from %s to %s"
        .formatted(setting.text(setting.least()), setting.text(setting.most()));
  }

  /** The settings of drbd.conf that may not be set, each with the cause. */
  private static Map<String, String> refused() {
    Map<String, String> causes = new HashMap<>();
    refuse(causes, "protocol on-congestion", "The layer has a key of that name, beside 'options'.");
    refuse(
        causes,
        "congestion-fill congestion-extents",
        "It follows from the layer's key 'on-congestion'.");
    refuse(
        causes,
        "rate resync-rate c-max-rate",
        "It follows from the layer's key 'rate', beside 'options'.");
    refuse(
        causes,
        "allow-two-primaries",
        "Two primaries corrupt any file system but a shared one. It follows from the layer's key 'primaries'.");
    refuse(
        causes,
        "fencing",
        "It keeps an outdated replica from taking over, and follows from 'failover'.");
    refuse(
        causes,
        "after-sb-0pri after-sb-1pri after-sb-2pri always-asbp rr-conflict",
        "DRBD could discard one node's writes after a split brain. 'cairn resolve' lets you choose.");
    refuse(
        causes,
        "on-io-error on-no-data-accessible disk-timeout",
        "Cairn's handling of a failed disk relies on DRBD detaching it at the first I/O error, and not before.");
    refuse(
        causes,
        "handlers fence-peer unfence-peer split-brain initial-split-brain out-of-sync local-io-error pri-lost pri-lost-after-sb"
            + " pri-on-incon-degr before-resync-source before-resync-target after-resync-target",
        "Cairn installs its own handlers, for fencing and for snapshots before a resync.");
    refuse(
        causes,
        "shared-secret cram-hmac-alg",
        "Cairn generates the secret on the nodes, and always authenticates the peer.");
    refuse(
        causes,
        "timeout ping-int ping-timeout connect-int ko-count socket-check-timeout",
        "Cairn's waits during failover and resync rely on DRBD's timeouts. The layer's key 'link: wan' selects longer ones.");
    refuse(
        causes,
        "csums-alg verify-alg data-integrity-alg",
        "DRBD drops the connection if the peers' algorithms differ, as they would while a change is applied.");
    refuse(
        causes,
        "disk-flushes md-flushes disk-barrier disk-drain no-disk-flushes no-md-flushes no-disk-barrier no-disk-drain",
        "A power cut could lose or reorder completed writes. Cairn cannot verify that every cache below is battery-backed.");
    refuse(
        causes,
        "csums-after-crash-only discard-zeroes-if-aligned rs-discard-granularity",
        "Cairn relies on checksum-based resync and on DRBD's default handling of discards to keep thin volumes thin.");
    refuse(
        causes,
        "auto-promote become-primary-on wfc-timeout degr-wfc-timeout outdated-wfc-timeout wait-after-sb",
        "Cairn's units decide when a node waits for its peer, and which one is promoted.");
    return causes;
  }

  private static void refuse(Map<String, String> causes, String names, String cause) {
    Arrays.stream(names.split(" ", -1)).forEach(name -> causes.put(name, cause));
  }

  /** The settings of a layer whose form is valid, without those that are out of range. */
  static Map<DrbdSetting, Long> settings(Value.Fields layer) {
    Map<DrbdSetting, Long> settings = new EnumMap<>(DrbdSetting.class);
    for (DrbdSetting setting : DrbdSetting.values()) {
      word(layer, setting)
          .map(word -> value(setting, word))
          .filter(setting::accepts)
          .ifPresent(value -> settings.put(setting, value));
    }
    return settings;
  }

  /** The layer's entry for that setting. */
  public static Optional<Value.Word> word(Value.Fields layer, DrbdSetting setting) {
    return layer.fields(OPTIONS).flatMap(options -> options.word(setting.word()));
  }

  /** The value of such an entry; a size may still be out of range. */
  public static long value(DrbdSetting setting, Value.Word word) {
    return switch (setting.unit()) {
      case FLAG -> FieldValues.isTrue(word.text()) ? 1 : 0;
      case COUNT -> Long.parseLong(word.text());
      case BYTES, SECTORS, KIBIBYTES -> Size.parse(word.text()).map(Size::bytes).orElse(0L);
    };
  }
}
