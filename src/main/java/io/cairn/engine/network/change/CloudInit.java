package io.cairn.engine.network.change;

import io.cairn.contract.step.ManagedFile;

/**
 * Keeps cloud-init from writing its network file again at a boot (docs.cloud-init.io, "Disabling
 * network configuration").
 */
public final class CloudInit {
  public static final String PATH = "/etc/cloud/cloud.cfg.d/99-cairn-network.cfg";
  public static final String TEXT = ManagedFile.HEADER + "network: {config: disabled}\n";

  private CloudInit() {}

  public static boolean hasWritten(String path) {
    return path.matches(".*/50-cloud-init(?:\\.yaml|\\.cfg)?");
  }
}
