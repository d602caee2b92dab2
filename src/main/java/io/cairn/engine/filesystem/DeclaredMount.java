package io.cairn.engine.filesystem;

import io.cairn.contract.Context;
import io.cairn.contract.step.ManagedFile;
import io.cairn.graph.FileSystem;
import io.cairn.graph.name.NodeName;

/** The label and the unit that make an existing file system a layer. */
public record DeclaredMount(String label, ManagedFile unit) {
  public static DeclaredMount of(FileSystem layer, NodeName node, Context context) {
    return new DeclaredMount(
        Label.of(layer),
        MountUnit.file(
            layer,
            context.deviceBelow(layer, node),
            node,
            context.cluster(),
            MountUnit.Use.DECLARED));
  }
}
