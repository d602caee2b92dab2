package io.cairn.protect;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Cluster;
import io.cairn.graph.Service;
import io.cairn.proposal.MountInspection;
import io.cairn.proposal.ScheduledJob;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The findings about what belongs to the first server, and does not follow the data. They rest on
 * text searches, so none refuses a plan. After the switch, only the jobs are still searched for.
 */
public final class LeftBehind {
  private final Protection stack;
  private final MountInspection seen;

  private LeftBehind(Protection stack, NodeFacts source) {
    this.stack = stack;
    this.seen = new MountInspection(stack.mount(), source);
  }

  /** None for a cluster without the key {@code protect}. */
  public static List<Finding> findings(Cluster cluster, NodeFacts source) {
    return Protection.of(cluster).stream()
        .map(stack -> new LeftBehind(stack, source))
        .flatMap(
            it -> Stream.of(it.jobs(), it.services(), it.links(), it.mentions(), it.addresses()))
        .flatMap(findings -> findings)
        .toList();
  }

  private List<String> units() {
    return stack.services().stream().map(Service::unit).toList();
  }

  private Location place() {
    return Location.on(stack.source(), stack.mount());
  }

  /** One text for all, if there are any. */
  private static Stream<String> listed(Stream<String> items) {
    return Stream.of(items.collect(Collectors.joining(", "))).filter(text -> !text.isEmpty());
  }

  private Stream<Finding> jobs() {
    Stream<String> open =
        seen.jobs(units()).stream().filter(job -> !job.isGuarded()).map(ScheduledJob::place);
    Stream<String> unknown =
        Stream.of("unknown jobs: the search did not finish").filter(_ -> seen.mayHaveOtherJobs());
    String mount = stack.mount();
    return listed(Stream.concat(open, unknown))
        .map(
            jobs ->
                Finding.warning(Code.PROTECT_OLD_JOB)
                    .at(place())
                    .saw(jobs, "")
                    .because(
                        "During the switch, on a standby, and while a node waits for its peer, the mount point is empty and the services are stopped. A job can then erase its mirror or its last dump.",
                        "Begin each job's command or script with the first line below; in a unit file, put the second in [Unit]. Once the data is protected, replace the job with a 'timer' layer, which follows the data.\n  mountpoint -q %1$s || exit 0;\n  ConditionPathIsMountPoint=%1$s"
                            .formatted(mount)));
  }

  private Stream<Finding> services() {
    return listed(seen.idleUnits().stream().filter(unit -> !units().contains(unit)))
        .map(
            units ->
                Finding.warning(Code.PROTECT_IDLE_SERVICE)
                    .at(place())
                    .saw(units, "")
                    .because(
                        "Its configuration leads to the data. After a move it would stay behind, with an empty directory.",
                        "Declare it as a service over the file system."));
  }

  private Stream<Finding> links() {
    return listed(seen.links().stream().filter(link -> !isCopied(link.replaceFirst(" .*", ""))))
        .map(
            links ->
                Finding.warning(Code.PROTECT_LINK)
                    .at(place())
                    .saw(links, "")
                    .because(
                        "The second server does not get these links, so a service that uses one would miss its data there.",
                        "Use the real path in the service's configuration, or create the link on the second server after 'cairn apply'."));
  }

  private Stream<Finding> mentions() {
    return listed(seen.mentions().stream().filter(file -> !isCopied(file)))
        .map(
            files ->
                Finding.note(Code.PROTECT_MENTION)
                    .at(place())
                    .saw(files, "")
                    .because(
                        "These files are not copied to the second server, and their programs do not follow the data.",
                        "If a service among them needs the data, write the cluster file again with 'cairn protect --service UNIT'. Copy others, such as logrotate rules, yourself."));
  }

  private Stream<Finding> addresses() {
    return listed(
            seen.ownAddresses().stream()
                .filter(it -> isCopied(it.place().replaceFirst(":\\d+$", "")))
                .map(it -> it.address() + " in " + it.place()))
        .map(
            addresses ->
                Finding.warning(Code.PROTECT_OWN_ADDRESS)
                    .at(place())
                    .saw(addresses, "")
                    .because(
                        "The second server gets these files unchanged. A service that listens on that address would not start there, or would answer no client.",
                        "Before 'cairn apply', let the service listen on all addresses, and reach the others through localhost. Or correct the second server's file afterwards, and list it in 'node-specific'."));
  }

  private boolean isCopied(String file) {
    return new ServiceCopy(stack).copies(file);
  }
}
