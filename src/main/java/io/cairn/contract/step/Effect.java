package io.cairn.contract.step;

/** The worst effect that a step can have on running services and data. */
public enum Effect {
  /** No running service is affected. */
  SAFE,
  /** Something is interrupted: a service stops, or a link goes down briefly. */
  DISRUPTIVE,
  /** Data can be lost if the target is not the intended one; such a step needs a guard. */
  DESTRUCTIVE
}
