package io.cairn.diagnostic;

/** A kind of finding: a {@link Code} of an engine, or a {@link ProblemCode} of the cluster file. */
public interface MessageCode {
  /** Stable, as in {@code DRBD-03}. */
  String id();

  /** Without names from the file or the nodes, as in {@code Split brain}. */
  String title();
}
