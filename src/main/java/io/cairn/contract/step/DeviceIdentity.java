package io.cairn.contract.step;

import io.cairn.graph.Drbd;
import io.cairn.graph.ExistingLayer;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Layer;
import io.cairn.graph.Luks;
import io.cairn.graph.LvmLayer;
import io.cairn.graph.Partition;
import io.cairn.graph.Raid;
import io.cairn.graph.TopLayer;
import io.cairn.graph.name.DevicePath;
import java.util.List;

/** What a step proves about a layer's device before it overwrites it. */
public final class DeviceIdentity {
  private DeviceIdentity() {}

  /** The guards that the device is the layer's, and writable here; none if its path says so. */
  public static List<Guard> guards(Layer layer, DevicePath device) {
    return switch (layer) {
      case Drbd _ -> List.of(Guard.isDeviceOf(layer.name(), device), Guard.isPrimary(layer.name()));
      case ExistingLayer _, Partition _, Raid _, Luks _, LvmLayer _, FileSystem _, TopLayer _ ->
          List.of();
    };
  }
}
