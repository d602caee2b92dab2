package io.cairn.engine.drbd.state;

import io.cairn.graph.name.LayerName;
import io.cairn.graph.unit.Size;
import io.cairn.shell.Reply;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The surveyed facts of one declared resource on one node.
 *
 * @param disk the backing disk
 * @param mark the holder marker
 * @param roles the node's role history, oldest first
 * @param secretSum SHA-256 of the secret's file; empty if there is none
 * @param units the state of its units by name, {@code enabled active}
 * @param growing the disk, and the size at whose end the metadata stays until the resize; empty if
 *     no growth is under way
 * @param settings whether the resource file is applied
 * @param goingBackTo the snapshot of an interrupted rollback
 * @param keeping the snapshot in which that rollback keeps the former state
 * @param pairing empty with internal metadata, or if reading the devices blocks
 */
public record ResourceFacts(
    Disk disk,
    Optional<HolderMark> mark,
    List<String> roles,
    Optional<String> secretSum,
    Map<String, String> units,
    Optional<String> growing,
    Settings settings,
    Optional<String> goingBackTo,
    Optional<String> keeping,
    Optional<MetadataPairing> pairing) {
  public ResourceFacts {
    roles = List.copyOf(roles);
    units = Map.copyOf(units);
  }

  /** The state of the resource file: applied or not. */
  public enum Settings {
    IN_FORCE,
    /** The file was rewritten, and {@code adjust} was interrupted or refused. */
    NOT_YET
  }

  /**
   * The backing disk.
   *
   * @param kernelPath as in {@code /dev/vdb}; empty while it does not exist
   * @param size of the disk; while it does not exist, of the device it will be created on
   * @param signatures found by wipefs(8), except DRBD's own, as in {@code btrfs 5e0c...}
   * @param readRate bytes per second of the full read, if there was one
   */
  public record Disk(
      Optional<String> kernelPath,
      Optional<Size> size,
      List<String> signatures,
      Metadata metadata,
      BackingContent blankness,
      Optional<Size> readRate) {
    public Disk {
      signatures = List.copyOf(signatures);
    }

    public Disk with(Metadata other) {
      return new Disk(kernelPath, size, signatures, other, blankness, readRate);
    }

    public Disk with(BackingContent other) {
      return new Disk(kernelPath, size, signatures, metadata, other, readRate);
    }
  }

  /** These facts with another backing disk. */
  public ResourceFacts with(Disk other) {
    return new ResourceFacts(
        other, mark, roles, secretSum, units, growing, settings, goingBackTo, keeping, pairing);
  }

  /** Parses the reply to the resource's probe. */
  static ResourceFacts parse(LayerName resource, Reply reply) {
    List<String> lines = reply.out().lines().toList();
    Map<String, String> units = new LinkedHashMap<>();
    values(lines, "unit")
        .map(line -> line.split(" ", 2))
        .filter(parts -> parts.length == 2)
        .forEach(parts -> units.put(parts[0], parts[1]));
    List<String> mark =
        values(lines, "text " + io.cairn.contract.systemd.Units.holderMark(resource)).toList();
    Optional<String> growing =
        values(lines, "text " + DrbdPaths.growing(resource))
            .filter(line -> !line.isBlank())
            .findFirst();
    Disk disk = disk(lines);
    return new ResourceFacts(
        disk.metadata() instanceof Metadata.None
                && disk.kernelPath().isPresent()
                && growing.isPresent()
            ? disk.with(new Metadata.AtOldOffset())
            : disk,
        mark.isEmpty() ? Optional.empty() : Optional.of(HolderMark.parse(String.join("\n", mark))),
        values(lines, "text " + DrbdPaths.roles(resource)).toList(),
        values(lines, "secret").findFirst(),
        units,
        growing,
        values(lines, "text " + DrbdPaths.changed(resource)).findFirst().isPresent()
            ? Settings.NOT_YET
            : Settings.IN_FORCE,
        values(lines, "going-back-to").findFirst(),
        values(lines, "keeping").findFirst(),
        values(lines, "external").findFirst().map(MetadataPairing::parse));
  }

  private static Disk disk(List<String> lines) {
    Optional<String[]> device =
        values(lines, "device").map(line -> line.split(" ")).filter(p -> p.length == 2).findFirst();
    Optional<Size> size =
        device
            .map(parts -> parts[1])
            .or(() -> values(lines, "base").findFirst())
            .flatMap(ResourceFacts::size);
    List<String> signatures =
        values(lines, "signature")
            .map(line -> line.strip().replaceAll("\\s+", " "))
            .filter(line -> !line.startsWith("drbd"))
            .toList();
    if (device.isEmpty() && lines.contains("absent")) {
      return notMade(size, blankness(lines, signatures));
    }
    return new Disk(
        device.map(parts -> parts[0]),
        size,
        signatures,
        metadata(lines, device.isPresent()),
        blankness(lines, signatures),
        readRate(lines));
  }

  /** The probe read the underlying disk, whose other content does not concern the resource. */
  private static Disk notMade(Optional<Size> size, BackingContent below) {
    BackingContent blankness =
        below instanceof BackingContent.Carries(var what)
            ? new BackingContent.Unproven("the underlying disk contains " + what)
            : below;
    return new Disk(
        Optional.empty(), size, List.of(), new Metadata.None(), blankness, Optional.empty());
  }

  private static Metadata metadata(List<String> lines, boolean isThere) {
    Optional<String> unreadable = values(lines, "unreadable").findFirst();
    if (unreadable.isPresent()) {
      return new Metadata.Unknown(unreadable.get());
    }
    Optional<String> ids = values(lines, "ids").findFirst();
    if (ids.isEmpty()) {
      return isThere ? new Metadata.None() : new Metadata.Unknown("the node did not answer");
    }
    if (lines.contains("format 9")) {
      return Metadata.OF_NINE;
    }
    return GenerationIds.parse(ids.get())
        .<Metadata>map(
            found -> found.isJustCreated() ? new Metadata.JustCreated() : new Metadata.Used(found))
        .orElseGet(() -> new Metadata.Unknown("its generation identifiers cannot be read"));
  }

  private static BackingContent blankness(List<String> lines, List<String> signatures) {
    if (!signatures.isEmpty()) {
      return new BackingContent.Carries(String.join(", ", signatures));
    }
    return Stream.of(
            values(lines, "zero").<BackingContent>map(_ -> new BackingContent.Zero()),
            values(lines, "carries").<BackingContent>map(BackingContent.Carries::new),
            values(lines, "unproven").<BackingContent>map(BackingContent.Unproven::new))
        .flatMap(found -> found)
        .findFirst()
        .orElseGet(BackingContent.NotAsked::new);
  }

  private static Optional<Size> readRate(List<String> lines) {
    return values(lines, "zero")
        .map(line -> line.split(" "))
        .filter(parts -> parts.length == 2 && parts[0].matches("\\d+") && parts[1].matches("\\d+"))
        .map(parts -> rate(Long.parseLong(parts[0]), Long.parseLong(parts[1])))
        .findFirst();
  }

  private static Size rate(long bytes, long milliseconds) {
    return new Size(bytes / Math.max(1, milliseconds) * 1000);
  }

  private static Optional<Size> size(String bytes) {
    return bytes.matches("\\d{1,18}")
        ? Optional.of(new Size(Long.parseLong(bytes)))
        : Optional.empty();
  }

  private static Stream<String> values(List<String> lines, String key) {
    return lines.stream()
        .filter(line -> line.equals(key) || line.startsWith(key + " "))
        .map(line -> line.substring(Math.min(line.length(), key.length() + 1)));
  }

  /** Whether the unit starts at boot. */
  public boolean isEnabled(String unit) {
    return units.getOrDefault(unit, "").startsWith("enabled");
  }

  /** Whether the unit is active now. */
  public boolean isActive(String unit) {
    return units.getOrDefault(unit, "").endsWith(" active");
  }
}
