package io.cairn.app.session;

import io.cairn.app.port.Approver;
import io.cairn.app.port.UserException;
import io.cairn.contract.step.Effect;
import io.cairn.plan.Plan;
import java.util.List;

/** The consent that a plan needs before it runs. */
public sealed interface Approval {
  /** The prompt after a plan. */
  String QUESTION = "Run this plan? Only 'yes' is accepted:";

  /** None: the plan removes and interrupts nothing. */
  record NotNeeded() implements Approval {}

  /**
   * A confirmation of the plan.
   *
   * @param given whether the command line already confirms it
   */
  record Asked(boolean given) implements Approval {}

  /**
   * A confirmation of the plan. If the plan loses data, the name of the layer or cluster is
   * required instead, which {@code --yes} never implies.
   *
   * @param name the name that must be given
   * @param given whether the plan was confirmed in advance
   * @param destroy the names that were given in advance
   */
  record Named(String name, boolean given, List<String> destroy) implements Approval {
    public Named {
      destroy = List.copyOf(destroy);
    }
  }

  /**
   * The approval for a command that only interrupts a service: an attending operator must confirm.
   * An unattended command continues, since scripts rely on that.
   */
  static Approval ofInterruption(Plan plan, boolean given, boolean attended) {
    boolean interrupts = plan.steps().stream().anyMatch(step -> step.effect() != Effect.SAFE);
    return interrupts && attended && !given ? new Asked(false) : new NotNeeded();
  }

  /** The approval for a move to a node with too little memory, even if it interrupts nothing. */
  static Approval ofShortage(boolean given, boolean attended) {
    return attended && !given ? new Asked(false) : new NotNeeded();
  }

  /** Whether the command line has the confirmation, or none is needed. */
  default boolean isGiven() {
    return switch (this) {
      case NotNeeded _ -> true;
      case Asked(var given) -> given;
      case Named named -> named.given();
    };
  }

  /** Shows the plan and asks, if needed; throws {@link UserException} if it is not approved. */
  default void obtain(Plan plan, Runnable show, Approver approver) {
    boolean losesData = plan.steps().stream().anyMatch(step -> step.effect() == Effect.DESTRUCTIVE);
    if (losesData && this instanceof Named named) {
      show.run();
      requireName(named, approver);
    } else if (!isGiven()) {
      show.run();
      if (!approver.confirm(QUESTION, "yes")) {
        throw UserException.notApproved();
      }
    }
  }

  private static void requireName(Named named, Approver approver) {
    if (named.destroy().contains(named.name())) {
      return;
    }
    if (named.given() || !approver.isInteractive()) {
      throw new UserException(
          "this loses data: name it with --destroy " + named.name() + ". Nothing was changed.");
    }
    if (!approver.confirm(
        "This loses data. To go on, type the name " + named.name() + ":", named.name())) {
      throw UserException.notApproved();
    }
  }
}
