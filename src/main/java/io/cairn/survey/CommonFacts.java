package io.cairn.survey;

import io.cairn.contract.fact.AdminState;
import io.cairn.contract.fact.BlockDevices;
import io.cairn.contract.fact.BlockDevices.Access;
import io.cairn.contract.fact.BlockDevices.Device;
import io.cairn.contract.fact.BlockDevices.Medium;
import io.cairn.contract.fact.InstalledUnit;
import io.cairn.contract.fact.Mounts;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.fact.SharedQuery;
import io.cairn.contract.fact.SystemFacts;
import io.cairn.contract.step.ScriptGeneration;
import io.cairn.graph.unit.Size;
import io.cairn.host.NodeLock;
import io.cairn.shell.Reply;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** The probes of every survey, and the parsers of their replies. */
final class CommonFacts {
  // lsblk(8): -b bytes, -p full paths, -J json; a device over two parents appears twice in the
  // tree. START exists since 2.38
  private static final String LSBLK =
      """
      columns=NAME,SIZE,TYPE,FSTYPE,UUID,PTTYPE,PARTLABEL,MOUNTPOINTS,SERIAL,RO,ROTA,LOG-SEC
      lsblk -J -b -p -o "$columns,START" 2> /dev/null || lsblk -J -b -p -o "$columns\"\
      """;
  private static final String MOUNTS =
      "findmnt -J -l -b -v -o TARGET,SOURCE,FSTYPE,OPTIONS,USED,SIZE --real";
  // USED and SIZE call statfs(2), which blocks on a mount whose server is dead
  private static final String MOUNTS_WITHOUT_SIZES = MOUNTS.replace(",USED,SIZE", "");
  // volume groups and arrays have their own directories; the pruned paths lead to no disk
  private static final String LINKS =
      "find /dev -path /dev/char -prune -o -path /dev/block -prune -o -path '/dev/std*' -prune"
          + " -o -type l -printf '%p\\t%l\\n' 2>/dev/null || true";
  private static final String SYSTEM =
      """
      for fact in hostname osrelease; do read -r value < /proc/sys/kernel/$fact; echo "$value"; done
      id -u; read -r value < /proc/sys/kernel/random/boot_id; echo "$value"
      now=$(date +%s.%N); echo "$now"; progress "clock $now"
      while read -r key value unit; do [ "$key" != MemTotal: ] || { echo "$value"; break; }; done < /proc/meminfo
      echo ---; cat /etc/os-release
      echo ---; awk '{ file = "/sys/module/" $1 "/version"; version = ""
        getline version < file; close(file); print $1, version }' /proc/modules
      echo ---
      """
          + SharedQuery.PACKAGES.printOr(SharedQuery.PACKAGE_LIST + " 2>/dev/null || true")
          + String.join("\n", InstalledUnit.PROBE, ScriptGeneration.PROBE, AdminState.PROBE);

  // The writers of block devices: processes (the link of a descriptor that is open for writing has
  // write permission, proc(5)) and loop devices. lsblk shows neither, and neither opens the device
  // exclusively.
  private static final String WRITERS =
      """
      find /proc/[0-9]*/fd -maxdepth 1 -lname '/dev/*' -perm /u+w -printf '%h %l\\n' 2>/dev/null |
        sort -u | while read -r fds device; do
          [ -b "$device" ] || continue
          pid=${fds#/proc/}; pid=${pid%/fd}
          name=; { read -r name < "/proc/$pid/comm"; } 2>/dev/null || continue
          printf '%s\\t%s, process %s\\n' "$device" "$name" "$pid"
        done
      for file in /sys/block/loop*/loop/backing_file; do
        back=; [ ! -e "$file" ] || read -r back < "$file" || continue
        loop=${file#/sys/block/}
        [ ! -b "$back" ] || printf '%s\\t/dev/%s\\n' "$back" "${loop%%/*}"
      done\
      """;

  /** The probes without which nothing is concluded about a node. */
  static final List<String> REQUIRED =
      List.of("common:system", "common:blocks", "common:links", "common:mounts");

  private CommonFacts() {}

  static List<Probe> probes() {
    return List.of(
        new Probe("common:system", SYSTEM).sharing(List.of(SharedQuery.PACKAGES)),
        new Probe("common:blocks", LSBLK),
        new Probe("common:links", LINKS),
        new Probe("common:mounts", MOUNTS).withFallback(MOUNTS_WITHOUT_SIZES),
        new Probe(NodeFacts.WRITERS, WRITERS),
        new Probe("common:claim", NodeLock.question()));
  }

  static SystemFacts system(Reply reply, Instant asked, Instant answered) {
    String[] sections = reply.out().split("(?m)^---\n", -1);
    List<String> head = sections[0].lines().toList();
    Instant middle = asked.plus(Duration.between(asked, answered).dividedBy(2));
    return new SystemFacts(
        head.get(0),
        head.get(1),
        osRelease(sections[1]),
        Integer.parseInt(head.get(2)),
        head.get(3),
        Duration.between(middle, instant(head.get(4))),
        Long.parseLong(head.get(5)) * 1024,
        words(sections[2]),
        packages(sections[3]));
  }

  private static Instant instant(String seconds) {
    int dot = seconds.indexOf('.');
    return Instant.ofEpochSecond(
        Long.parseLong(seconds.substring(0, dot)), Long.parseLong(seconds.substring(dot + 1)));
  }

  private static Map<String, String> osRelease(String text) {
    Map<String, String> values = new HashMap<>();
    text.lines()
        .filter(line -> line.contains("="))
        .forEach(
            line -> {
              int equals = line.indexOf('=');
              values.put(
                  line.substring(0, equals), line.substring(equals + 1).replaceAll("^\"|\"$", ""));
            });
    return values;
  }

  private static Map<String, String> words(String text) {
    Map<String, String> values = new HashMap<>();
    text.lines()
        .filter(line -> !line.isBlank())
        .forEach(
            line -> {
              int space = line.indexOf(' ');
              values.put(line.substring(0, space), line.substring(space + 1).strip());
            });
    return values;
  }

  private static Map<String, String> packages(String text) {
    Map<String, String> values = new HashMap<>();
    text.lines()
        .map(line -> line.split("\t"))
        .filter(fields -> fields.length == 3 && fields[2].equals("installed"))
        .forEach(fields -> values.put(fields[0], fields[1]));
    return values;
  }

  static BlockDevices blocks(Reply lsblk, Reply links) {
    Map<String, Device> devices = new LinkedHashMap<>();
    for (JsonNode device : ToolJson.parse(lsblk).path("blockdevices")) {
      add(device, Optional.empty(), devices);
    }
    Map<String, String> aliases = new HashMap<>();
    links
        .out()
        .lines()
        .map(line -> line.split("\t"))
        .filter(fields -> fields.length == 2)
        .forEach(fields -> aliases.put(fields[0], target(fields[0], fields[1])));
    return new BlockDevices(List.copyOf(devices.values()), aliases);
  }

  // udev's links point directly to the device; resolving them here saves a process per link
  private static String target(String link, String to) {
    return Path.of(link).resolveSibling(to).normalize().toString();
  }

  private static void add(JsonNode json, Optional<String> parent, Map<String, Device> devices) {
    String path = json.path("name").asString("");
    List<String> parents = new ArrayList<>();
    Optional.ofNullable(devices.get(path)).ifPresent(known -> parents.addAll(known.parents()));
    parent.ifPresent(parents::add);
    devices.put(path, device(json, path, parents));
    for (JsonNode child : json.path("children")) {
      add(child, Optional.of(path), devices);
    }
  }

  private static Device device(JsonNode json, String path, List<String> parents) {
    List<String> mountPoints = new ArrayList<>();
    for (JsonNode point : json.path("mountpoints")) {
      if (!point.isNull()) {
        mountPoints.add(point.asString(""));
      }
    }
    return new Device(
        path,
        new Size(json.path("size").asLong(0)),
        json.path("type").asString(""),
        text(json, "fstype"),
        text(json, "uuid"),
        text(json, "pttype"),
        text(json, "partlabel"),
        mountPoints,
        text(json, "serial"),
        parents,
        json.path("ro").asBoolean(false) ? Access.READ_ONLY : Access.READ_WRITE,
        json.path("rota").asBoolean(false) ? Medium.ROTATING : Medium.SOLID,
        // in sectors of 512 bytes, regardless of the disk's sector size
        Optional.of(json.path("start"))
            .filter(JsonNode::isIntegralNumber)
            .map(start -> new Size(start.asLong(0) * 512)),
        Optional.of(json.path("log-sec"))
            .filter(JsonNode::isIntegralNumber)
            .map(sector -> new Size(sector.asLong(0))));
  }

  private static Optional<String> text(JsonNode json, String key) {
    JsonNode value = json.path(key);
    return value.isString() && !value.asString("").isEmpty()
        ? Optional.of(value.asString(""))
        : Optional.empty();
  }

  static Mounts mounts(Reply reply) {
    List<Mounts.Mount> mounts = new ArrayList<>();
    for (JsonNode mount : ToolJson.parse(reply).path("filesystems")) {
      mounts.add(
          new Mounts.Mount(
              mount.path("target").asString(""),
              mount.path("source").asString(""),
              mount.path("fstype").asString(""),
              List.of(mount.path("options").asString("").split(",")),
              mount.path("used").asLong(0),
              mount.path("size").asLong(0)));
    }
    return new Mounts(mounts);
  }
}
