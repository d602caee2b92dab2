package io.cairn.cluster.grammar;

import io.cairn.graph.unit.Size;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Corrections for keys and values that other tools have, and for the documented limits. */
final class ForeignWords {
  private static final String ENCRYPTION =
      "Encryption is a layer of its own: { type: luks, over: DEVICE }";
  private static final String TIMER =
      "A scheduled job is a layer of its own: { type: timer, over: LAYER, every: daily, run: COMMAND }";

  private ForeignWords() {}

  /** The correction for an unknown value of that key. */
  static Optional<String> value(String key, String text) {
    String word = text.toLowerCase(Locale.ROOT);
    return Optional.of(
            switch (key + " " + word) {
              case "type luks2", "type crypt", "type dm-crypt" -> ENCRYPTION;
              case "type cron", "type cronjob" -> TIMER;
              case "failover auto",
                  "failover pacemaker",
                  "failover true",
                  "failover yes",
                  "failover on" ->
                  "automatic";
              case "failover none", "failover false", "failover no", "failover off" -> "manual";
              case "fence sbd", "fence softdog" -> "watchdog";
              // Linux, Documentation/networking/bonding.rst
              case "mode lacp", "mode 4" -> "802.3ad";
              case "mode 1" -> "active-backup";
              case String _
                  when key.equals(ShortFormGrammar.STORAGE) && Size.parse(text).isPresent() ->
                  "{ over: VOLUME_GROUP, size: " + text + " }";
              default ->
                  key.equals("mode") && word.matches("balance-.*|broadcast|[02356]")
                      ? "For another bond mode, create the bond yourself, and name it in 'interface'."
                      : "";
            })
        .filter(correction -> !correction.isEmpty());
  }

  /** The correction for an unknown key, in a mapping that takes the known keys. */
  static Optional<String> key(String name, List<String> known) {
    return Optional.of(
            switch (name) {
              case "luks", "encrypt", "encrypted", "encryption" -> ENCRYPTION;
              case "tpm", "tpm2", "tpm2-device" ->
                  known.contains("unlock")
                      ? "unlock: tpm"
                      : known.contains("image")
                          ? known.contains("tpm")
                              ? "tpm: true"
                              : "Only a 'kvm' guest can have a TPM."
                          : "A node's TPM can unlock a layer: { type: luks, over: DEVICE, unlock: tpm }";
              case String _ when known.contains("unlock") && name.matches("clevis|key-?file") ->
                  "'unlock' takes key-file, tpm or tang.";
              case "cron", "crontab", "timers" -> known.contains("every") ? "every" : TIMER;
              case String _
                  when known.contains("every") && name.matches("schedule|(?i:on-?calendar)") ->
                  "every";
              case String _ when known.contains("run") && name.matches("command|script|exec") ->
                  "run";
              case "password", "passwd" ->
                  "Leave the password out: the cluster file has no secrets. 'cairn apply' asks for those of fence devices and exports.";
              case String _
                  when known.contains("members")
                      && name.matches("(?:bond[-_])?slaves|interfaces|ports") ->
                  "members";
              case String _
                  when known.contains("members")
                      && name.matches("miimon|primary|lacp.rate|xmit.*|(?:up|down)delay") ->
                  "For further bond options, create the bond yourself, and name it in 'interface'.";
              case String _
                  when known.containsAll(List.of("over", "image")) && name.matches("disks?") ->
                  "Name the volume in 'over'. A 'kvm' layer takes several: 'storage: { over: vg, disks: { system: 20G, data: 100G } }'.";
              case String _ when known.contains("from") && name.matches("src|source|file") ->
                  "from";
              case String _
                  when known.contains("users") && name.matches("realm|domain|workgroup") ->
                  "Active Directory is not supported. List the share's own users in 'users'.";
              case String _ when known.contains("mount") && name.equals("existing") ->
                  "To replicate an existing file system with its data: cairn protect HOST:/PATH. For a running DRBD pair: cairn adopt";
              default -> "";
            })
        .filter(correction -> !correction.isEmpty());
  }

  /** Where the feature is that a reserved key suggests; empty if there is none. */
  static String reserved(String name) {
    return switch (name) {
      case "snapshots" -> "Declare 'snapshots' for a thin volume or a btrfs layer.";
      case "sites" ->
          "For a second site, give a drbd layer a third node, and each network its 'nodes'.";
      case "links" ->
          "Declare a network, with 'wireguard' for a tunnel, and name it in a drbd layer's 'link'.";
      case "nodes" -> "A container runs on the nodes of the layer below it.";
      default -> "";
    };
  }
}
