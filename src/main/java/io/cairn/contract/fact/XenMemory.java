package io.cairn.contract.fact;

import io.cairn.graph.unit.Size;
import java.util.List;
import java.util.Optional;

/**
 * The memory of a Xen host, whose /proc/meminfo shows only the share of dom0.
 *
 * @param isDom0Fixed with {@code dom0_mem}, xl takes no memory from dom0 (xl.conf(5), autoballoon)
 */
public record XenMemory(Size total, boolean isDom0Fixed) {
  /** Shell for the lines of {@link #parse}; xl(1) prints {@code total_memory} in MiB. */
  public static final String PROBE =
      "timeout 10 xl info 2> /dev/null | sed -n 's/^total_memory *: */host-memory /p; s/^xen_commandline.* dom0_mem=.*/dom0 fixed/p'";

  /** Empty if Xen did not answer. */
  public static Optional<XenMemory> parse(List<String> lines) {
    return lines.stream()
        .filter(line -> line.matches("host-memory \\d{1,10}"))
        .findFirst()
        .map(line -> Size.mebibytes(Long.parseLong(line.substring(line.indexOf(' ') + 1))))
        .map(total -> new XenMemory(total, lines.contains("dom0 fixed")));
  }
}
