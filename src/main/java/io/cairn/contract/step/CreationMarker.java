package io.cairn.contract.step;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Probe;
import io.cairn.graph.name.DevicePath;
import io.cairn.shell.Shell;
import java.util.List;

/**
 * A file on a node that records that something is being created on devices that were proved blank.
 * It is written before the first byte and removed at the end, so while it exists the devices hold
 * only the remains of an interrupted creation, never user data.
 *
 * @param path the marker file; it lists the devices, one per line
 */
public record CreationMarker(String path) {
  /** The probe that reads the marker. */
  public Probe probe() {
    return Probe.file(path);
  }

  /** Writes the marker, and returns once it would survive a power loss. */
  public Command begin(List<DevicePath> devices) {
    return Command.script(
        """
        mkdir -p %1$s
        printf '%%s\\n' %2$s > %3$s.new
        sync %3$s.new
        mv -f %3$s.new %3$s
        sync %1$s"""
            .formatted(
                directory(),
                Shell.join(devices.stream().map(DevicePath::text).toList()),
                Shell.quote(path)));
  }

  /**
   * Removes the marker after the creation. Synced, or a power loss could bring the marker back and
   * later data would be treated as remains.
   */
  public Command end() {
    return Command.script(
        "rm --force -- %s\nsync %s".formatted(Shell.quote(path), Shell.quote(directory())));
  }

  private String directory() {
    return path.substring(0, path.lastIndexOf('/'));
  }

  /** Whether the marker exists, for any devices. */
  public boolean isThere(NodeFacts facts) {
    return facts.file(path).found().isPresent();
  }

  /** Whether the marker lists that device. */
  public boolean isOn(DevicePath device, NodeFacts facts) {
    return facts
        .file(path)
        .found()
        .filter(t -> t.lines().anyMatch(device.text()::equals))
        .isPresent();
  }

  /** A shell condition: the marker lists that device. */
  public String names(DevicePath device) {
    return "grep --quiet --no-messages --line-regexp --fixed-strings -e %s -- %s"
        .formatted(Shell.quote(device.text()), Shell.quote(path));
  }
}
