package io.cairn.cluster.compose;

import io.cairn.diagnostic.ProblemCode;

/** A problem after which the rest of a Compose project cannot be read. */
final class ReadFailure extends RuntimeException {
  private static final long serialVersionUID = 1;
  private final transient Remark remark;

  ReadFailure(Remark remark) {
    super(remark.seen());
    this.remark = remark;
  }

  static ReadFailure invalid(String seen) {
    return new ReadFailure(
        new Remark(
            ProblemCode.COMPOSE_INVALID,
            seen,
            "",
            "correct it; 'docker compose config' checks the file"));
  }

  static ReadFailure invalid(int line, String what) {
    return invalid("line " + line + ": " + what);
  }

  /** Not an error: a failover must work from a workstation that lacks a file. */
  static ReadFailure unreadable(String seen, String correction) {
    return new ReadFailure(
        new Remark(
            ProblemCode.COMPOSE_UNREADABLE,
            seen,
            "Cairn leaves the application on the nodes as it is, and cannot install or update it.",
            correction));
  }

  Remark remark() {
    return remark;
  }
}
