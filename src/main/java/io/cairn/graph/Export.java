package io.cairn.graph;

import io.cairn.graph.name.LayerName;
import java.util.Optional;

/** An NFS export, SMB share or iSCSI target, over its storage and one floating IP. */
public record Export(LayerName name, Below over, Share share) implements TopLayer {
  @Override
  public Optional<Readiness> ready() {
    return Optional.of(new Readiness("tcp://:" + share.port(), Readiness.DEFAULT_TIMEOUT));
  }

  @Override
  public Optional<String> label() {
    return Optional.of("port " + share.port());
  }

  @Override
  public String type() {
    return share.word();
  }
}
