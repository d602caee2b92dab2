package io.cairn.provider.openstack;

import io.cairn.graph.net.HostKey;
import java.util.List;

/**
 * The serial console log of an instance. It comes through the cloud's authenticated API, not over
 * the network through which the instance is reached.
 */
public record ConsoleLog(String text) {
  private static final String BEGIN = "-----BEGIN SSH HOST KEY KEYS-----";
  private static final String END = "-----END SSH HOST KEY KEYS-----";

  /** The host keys that cloud-init prints at first boot (its tools/write-ssh-key-fingerprints). */
  public List<HostKey> hostKeys() {
    int begin = text.lastIndexOf(BEGIN);
    int end = text.lastIndexOf(END);
    return begin < 0 || end < begin
        ? List.of()
        : text.substring(begin, end).lines().flatMap(line -> HostKey.parse(line).stream()).toList();
  }

  /** Whether cloud-init has begun; it prints the keys shortly before it finishes. */
  public boolean hasBegun() {
    return text.contains("Cloud-init v.");
  }

  /** Whether cloud-init has finished, so that no more keys will appear. */
  public boolean hasFinished() {
    return text.lines()
        .anyMatch(line -> line.contains("Cloud-init v.") && line.contains(" finished at "));
  }
}
