package io.cairn.host;

import io.cairn.diagnostic.AccessFailure;
import io.cairn.shell.Reply;

/** The outcome of running a script on a node. */
public sealed interface ScriptOutcome {
  /** A script that ran to its end. */
  record Ended(Reply reply) implements ScriptOutcome {}

  /** A connection that broke or was never made: whether the script ran, and how far, is unknown. */
  record Lost(String why, AccessFailure cause) implements ScriptOutcome {
    /** A loss that shows nothing about the node. */
    public Lost(String why) {
      this(why, new AccessFailure.NoReply());
    }
  }
}
