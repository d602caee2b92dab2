package io.cairn.contract.fact;

import java.util.Optional;
import java.util.function.Function;

/**
 * The result of a survey for one object. Absent and unknown differ: a plan never treats unknown as
 * absent.
 *
 * @param <T> the value if the object exists
 */
public sealed interface Seen<T> {
  /** An object that exists. */
  record Present<T>(T value) implements Seen<T> {}

  /** An object that provably does not exist. */
  record Missing<T>() implements Seen<T> {}

  /** An object whose state the node could not report. */
  record Unknown<T>(String why) implements Seen<T> {}

  /** The value, if the object exists. */
  default Optional<T> found() {
    return this instanceof Present<T>(T value) ? Optional.of(value) : Optional.empty();
  }

  /** Whether the object provably does not exist. */
  default boolean isMissing() {
    return this instanceof Missing<T>;
  }

  /** Transforms the value, if present. */
  default <U> Seen<U> map(Function<T, U> read) {
    return switch (this) {
      case Present<T>(T value) -> new Present<>(read.apply(value));
      case Missing<T> _ -> new Missing<>();
      case Unknown<T>(String why) -> new Unknown<>(why);
    };
  }
}
