package io.cairn.cluster.validate;

import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.DrbdGrammar;
import io.cairn.cluster.grammar.LayerType.ProvidedKind;
import io.cairn.cluster.grammar.StackedResourceSyntax;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.Value;
import io.cairn.diagnostic.ProblemCode;

/** The checks of dual-primary resources: they need a cluster file system and fencing. */
final class SharedChecks {

  private final Draft draft;
  private final Problems problems;

  SharedChecks(Draft draft, Problems problems) {
    this.draft = draft;
    this.problems = problems;
  }

  void run() {
    boolean isAutomatic =
        draft.file().word("failover").filter(word -> word.text().equals("automatic")).isPresent();
    draft
        .layers()
        .forEach(
            (name, layer) -> {
              if (DrbdGrammar.isShared(layer) && !isAutomatic) {
                alone(name, layer.word(DrbdGrammar.PRIMARIES).orElseThrow());
              }
              Draft.over(layer).stream()
                  .filter(over -> StackedResourceSyntax.isReplica(draft, over))
                  .forEach(over -> fits(name, layer, over));
            });
  }

  private void alone(String name, Value.Word primaries) {
    problems.add(
        problems
            .at(ProblemCode.TWO_WITHOUT_FENCE, primaries.at())
            .saw("'" + name + "' with two primaries", "'failover: automatic'")
            .because(
                "If the nodes lose their connection, both keep writing (split brain). One of them must be fenced first.")
            .correct("failover: automatic, and a 'fence' for each node"));
  }

  private void fits(String name, Value.Fields layer, Value.Word over) {
    boolean isOverShared = DrbdGrammar.isShared(draft.layer(over.text()));
    boolean isForShared = Draft.type(layer).offers() == ProvidedKind.SHARED;
    if (isOverShared && !isForShared) {
      boolean isFileSystem = Draft.type(layer).offers() == ProvidedKind.FILE_SYSTEM;
      problems.add(
          problems
              .at(ProblemCode.NOT_FOR_TWO, over.at())
              .saw(
                  "%s over '%s', which is dual-primary"
                      .formatted(Draft.type(layer).preferredSpelling(), over.text()),
                  "a gfs2")
              .because(
                  "Anything but a cluster file system is corrupted when two nodes write to it.")
              .correct(
                  "leave 'primaries' out of '"
                      + over.text()
                      + "'"
                      + (isFileSystem ? ", or use gfs2 there" : "")));
    } else if (isForShared && !isOverShared) {
      problems.add(
          problems
              .at(ProblemCode.NOT_FOR_TWO, over.at())
              .saw(
                  "'%s' for two nodes over '%s', which is single-primary"
                      .formatted(name, over.text()),
                  "'primaries: 2' for '" + over.text() + "'")
              .correct("primaries: 2; for a single primary use ext4, xfs or btrfs"));
    }
  }
}
