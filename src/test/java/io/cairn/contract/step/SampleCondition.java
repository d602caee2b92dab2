package io.cairn.contract.step;

/** Conditions for plans that a test writes by hand. */
public enum SampleCondition {
  SECRET,
  CONFIGURATION;

  public Condition shownAs(String text) {
    return new Condition(this, text, text);
  }
}
