package io.cairn.graph;

import java.util.List;
import java.util.Optional;

/**
 * The settings that cloud-init in a VM reads at its first boot.
 *
 * @param sshKeys public keys, besides those of the node
 */
public record FirstBoot(List<String> sshKeys, Optional<String> userData) {
  public FirstBoot {
    sshKeys = List.copyOf(sshKeys);
  }
}
