package io.cairn.proposal;

import java.util.List;
import java.util.Optional;

/** The cluster file that replicates data of the first server to the second. */
public sealed interface PairProposal permits ProtectionProposal, CopyProposal {
  /**
   * The proposal for what the first server has at these paths.
   *
   * @param metadata the first server's device for external metadata
   */
  static PairProposal of(ServerPair pair, List<String> paths, Optional<String> metadata) {
    return new MountInspection(paths.getFirst(), pair.first().facts()).isMountPoint()
        ? new ProtectionProposal(pair, paths.getFirst(), metadata)
        : new CopyProposal(pair, paths, metadata.isPresent());
  }

  /** The reasons why there is no proposal. */
  List<String> obstacles();

  /** The file's text; there must be no {@link #obstacles}. */
  String text(String cluster);
}
