package io.cairn.cluster.validate;

import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.DraftStack;
import io.cairn.cluster.grammar.FieldValues;
import io.cairn.cluster.grammar.LayerType.ProvidedKind;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.Value;
import io.cairn.diagnostic.ProblemCode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The checks of timers: each has one job of its own, and a file system for its record. */
record TimerChecks(Draft draft, DraftStack stack, Problems problems) {
  void run() {
    Map<String, Set<ProvidedKind>> kindsFrom = new HashMap<>();
    for (String name : stack.bottomUp()) {
      Value.Fields layer = draft.layer(name);
      Set<ProvidedKind> kinds = new HashSet<>(Set.of(Draft.type(layer).offers()));
      DraftStack.lower(draft, name)
          .forEach(lower -> kinds.addAll(kindsFrom.getOrDefault(lower, Set.of())));
      kindsFrom.put(name, kinds);
      if (Draft.type(layer).offers() == ProvidedKind.TIMER) {
        job(name, layer);
        draft
            .file()
            .word("adopt")
            .filter(word -> FieldValues.isTrue(word.text()))
            .ifPresent(_ -> adopted(name, layer));
        storage(name, layer, kinds);
        layer.word("unit").ifPresent(unit -> once(name, unit));
      }
    }
  }

  private void job(String name, Value.Fields layer) {
    if (!layer.omits("unit")) {
      Stream.of("run", "user")
          .filter(key -> layer.word(key).isPresent())
          .forEach(
              key ->
                  problems.add(
                      problems
                          .at(ProblemCode.TIMER_JOB, layer.spot(key))
                          .saw("both 'unit' and '%s' in '%s'".formatted(key, name), "one of them")
                          .because("A package's unit has its own command and user.")));
    } else if (layer.word("run").isPresent() && lacksSchedule(layer)) {
      problems.add(
          problems
              .at(ProblemCode.TIMER_JOB, layer.spot("run"))
              .saw("'run' without 'every' in '" + name + "'", "a schedule")
              .correct("every: daily"));
    }
  }

  private static boolean lacksSchedule(Value.Fields layer) {
    return layer.omits("every")
        || layer.words("every").filter(words -> words.all().isEmpty()).isPresent();
  }

  private void storage(String name, Value.Fields layer, Set<ProvidedKind> below) {
    boolean isShared = below.contains(ProvidedKind.SHARED);
    boolean isResolved =
        stack.nodesOf(name).isPresent()
            && Draft.over(layer).stream().allMatch(over -> StackChecks.fits(draft, layer, over));
    if (isResolved && (isShared || !below.contains(ProvidedKind.FILE_SYSTEM))) {
      problems.add(
          problems
              .at(ProblemCode.TIMER_STORAGE, layer.spot("over"))
              .saw(
                  "%s file system below '%s'".formatted(isShared ? "a shared" : "no", name),
                  "ext4, xfs or btrfs")
              .because("The node that has the file system runs the job, and records the run there.")
              .correct(
                  "for a job on all nodes, put a file for /etc/cron.d into the service's 'files'"));
    }
  }

  private void adopted(String name, Value.Fields layer) {
    problems.add(
        problems
            .at(ProblemCode.TIMER_ADOPTED, layer.spot("type"))
            .saw("the timer '" + name + "', with 'adopt: true'", "no timer before the hand-over")
            .because("A timer follows Cairn's units, which do not run the layers yet.")
            .correct("adopt the cluster first; then remove 'adopt', and add the timer"));
  }

  private void once(String name, Value.Word unit) {
    List<String> units = List.of(unit.text(), unit.text().replaceFirst("timer$", "service"));
    draft
        .layers()
        .forEach(
            (other, layer) ->
                layer
                    .word("unit")
                    .filter(its -> !other.equals(name) && units.contains(its.text()))
                    .ifPresent(
                        its ->
                            problems.add(
                                problems
                                    .at(ProblemCode.UNIT_TWICE, unit.at())
                                    .saw(
                                        "'" + its.text() + "' is also the unit of '" + other + "'",
                                        "a separate unit for each timer"))));
  }
}
