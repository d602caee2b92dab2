package io.cairn.app.session;

import io.cairn.app.port.Result;
import io.cairn.app.revision.Checkout;
import io.cairn.app.revision.Inputs;
import io.cairn.app.revision.LastRevisions;
import io.cairn.app.revision.Revision;
import io.cairn.contract.Context;
import io.cairn.contract.step.ScriptGeneration;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.operate.Apply;
import io.cairn.plan.Planner;
import io.cairn.plan.Selection;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.stream.Stream;

/** An apply that the nodes record as a revision: before its first step, and after its last. */
public final class RecordedApply {
  private final Session session;
  private final LastRevisions last;
  private final Inputs inputs;
  private final Selection selection;
  private final boolean isAccepted;
  private Optional<Revision> begun = Optional.empty();

  private RecordedApply(
      Session session, LastRevisions last, String text, Selection selection, boolean isAccepted) {
    this.session = session;
    this.last = last;
    this.inputs = last.inputs(text, session.cluster());
    this.selection = selection;
    this.isAccepted = isAccepted;
  }

  /**
   * An apply of the whole cluster, once the operator has accepted a stale checkout.
   *
   * @param before the file's text before the command edited it
   */
  public static RecordedApply ofEdit(Session session, String before, String text) {
    StaleCheck check = StaleCheck.of(session, before);
    return new RecordedApply(
        session, check.last(), text, Selection.ALL, check.require(0, session.invocation().yes()));
  }

  /** An apply of the checkout as it is; see {@link StaleCheck#require}. */
  public static RecordedApply of(
      Session session, StaleCheck check, Selection selection, int over, boolean isApproved) {
    return new RecordedApply(
        session, check.last(), check.local().text(), selection, check.require(over, isApproved));
  }

  /** Like {@link Apply#run}. */
  public Apply.Outcome run(Context before, Apply.Approver approver) {
    Apply.Outcome outcome =
        Apply.run(session.connection(), before, selection, new Beginning(approver));
    if (outcome instanceof Apply.Outcome.Applied) {
      complete();
    }
    return outcome;
  }

  /** Reports the outcome; after a success, the nodes have the text, also for their backups. */
  public Result finish(Apply.Outcome outcome, Context before) {
    Result result = ApplyOutcomes.finish(outcome, inputs.text(), before, session);
    if (outcome instanceof Apply.Outcome.NothingToDo
        && !session.invocation().frontend().approver().isPreview()) {
      complete();
    }
    return result;
  }

  /** Records that the nodes match the text, unless nobody has agreed to a stale one. */
  public void complete() {
    if (begun.isEmpty() && !isAccepted) {
      return;
    }
    Revision revision = begun.orElseGet(this::revision).completed();
    write(revision);
    if (begun.isPresent() || revision.number() > last.highest()) {
      session.history().applied(revision.number());
    }
  }

  private void write(Revision revision) {
    session.records().write(revision, last.without(revision));
    if (!last.byNode().isEmpty()) {
      new Checkout(session.invocation().source()).markSeen(inputs);
    }
  }

  private Revision revision() {
    return last.repeatedBy(inputs).orElseGet(this::next);
  }

  private Revision next() {
    return new Revision(
        last.highest() + 1,
        last.newest().stream().findFirst().map(parent -> parent.inputs().digest()).orElse(""),
        session.cluster().name().toString(),
        inputs,
        session.file().refusesStale(),
        Invocation.user(),
        Instant.now().truncatedTo(ChronoUnit.SECONDS),
        ScriptGeneration.CURRENT,
        Stream.concat(
                selection.nodes().stream().map(NodeName::text),
                selection.layers().stream().map(LayerName::text))
            .toList(),
        /* isComplete= */ false);
  }

  /** Records the revision once its plan is approved. */
  private final class Beginning implements Apply.Approver {
    private final Apply.Approver approver;

    Beginning(Apply.Approver approver) {
      this.approver = approver;
    }

    @Override
    public boolean approves(Planner.Result planned) {
      if (!approver.approves(planned)) {
        return false;
      }
      Revision revision = revision();
      begun = Optional.of(revision);
      if (!revision.isComplete()) {
        write(revision);
      }
      session.history().beginApply(revision.number());
      return true;
    }

    @Override
    public boolean approvesMore(Planner.Result more) {
      return approver.approvesMore(more);
    }
  }
}
