package io.cairn.engine.pacemaker;

import io.cairn.engine.Command;
import io.cairn.engine.Condition;
import io.cairn.engine.Context;
import io.cairn.engine.FencePeer;
import io.cairn.engine.Guard;
import io.cairn.engine.ManagedFile;
import io.cairn.engine.Mark;
import io.cairn.engine.Shell;
import io.cairn.engine.Step;
import io.cairn.graph.Layer;
import io.cairn.graph.NodeName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Gives Pacemaker its configuration, once it is seen that this does no harm. */
record Telling(Context context, Members members) {
  private static final String CANDIDATE = "/var/lib/cairn/pacemaker/wanted.xml";

  private Optional<PacemakerFacts> seen(NodeName node) {
    return context.facts(node).map(PacemakerFacts::of);
  }

  List<Step> steps() {
    return tell().stream()
        .flatMap(tell -> Stream.concat(members.nodes().stream().map(this::ask), Stream.of(tell)))
        .toList();
  }

  /** Where all of it is in use already: Pacemaker finds it there, and leaves it. */
  private Optional<Step> tell() {
    TimeLimits limits =
        TimeLimits.of(members.nodes().stream().flatMap(each -> seen(each).stream()).toList());
    Xml configuration = new Cib(members, limits).configuration();
    Map<String, String> wanted = configuration.ours();
    NodeName node = members.nodes().getFirst();
    Map<String, String> there =
        seen(node)
            .flatMap(PacemakerFacts::configuration)
            .<Map<String, String>>map(Xml::ours)
            .map(
                ours ->
                    ours.entrySet().stream()
                        .filter(each -> !each.getKey().equals("cairn-held"))
                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)))
            .orElse(Map.of());
    if (there.equals(wanted)) {
      return Optional.empty();
    }
    List<String> obsolete =
        there.keySet().stream().filter(id -> !wanted.containsKey(id)).sorted().toList();
    Step.Builder step =
        Step.node("pacemaker", "tell", node)
            .says(
                "Tell Pacemaker what it decides about, and how it cuts a node's power",
                there.isEmpty() ? "it knows nothing of it" : "it knows something else")
            .mark(there.isEmpty() ? Mark.CREATE : Mark.CHANGE)
            .runs(
                Command.put(
                    new ManagedFile(
                        CANDIDATE,
                        "0600",
                        new ManagedFile.Content.Whole(configuration.text()),
                        List.of())),
                Command.script(telling(obsolete)))
            .check(isSettled())
            .provides(Condition.node("pacemaker", node));
    for (NodeName each : members.nodes()) {
      step.needs(Condition.member(each), FencePeer.isThere(each), asked(each));
    }
    for (Layer layer : context.cluster().bottomUp()) {
      if (context.cluster().mobility(layer).resource().isPresent()) {
        context.activeOn(layer).forEach(each -> step.needs(Condition.active(layer.name(), each)));
      }
    }
    return Optional.of(step.build());
  }

  private static Condition asked(NodeName node) {
    return Condition.node("boards", node);
  }

  /** By who would have to cut the power: a node need not reach its own board. */
  private Step ask(NodeName node) {
    return Step.node("pacemaker", "ask-boards", node)
        .says("Ask the boards of the other nodes", "without them nobody may decide")
        .runs(
            members.nodes().stream()
                .filter(other -> !other.equals(node))
                .map(other -> Command.script(BoardCommand.of(other, context.cluster()).question()))
                .toList())
        .needs(Condition.node("packages", node), Condition.member(node))
        .provides(asked(node))
        .build();
  }

  // Everything is tried in a copy first (cibadmin(8), CIB_file); then it is one change
  private String telling(List<String> obsolete) {
    String without =
        obsolete.stream()
            .map(
                id ->
                    "cibadmin --delete --force --xpath %s || true\n"
                        .formatted(Shell.quote("//*[@id='" + id + "']")))
            .collect(Collectors.joining());
    return """
        waited=0
        # a majority is not enough: it would cut the power of a node that it has not heard yet
        until [ "$(crm_mon --one-shot --output-as=xml 2> /dev/null | grep -c '<node .* online="true"')" -ge %4$d ]; do
          [ $waited -lt 120 ] || { echo 'the nodes do not find each other' >&2; exit 1; }
          [ $((waited %% 10)) != 9 ] || progress 'waiting until the nodes have found each other'
          waited=$((waited + 1)); sleep 1
        done
        sh %3$s go-on
        copy=$(mktemp --suffix=.xml)
        cibadmin --query > "$copy"
        export CIB_file="$copy"
        %1$scibadmin --modify --allow-create --scope configuration --xml-file %2$s
        cibadmin --query --scope configuration > "$copy.new"
        unset CIB_file
        # it warns that nobody is online, for a copy keeps nothing of that
        said=$(crm_verify --verbose --xml-file "$copy" 2>&1) || case $said in
          *'Errors found'*) printf '%%s\\n' "$said" >&2; exit 1 ;;
        esac
        said=$(crm_simulate --run --xml-file "$copy")
        case $said in
          *'* Fence '*) printf 'with this Pacemaker would cut the power of a node:\\n%%s\\n' "$said" >&2; exit 1 ;;
        esac
        cibadmin --replace --scope configuration --xml-file "$copy.new"
        rm -- "$copy" "$copy".new"""
        .formatted(without, CANDIDATE, Scripts.HOLD, members.nodes().size());
  }

  private Guard isSettled() {
    String resources = members.resources().stream().map(Cib::id).collect(Collectors.joining(" "));
    return Guard.that(
        "Pacemaker has everything in use, and can cut every node's power",
        """
        waited=0
        for id in %1$s %2$s; do
          until crm_resource --locate --resource "$id" 2> /dev/null | grep -q 'is running on'; do
            [ $waited -lt 300 ] || { echo "$id does not run"; crm_mon --one-shot | tail -n 20; exit 1; }
            waited=$((waited + 1)); sleep 1
          done
        done"""
            .formatted(
                resources,
                members.nodes().stream().map(Cib::board).collect(Collectors.joining(" "))));
  }
}
