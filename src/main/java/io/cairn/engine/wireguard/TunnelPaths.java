package io.cairn.engine.wireguard;

import io.cairn.contract.TunnelMarker;
import io.cairn.graph.net.InterfaceName;
import io.cairn.shell.Script;

/** The names on a node that belong to the tunnel with that interface. */
record TunnelPaths(InterfaceName device) {
  String home() {
    return TunnelMarker.HOME + "/" + device;
  }

  String key() {
    return home() + "/key";
  }

  /** The confirmed script, which runs at boot. */
  String script() {
    return home() + "/up";
  }

  /** The script on trial. */
  String tried() {
    return home() + "/tried";
  }

  String namespace() {
    return "cairn-wireguard-" + device;
  }

  String unit() {
    return "cairn-wireguard-" + device + ".service";
  }

  /** The transient timer and service of the rollback, without a suffix. */
  String rollback() {
    return "cairn-tunnel-back-" + device;
  }

  /** A script of this package, with the parameters that all of them have. */
  Script template(String name) {
    return Script.resource(TunnelPaths.class, name)
        .with("home", home())
        .with("namespace", namespace());
  }
}
