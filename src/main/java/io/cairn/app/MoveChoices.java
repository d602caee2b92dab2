package io.cairn.app;

import io.cairn.operate.Move;

/** The options {@code --offline} and {@code --force} of the commands that move workloads. */
public record MoveChoices(boolean offline, boolean force) {
  public static final MoveChoices DEFAULT =
      new MoveChoices(/* offline= */ false, /* force= */ false);

  Move.Mode mode() {
    return new Move.Mode(!offline, force);
  }
}
