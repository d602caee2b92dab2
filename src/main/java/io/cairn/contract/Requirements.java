package io.cairn.contract;

import java.util.List;

/**
 * The packages and kernel modules that a layer needs on its nodes.
 *
 * @param packages by their Debian and Ubuntu names
 * @param modules kernel modules
 */
public record Requirements(List<String> packages, List<String> modules) {
  /** No requirements. */
  public static final Requirements NOTHING = new Requirements(List.of(), List.of());

  public Requirements {
    packages = List.copyOf(packages);
    modules = List.copyOf(modules);
  }
}
