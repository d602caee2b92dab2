package io.cairn.engine.gluster;

import io.cairn.contract.LayerGuide;
import io.cairn.contract.LayerSizes;
import io.cairn.graph.GlusterLayer;
import io.cairn.graph.GlusterMount;
import io.cairn.graph.GlusterVolume;
import io.cairn.graph.name.LayerName;
import io.cairn.shell.Shell;
import java.util.List;
import java.util.Optional;

record GlusterGuide(GlusterLayer layer) implements LayerGuide {
  @Override
  public List<String> size(LayerSizes measure) {
    return List.of("The total size of the bricks, divided by the number of replicas.");
  }

  @Override
  public List<String> failure() {
    return List.of(
        switch (layer) {
          case GlusterVolume volume ->
              volume.replica() == 1
                  ? "While a brick is down, its files are unavailable."
                  : "While a brick is down, its replicas serve the files. The brick is healed when it returns.";
          case GlusterMount _ ->
              "If the server that a client mounted from fails, the client continues with the others.";
        });
  }

  @Override
  public List<Use> looking() {
    return switch (layer) {
      case GlusterVolume volume ->
          List.of(
              new Use("gluster volume status " + volume.volume(), "shows its bricks"),
              new Use(
                  "gluster volume heal " + volume.volume() + " info",
                  "shows the files that need healing"));
      case GlusterMount mount ->
          List.of(
              new Use(
                  "findmnt " + Shell.join(List.of(mount.mount())), "shows what is mounted there"));
    };
  }

  @Override
  public Optional<KeptName> keptName(LayerName wanted) {
    return Optional.of(new KeptName("is a GlusterFS volume, which its nodes identify by its name"));
  }
}
