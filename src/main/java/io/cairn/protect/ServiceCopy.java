package io.cairn.protect;

import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.step.Subject;
import io.cairn.engine.service.InstalledService;
import io.cairn.graph.Service;
import io.cairn.shell.Shell;
import java.util.List;
import java.util.stream.Stream;

/** The steps that make the peer able to run the source's services. They only read the source. */
record ServiceCopy(Protection stack) {
  List<Step> steps() {
    Stream<Step.Builder> steps =
        Stream.concat(Stream.of(accounts()), stack.services().stream().map(this::configuration));
    List<Condition> installed =
        stack.services().stream()
            .map(service -> Condition.ready(service.name(), stack.peer()))
            .toList();
    return steps.map(step -> step.mark(PlanSymbol.CHANGE).needs(installed).build()).toList();
  }

  /** Whether the peer gets that file. */
  boolean copies(String file) {
    return stack.services().stream()
        .flatMap(service -> places(service).stream())
        .anyMatch(place -> (file + "/").startsWith(place + "/"));
  }

  private List<String> places(Service service) {
    return new InstalledService(service, stack.cluster()).configuration();
  }

  private Step.Builder accounts() {
    return Step.node(Subject.OfNode.PROTECT, "compare", stack.peer())
        .says(
            "Check that user IDs and locales are those of " + stack.source(),
            "the services need them after a failover")
        .carries(
            stack.source(),
            Command.script(
                "find %s -xdev -maxdepth 2 -printf 'passwd %%u %%U\\ngroup %%g %%G\\n' | sort -u\nlocale -a | sed 's/^/locale /'"
                    .formatted(Shell.join(stack.mounts()))),
            Command.script(Protection.script("compare-accounts.sh").text()));
  }

  private Step.Builder configuration(Service service) {
    String places = Shell.join(places(service));
    String read =
        """
        archive=$(mktemp -p /run)
        trap 'rm -f "$archive"' EXIT
        for place in %s; do [ ! -e "$place" ] || echo "${place#/}"; done |
          tar --create --gzip --file "$archive" --directory / --exclude='*.service.d/cairn*' --exclude=protect-%s.conf --files-from -
        base64 "$archive"
        """
            .formatted(places, stack.name());
    return Step.layer(service.name(), "copy-configuration", stack.peer())
        .says(
            "Copy the configuration of " + service.unit() + " from " + stack.source(),
            "this node's files are kept in " + ManagedFile.BACKUPS)
        .carries(
            stack.source(),
            Command.script(read),
            Command.script(
                Protection.script("receive-configuration.sh")
                    .with("backups", ManagedFile.BACKUPS)
                    .withShell("places", places)
                    .text()));
  }
}
