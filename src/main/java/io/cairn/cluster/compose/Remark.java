package io.cairn.cluster.compose;

import io.cairn.diagnostic.ProblemCode;

/** A problem in a Compose project. It never contains the value of a variable. */
record Remark(ProblemCode code, String seen, String why, String correction) {}
