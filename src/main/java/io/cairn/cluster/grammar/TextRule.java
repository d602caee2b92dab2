package io.cairn.cluster.grammar;

import io.cairn.graph.FirewallPorts;
import io.cairn.graph.Readiness;
import io.cairn.graph.ServiceFile;
import io.cairn.graph.Timeouts;
import io.cairn.graph.name.ClusterName;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NetworkName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.HostKey;
import io.cairn.graph.net.InterfaceName;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.net.SshTarget;
import io.cairn.graph.net.Subnet;
import io.cairn.graph.policy.BackupSchedule;
import io.cairn.graph.storage.VolumeSize;
import io.cairn.graph.unit.Percent;
import io.cairn.graph.unit.Size;
import java.nio.charset.StandardCharsets;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The syntax of a string value.
 *
 * <p>The pattern is published in the JSON Schema (ECMA-262 and Java read it alike); the predicate
 * comes from the type that the string is parsed into.
 */
public enum TextRule {
  CLUSTER_NAME("a name", ClusterName.RULE, "[A-Za-z][A-Za-z0-9_.-]{0,31}", ClusterName::isValid),
  NODE_NAME("a node name", NodeName.RULE, NodeName.REGEX, NodeName::isValid),
  COMPUTER("a host name", NodeName.RULE, NodeName.REGEX, NodeName::isValid),
  NETWORK_NAME(
      "a network name", NetworkName.RULE, "[A-Za-z][A-Za-z0-9_.-]{0,31}", NetworkName::isValid),
  LAYER_NAME("a layer name", LayerName.RULE, "[A-Za-z][A-Za-z0-9_.-]{0,47}", LayerName::isValid),
  DEVICE(
      "a device path",
      DevicePath.RULE,
      "/dev(?:/(?!\\.{1,2}(?:/|$))[A-Za-z0-9_.:+@=-]+)+",
      DevicePath::isValid),
  SSH(
      "an SSH target",
      SshTarget.RULE,
      "(?:[A-Za-z_][A-Za-z0-9_.-]*@)?(?:[A-Za-z0-9][A-Za-z0-9_.-]*|\\[[0-9A-Fa-f:.]+\\])(?::[1-9][0-9]{0,4})?",
      text -> SshTarget.parse(text).filter(TextRule::isHost).isPresent()),
  BACKUP_PLACE(
      "a restic repository",
      "on an SFTP server, as in sftp:cairn@backup.example.com:/srv/cairn, in an S3 bucket, as in"
          + " s3:https://s3.example.com/cairn, on a REST server, as in rest:https://backup.example.com:8000/cairn, or the absolute path of a directory",
      "(?:"
          + Patterns.S3
          + "|"
          + Patterns.REST
          + "|"
          + Patterns.SFTP
          + "|(?:local:)?/"
          + Patterns.PATH
          + ")/?",
      _ -> true),
  HOST_KEY(
      "a public SSH key",
      "the key type and the key, as in /etc/ssh/ssh_host_ed25519_key.pub",
      HostKey.REGEX,
      text -> HostKey.parse(text).isPresent()),
  USER_KEY(
      "a public SSH key",
      "the line of a .pub file, as in ~/.ssh/id_ed25519.pub",
      "(?:ssh|ecdsa|sk)-[a-z0-9@.-]+ [A-Za-z0-9+/]+={0,2}(?: [^\\u0000-\\u001f\\u007f-\\u009f]*)?\\n?",
      // HostKey does not know the keys of FIDO tokens
      text -> text.startsWith("sk-") || HostKey.parse(text).isPresent()),
  CA(
      "a CA",
      "the absolute path of a PEM file on the nodes, or system for the CAs that they trust",
      "system|/" + Patterns.PATH,
      _ -> true),
  SCHEDULE(
      "a schedule",
      "a time of day as in 02:00, an interval as in 6h, a cron expression, or a calendar event of systemd.time(7) as in"
          + " Mon..Fri 08..18:00",
      Patterns.SCHEDULE,
      text -> BackupSchedule.parse(text).isPresent()),
  ADDRESS(
      "an IP address",
      "an IPv4 or IPv6 address, as in 10.0.254.1",
      Patterns.ADDRESS + "(?:/" + Patterns.LENGTH + ")?",
      text -> (text.contains("/") ? Subnet.parse(text) : IpAddress.parse(text)).isPresent()),
  SUBNET(
      "a network",
      Subnet.RULE,
      Patterns.ADDRESS + "/" + Patterns.LENGTH,
      text -> Subnet.parse(text).isPresent()),
  INTERFACE(
      "an interface name",
      InterfaceName.RULE,
      "[A-Za-z][A-Za-z0-9_.-]{0,14}",
      InterfaceName::isValid),
  SIZE("a size", Size.RULE, Patterns.SIZE, text -> Size.parse(text).isPresent()),
  SIZE_OR_ZERO(
      "a size",
      "0, or " + Size.RULE,
      "0|" + Patterns.SIZE,
      text -> text.equals("0") || Size.parse(text).isPresent()),
  VOLUME_SIZE(
      "a size",
      VolumeSize.RULE,
      Patterns.SIZE + "|" + Patterns.PERCENT,
      text -> VolumeSize.parse(text).isPresent()),
  PERCENT("a percentage", Percent.RULE, Patterns.PERCENT, text -> Percent.parse(text).isPresent()),
  MOUNT(
      "a mount point",
      "an absolute path of letters, digits and . _ : + @ -, without . or .. in it",
      "(?:/(?!\\.{1,2}(?:/|$))[A-Za-z0-9_.:+@-]+)+/?",
      _ -> true),
  LOCAL_DATA(
      "a path on the node",
      "an absolute path of letters, digits and . _ : + @ -, without . or .. in it",
      "(?:/(?!\\.{1,2}(?:/|$))[A-Za-z0-9_.:+@-]+)+/?",
      _ -> true),
  MOUNT_OPTION(
      "a mount option",
      "one option as in mount(8), without commas, as in noatime or compress=zstd",
      "[A-Za-z0-9_][A-Za-z0-9_.:+=/@-]*",
      _ -> true),
  IMAGE(
      "an image",
      "distribution/release as in debian/13, or the absolute path of a tarball on the node",
      "[a-z][a-z0-9]*/[A-Za-z0-9][A-Za-z0-9.-]*|(?:[Dd]ebian|[Uu]buntu)[/: -][0-9][0-9.]*"
          + "|(?:/(?!\\.{1,2}/)[A-Za-z0-9_.:+@-]+)+\\.(?:tar|tgz|tar\\.(?:gz|xz|zst|bz2))",
      _ -> true),
  DISK_IMAGE(
      "an image",
      "debian/12, debian/13, or the absolute path of a disk image on the node that ends in .qcow2,"
          + " .raw or .img",
      "[Dd]ebian[/: -]1[23]|(?:/(?!\\.{1,2}/)[A-Za-z0-9_.+@-]+)+\\.(?:qcow2|raw|img)",
      _ -> true),
  DISK_OR_INSTALLER(
      "an image",
      "debian/12, debian/13, or the absolute path on the node of a disk image that ends in .qcow2, .raw, .img, .vmdk or"
          + " .vhdx, of a disk in an OVA as in /srv/app.ova/disk1.vmdk, or of an installer ISO that ends in .iso",
      "[Dd]ebian[/: -]1[23]|" + Patterns.DISK_FILE + "|" + Patterns.ISO_FILE,
      _ -> true),
  DISK_FILE(
      "a disk image",
      "the absolute path on the node of a file that ends in .qcow2, .raw, .img, .vmdk or .vhdx, or of a disk in an OVA as"
          + " in /srv/app.ova/disk2.vmdk",
      Patterns.DISK_FILE,
      _ -> true),
  ISO_FILE(
      "an ISO image",
      "the absolute path on the nodes of a file that ends in .iso",
      Patterns.ISO_FILE,
      _ -> true),
  DISK_NAME(
      "a disk name",
      "at most 20 letters, digits, '_' and '-', beginning with a letter; not disk, drbd, vg, nvram or tpm",
      "(?!(?:disk|drbd|vg|nvram|tpm)$)[A-Za-z][A-Za-z0-9_-]{0,19}",
      _ -> true),
  MAC(
      "a MAC address",
      "a unicast address of six bytes, as in 00:50:56:8a:12:34",
      "(?!(?:00[:-]?){6}$)[0-9A-Fa-f][02468AaCcEe](?:[:-]?[0-9A-Fa-f]{2}){5}",
      _ -> true),
  UUID(
      "a UUID",
      "as in 4213a1b2-5c3d-4e6f-8a9b-0c1d2e3f4a5b",
      "[0-9A-Fa-f]{8}(?:-[0-9A-Fa-f]{4}){3}-[0-9A-Fa-f]{12}",
      _ -> true),
  UNIT(
      "the name of a service unit",
      "a unit as systemctl(1) names it, as in postgresql.service",
      // any other suffix is another type of unit, or a typo
      "(?!.*@(?:\\.service)?$)[A-Za-z0-9](?:[A-Za-z0-9:_.@-]*\\.service|(?!.*\\.[A-Za-z]*$)[A-Za-z0-9_.@-]*)",
      _ -> true),
  COMPOSE_SERVICE(
      "a service name", "a key of the Compose file's services", "[A-Za-z0-9._-]+", _ -> true),
  REVISION("a revision", "any text on one line", Patterns.LINE, _ -> true),
  TIMER_UNIT(
      "the name of a timer unit",
      "a package's unit with its suffix, as in certbot.timer",
      "(?!cairn-)(?!.*@\\.timer$)[A-Za-z0-9][A-Za-z0-9:_.@-]*\\.timer",
      _ -> true),
  PACKAGE(
      "a package name",
      "a package as apt names it, as in postgresql",
      "[a-z0-9][a-z0-9+.-]+",
      _ -> true),
  READY(
      "a port, a URL or a command",
      "the number of a TCP port, a command on one line, or SCHEME://[HOST][:PORT] without user or"
          + " password, where SCHEME is postgresql, mysql, mariadb, redis, valkey, tcp (needs the"
          + " port), http or https (these two take a path)",
      "(?![0-9]{6})0*(?:"
          + Patterns.PORT
          + ")(?:/tcp)?\\n?|(?!-?[0-9][0-9 ,;-]*(?:/(?:tcp|udp)[0-9 ,;/tcpud-]*)?\\n?$)"
          + Patterns.COMMAND,
      Readiness::isValid),
  READY_TIMEOUT(
      "a duration",
      "from 10s to 1h, as in 90s or 5m",
      "[1-9][0-9]{0,3}(?: ?(?:s|m|min|h))?",
      text -> Readiness.parseTimeout(text).isPresent()),
  LONG_TIMEOUT(
      "a duration",
      "from 10s to 12h, as in 90s or 30m",
      "[1-9][0-9]{0,4}(?: ?(?:s|m|min|h))?",
      text -> Timeouts.parse(text).isPresent()),
  PORT("a port", "a number from 1 to 65535", Patterns.PORT, _ -> true),
  OPENING(
      "true or a port",
      FirewallPorts.RULE,
      ScalarReader.FLAG
          + "|[1-9][0-9]{0,4}(?:-[1-9][0-9]{0,4})?(?:/(?:tcp|udp))?(?: +from +"
          + Patterns.ADDRESS
          + "(?:/"
          + Patterns.LENGTH
          + ")?)?",
      text -> text.matches(ScalarReader.FLAG) || FirewallPorts.parse(text).isPresent()),
  CLOUD_NAME(
      "a name in the cloud",
      "as the cloud lists it, not beginning with a dash, as in debian-13",
      "[^\\u0000-\\u0020\\u007f-][^\\u0000-\\u001f\\u007f]*",
      _ -> true),
  CLOUD_FLAVOR(
      "a flavor",
      "its name or ID, as in m1.medium or 2",
      "[^\\u0000-\\u0020\\u007f-][^\\u0000-\\u001f\\u007f]*",
      _ -> true),
  OWN_FILE(
      "a local file",
      "an absolute path, or one that begins with ~/, as in ~/.ssh/id_ed25519.pub",
      "~?(?:/[^\\u0000-\\u001f\\u007f/]+)+",
      _ -> true),
  NODE_FILE(
      "a file's path",
      "an absolute path of letters, digits and . _ + @ -, in which one directory name may contain a *,"
          + " as in /etc/postgresql/*/main/pg_hba.conf",
      "(?!.*/\\.{1,2}(?:/|$))(?!.*\\*.*\\*)/[A-Za-z0-9_.+@-]+(?:/[A-Za-z0-9_.+@*-]+)*/[A-Za-z0-9_.+@-]+",
      _ -> true),
  LOCAL_FILE(
      "a local file",
      "a path relative to the cluster file, an absolute path, or one that begins with ~/",
      "[^\\u0000-\\u001f\\u007f]+",
      _ -> true),
  CONTENT(
      "a text",
      "at most 256 KiB, without control characters other than tabs and line breaks",
      "[^\\u0000-\\u0008\\u000b\\u000d-\\u001f\\u007f-\\u009f]*",
      text -> text.getBytes(StandardCharsets.UTF_8).length <= ServiceFile.LARGEST),
  ACCOUNT(
      "a name",
      "the name of a user or group, not its number, as in postgres",
      "[A-Za-z_][A-Za-z0-9_.-]{0,31}",
      _ -> true),
  MODE("a mode", "three octal digits, as in \"0640\"", "(?:0o?)?[0-7]{3}", _ -> true),
  COMMAND(
      "a command",
      "a command on one line, or a script that begins with #!",
      Patterns.COMMAND,
      _ -> true),
  REDFISH(
      "a Redfish resource",
      "an HTTPS URL with the path of the system, as in https://10.1.9.5/redfish/v1/Systems/1",
      "(?:https://)?(?:[A-Za-z0-9][A-Za-z0-9.-]*|\\[[0-9A-Fa-f:]+\\])(?::[0-9]{1,5})?/redfish/v1/Systems/[A-Za-z0-9._~-]+/?",
      FailoverGrammar::hasHost),
  IPMI(
      "an address or a host name",
      "the BMC's address, as in 10.1.9.5, db1-ipmi.example.com or 10.1.9.5:6230",
      "%s(?:/%s)?|(?:(?![0-9.]+(?::|$))%s|%s)(?::(?:%s))?"
          .formatted(
              Patterns.ADDRESS, Patterns.LENGTH, Patterns.HOST, Patterns.IPV4, Patterns.PORT),
      text -> IpmiAddress.of(text).isValid()),
  FINGERPRINT(
      "a SHA-256 fingerprint",
      "64 hexadecimal digits, with or without colons, as 'openssl x509 -noout -fingerprint -sha256' prints it",
      "(?:(?:sha|SHA)-?256(?: Fingerprint=|:))?[0-9A-Fa-f]{2}(?:[: ]?[0-9A-Fa-f]{2}){31}",
      _ -> true),
  LIBVIRT(
      "a libvirt URI",
      "the SSH URI of a hypervisor, as in qemu+ssh://root@10.1.9.5/system",
      "qemu\\+ssh://(?:[A-Za-z0-9_][A-Za-z0-9._-]*@)?(?:[A-Za-z0-9][A-Za-z0-9.-]*|\\[[0-9A-Fa-f:]+\\])(?::[0-9]{1,5})?/system",
      FailoverGrammar::hasHost),
  DOMAIN(
      "the name of a libvirt domain",
      "letters, digits, '.', '_' and '-'",
      "[A-Za-z0-9_][A-Za-z0-9._-]{0,127}",
      _ -> true),
  PROXMOX(
      "the address of Proxmox VE",
      "an HTTPS URL without a path, as in https://10.1.9.5:8006",
      "https://(?:[A-Za-z0-9][A-Za-z0-9.-]*|\\[[0-9A-Fa-f:]+\\])(?::[0-9]{1,5})?/?",
      FailoverGrammar::hasHost),
  FENCE_USER(
      "a user name",
      "letters, digits, '.', '_' and '-'; for Proxmox VE with its realm, as in cairn@pve",
      "[A-Za-z0-9_][A-Za-z0-9._-]{0,63}(?:@[A-Za-z][A-Za-z0-9._-]{0,63})?",
      _ -> true),
  // qdevice takes no heartbeat interval above 120 s (corosync-qdevice(8),
  // net_heartbeat_interval_max)
  SHORT_DURATION(
      "a duration",
      "from 3s to 120s, as in 90s or 2min",
      "(?:[3-9]|[1-9][0-9]|1[01][0-9]|120) ?s|[12] ?m(?:in)?",
      _ -> true),
  CLOUD_USER(
      "a user name",
      "letters, digits, '.', '_' and '-'",
      "[A-Za-z0-9_][A-Za-z0-9._-]{0,63}",
      _ -> true),
  // Windows proposes its initiator name
  CHAP_USER(
      "a user name", "letters, digits and . _ : @ -", "[A-Za-z0-9_][A-Za-z0-9._:@-]*", _ -> true),
  NFS_CLIENT(
      "an IP address or a network",
      "as in 10.1.0.7 or 10.1.0.0/24",
      Patterns.ADDRESS + "(?:/" + Patterns.LENGTH + ")?",
      ADDRESS::accepts),
  // exports(5): 0 makes a directory the root of all NFSv4 paths
  FSID(
      "an fsid",
      "a number, or a UUID",
      "0|[1-9][0-9]{0,8}|[0-9A-Fa-f]{8}(?:-?[0-9A-Fa-f]{4}){3}-?[0-9A-Fa-f]{12}",
      _ -> true),
  SERIAL(
      "a serial number",
      "at most 64 letters, digits, '.', '_' and '-'",
      "[A-Za-z0-9][A-Za-z0-9._-]{0,63}",
      _ -> true),
  NFS_VERSION("an NFS version", "3, or 4 for 4.0 to 4.2", "[34]", _ -> true),
  EXPORT_PATH(
      "a relative path",
      "a directory below the mount point, as in projects, of letters, digits and . _ + @ -; or . for the whole file system",
      "\\.|(?!\\.cairn)" + Patterns.PATH + "/?",
      _ -> true),
  NUMERIC_OWNER(
      "a numeric owner",
      "UID or UID:GID, as in 1000:1000; names may have another ID on each machine",
      "(?:0|[1-9][0-9]{0,8})(?::(?:0|[1-9][0-9]{0,8}))?",
      _ -> true),
  NFS_OPTION(
      "an export option",
      "ro, no_root_squash, all_squash, anonuid=UID, anongid=GID, insecure, no_wdelay or sec=sys",
      "r[ow]|sync|sec=sys|(?:no_)?wdelay|no_subtree_check|(?:no_)?(?:root|all)_squash|(?:in)?secure|anon[ug]id=[0-9]{1,9}",
      _ -> true),
  SMB_USER(
      "a user name",
      "at most 20 lower-case letters, digits, '.', '_' and '-', beginning with a letter",
      "[a-z][a-z0-9._-]{0,19}",
      _ -> true),
  // RFC 7143, 4.2.7.3
  IQN(
      "an iSCSI name",
      "as in iqn.2026-01.com.example:host1, or eui. and 16 hexadecimal digits",
      "(?:iqn|IQN)\\.[0-9]{4}-[0-9]{2}\\.[A-Za-z0-9][A-Za-z0-9._:-]*|(?:eui|EUI)\\.[0-9A-Fa-f]{16}",
      _ -> true),
  TANG(
      "a node name or a URL",
      "a node of the file, or a URL as in http://tang.example.com:7500",
      "(?:"
          + NodeName.REGEX
          + ")|https?://"
          + Patterns.HOST
          + "(?::(?:"
          + Patterns.PORT
          + "))?(?:/[A-Za-z0-9._/-]*)?",
      text -> text.contains("://") || NodeName.isValid(text)),
  WEBHOOK(
      "a webhook URL",
      "an HTTP or HTTPS URL, as in https://ntfy.example.com/cairn; or secret, for a URL with a token or a password",
      "secret|https?://"
          + Patterns.HOST
          + "(?::(?:"
          + Patterns.PORT
          + "))?(?:[/?][A-Za-z0-9._~%!$&'()*+,;=:/?-]*)?",
      _ -> true),
  MAIL(
      "a mail address",
      "one address, as in ops@example.com, or a local user such as root",
      "[A-Za-z0-9_][A-Za-z0-9._%+=-]*(?:@[A-Za-z0-9][A-Za-z0-9.-]*)?",
      _ -> true),
  UPS_DRIVER("a NUT driver", "its name, as in usbhid-ups", "[a-z][a-z0-9_-]*", _ -> true),
  UPS_PORT(
      "the port of a UPS",
      "auto, or a device such as /dev/ttyS0",
      "(?:auto|/dev/[A-Za-z0-9_.:+/-]+)",
      _ -> true),
  UPS_OPTION(
      "a setting of ups.conf",
      "a flag such as ignorelb, or a name and a word or a text in double quotes, as in offdelay=60",
      "[a-z][A-Za-z0-9_.]*(?: *= *(?:[A-Za-z0-9_.:+/-]+|\"[^\\u0000-\\u001f\\u007f\"#\\\\]*\"))?",
      _ -> true),
  LAB_DISK(
      "a disk name",
      "the last part of its path, without virtio-, as in store1",
      "[A-Za-z0-9_][A-Za-z0-9_.:+@=-]{0,100}",
      _ -> true);

  /** The maximum length of a name, path or address; it also bounds the input of the patterns. */
  static final int LONGEST = 200;

  private static final int LONGEST_COMMAND = 4000;

  private final String noun;
  private final String rule;
  private final String regex;

  // only references to static methods: stateless
  @SuppressWarnings("ImmutableEnumChecker")
  private final Predicate<String> becomes;

  private final Pattern pattern;

  TextRule(String noun, String rule, String regex, Predicate<String> becomes) {
    this.noun = noun;
    this.rule = rule;
    this.regex = "^(?:" + regex + ")$";
    this.becomes = becomes;
    this.pattern = Pattern.compile(regex);
  }

  /** A host that looks like an address must be one. */
  private static boolean isHost(SshTarget target) {
    boolean numeric = target.host().matches("[0-9.]+") || target.host().contains(":");
    return !numeric || target.address().filter(_ -> ADDRESS.accepts(target.host())).isPresent();
  }

  /** Whether the text follows the rule. */
  boolean accepts(String text) {
    return resembles(text) && becomes.test(plain(text));
  }

  /**
   * Whether the text matches the pattern. The value may still be impossible, like a prefix length
   * of 99.
   */
  boolean resembles(String text) {
    return text.length() <= longest() && pattern.matcher(text).matches();
  }

  /** The canonical form of an accepted text. */
  String plain(String text) {
    return CanonicalSpelling.usual(this, text);
  }

  /** The most characters that a text may have. */
  public int longest() {
    if (this == CONTENT) {
      return ServiceFile.LARGEST;
    }
    return this == COMMAND || this == READY || this == HOST_KEY || this == USER_KEY
        ? LONGEST_COMMAND
        : LONGEST;
  }

  /** An example name that follows the rule. */
  String example() {
    return switch (this) {
      case NODE_NAME -> "node1";
      case NETWORK_NAME -> "lan";
      case LAYER_NAME -> "r0";
      case LOCAL_DATA -> "/var/lib/scratch";
      case NODE_FILE -> "/etc/app.conf";
      default -> "store1";
    };
  }

  /** As in {@code a size}. */
  public String noun() {
    return noun;
  }

  /** A description of the syntax, for messages and pages. */
  String rule() {
    return rule;
  }

  /**
   * The pattern for the JSON Schema. It accepts a superset, because it cannot express the
   * predicate.
   */
  public String regex() {
    return regex;
  }

  /** The pattern for a comma-separated list of such values. */
  public String listRegex() {
    return "^%1$s(?:\\s*,\\s*%1$s)*$".formatted(regex.substring(1, regex.length() - 1));
  }
}
