package io.cairn.engine.service;

import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Cluster;
import io.cairn.graph.Service;
import java.util.List;
import java.util.stream.Stream;

/**
 * Compares a service's mount points with the data directories of its packages, without a survey.
 */
record DefaultDirectories(Service layer, Cluster cluster) {
  Stream<Finding> findings() {
    return DataSurvey.of(layer, cluster).map(DataSurvey::moving).stream()
        .filter(mounts -> !isConfiguredFor(mounts))
        .flatMap(mounts -> uncovered(mounts).map(directory -> note(directory, mounts)));
  }

  /** {@code protect} has inspected the service; a declared file may set another directory. */
  private boolean isConfiguredFor(List<String> mounts) {
    return cluster.downFrom(layer).stream()
            .anyMatch(lower -> cluster.protects().filter(lower.name()::equals).isPresent())
        || layer.files().stream()
            .flatMap(file -> file.text().stream())
            .anyMatch(text -> mounts.stream().anyMatch(text::contains));
  }

  private Stream<String> uncovered(List<String> mounts) {
    return KnownAccount.of(layer).stream()
        .map(KnownAccount::data)
        .filter(
            directory ->
                Stream.concat(mounts.stream(), layer.local().stream())
                    .noneMatch(path -> DataRules.overlap(path, directory)));
  }

  private Finding note(String directory, List<String> mounts) {
    return Finding.note(Code.SERVICE_DEFAULT_DIRECTORY)
        .at(Location.of(layer.name()))
        .saw(
            "the package keeps its data in %s, and the replicated storage is at %s"
                .formatted(directory, String.join(" and ", mounts)),
            "")
        .because(
            "Unless the service is configured otherwise, each node writes to its own system disk.",
            "Correct 'mount', or set the data directory in the service's 'files'. If the service has data already, copy that first: neither change moves it.");
  }
}
