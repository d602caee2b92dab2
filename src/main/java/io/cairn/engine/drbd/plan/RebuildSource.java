package io.cairn.engine.drbd.plan;

import io.cairn.contract.Context;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.LayerCondition;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.engine.drbd.state.GenerationIds;
import io.cairn.engine.drbd.state.Metadata;
import io.cairn.engine.drbd.state.ProcDrbd;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.policy.Failover;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Whether the remaining replica of a rebuild has all writes, or the user has given up the others.
 */
record RebuildSource(ReplicaRebuild rebuild, Context context) {
  private ResourceView view() {
    return rebuild.view();
  }

  /**
   * Once its new metadata is attached, or would be at a boot, DRBD resyncs the disk in any case. A
   * replica that {@code protect} has made never had a peer.
   */
  private boolean needsProof() {
    return (rebuild.to().known().disk().metadata() instanceof Metadata.None
            || (rebuild.to().isDiskless() && rebuild.to().isConnected()))
        && !view().needsInsertion()
        && !context.isAdopting()
        && !context.acceptsLoss(view().declared())
        && !isFirstReplica()
        && !hasLastingProof();
  }

  private boolean isFirstReplica() {
    return view().isConfiguredSingle(rebuild.from().node())
        && rebuild.from().ids().filter(GenerationIds::hasNeverSynced).isPresent();
  }

  /**
   * Only the other node's marker would show a takeover: a new server has none, and Pacemaker
   * removes it at each stop.
   */
  private boolean hasLastingProof() {
    return !rebuild.isNodeNew()
        && context.cluster().failover(view().declared()) == Failover.MANUAL
        && (view().wasLastPrimary(rebuild.from()) || hasServedDisklessPrimary());
  }

  private boolean hasServedDisklessPrimary() {
    ResourceView.OnNode from = rebuild.from();
    return from.known().mark().isEmpty()
        && from.ids().filter(GenerationIds::tracksChanges).isPresent()
        && from.minor()
            .flatMap(ProcDrbd.Minor::outOfSync)
            .filter(size -> size.bytes() > 0)
            .isPresent();
  }

  /**
   * A diskless primary accepts only the data that it has served (drbd_receiver.c, receive_uuids).
   */
  private boolean isInUse() {
    return rebuild.from().isPrimary()
        || (rebuild.to().isPrimary() && rebuild.to().isConnected() && rebuild.from().isConnected());
  }

  Optional<Finding> refusal() {
    if (!needsProof() || isInUse()) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.error(Code.DRBD_UNPROVED_REPLICA)
            .at(Location.replica(view().name(), rebuild.from().node()))
            .saw(
                rebuild.why() + ", and the remaining replica is not in use",
                "a source that is known to be current")
            .because(
                "The old disk of %s may have newer writes. A resync would make this replica the only version."
                    .formatted(rebuild.to().node()),
                "If that disk is still readable, reinstall it. To discard any such writes, add to 'cairn apply' or 'cairn replace':\n  --accept-data-loss "
                    + view().name()));
  }

  /** The step that creates the new metadata, with a check that the survey's proof still holds. */
  List<Step> guarding(Step create) {
    if (!needsProof()) {
      return List.of(create);
    }
    if (rebuild.to().isConnected()) {
      return List.of(create.guardedBy(view().guards().hasPrimary()));
    }
    NodeName source = rebuild.from().node();
    Condition proved = LayerCondition.SOURCE_PROVED.of(view().name(), source);
    return List.of(
        Step.layer(view().name(), "prove-source", source)
            .says("Check that this replica is still primary", "it is the source of a full resync")
            .runs(view().guards().isPrimary().test())
            .needs(create.needs())
            .provides(proved)
            .build(),
        create.also(Set.of(proved), Set.of()));
  }
}
