package io.cairn.contract.step;

/** The sign of a step in a plan. */
public enum PlanSymbol {
  CREATE("+"),
  CHANGE("~"),
  DESTROY("-");

  private final String sign;

  PlanSymbol(String sign) {
    this.sign = sign;
  }

  public String sign() {
    return sign;
  }
}
