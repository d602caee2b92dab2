package io.cairn.engine.step;

import io.cairn.graph.Layer;
import io.cairn.graph.Luks;
import io.cairn.graph.name.DevicePath;
import java.util.List;

/** What a step proves about a layer's device before it overwrites it. */
public final class DeviceIdentity {
  private DeviceIdentity() {}

  /** The guards that the device is the layer's, and writable here; none if its path says so. */
  public static List<Guard> guards(Layer layer, DevicePath device) {
    return switch (layer) {
      case Layer.Drbd _ ->
          List.of(Guard.isDeviceOf(layer.name(), device), Guard.isPrimary(layer.name()));
      case Layer.Existing _,
          Layer.Partition _,
          Layer.Raid _,
          Luks _,
          Layer.Lvm _,
          Layer.FileSystem _,
          Layer.Top _ ->
          List.of();
    };
  }
}
