package io.cairn.plan;

import io.cairn.contract.step.Step;
import java.util.List;

/**
 * A part of a plan that can run without the rest.
 *
 * @param plan the part
 * @param along the steps that were not selected, but that the selected ones need
 * @param leftOut the steps of the whole plan that are not in it
 */
public record PartialPlan(Plan plan, List<Step> along, List<Step> leftOut) {
  /** The empty part. */
  public static final PartialPlan NONE = new PartialPlan(Plan.EMPTY, List.of(), List.of());

  public PartialPlan {
    along = List.copyOf(along);
    leftOut = List.copyOf(leftOut);
  }
}
