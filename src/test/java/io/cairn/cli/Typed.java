package io.cairn.cli;

import io.cairn.app.session.AppContext;
import io.cairn.contract.Engines;
import io.cairn.graph.node.Node;
import io.cairn.host.Host;
import io.cairn.host.NodeLock;
import java.util.function.BiFunction;

/** What came of a command line, for tests of other packages that bring their own nodes. */
public record Typed(int exit, String out, String err) {
  /** Runs it with these engines and hosts. */
  public static Typed run(
      Engines engines, BiFunction<Node, NodeLock, Host> hosts, String... words) {
    Desk.CommandResult said =
        Desk.CommandResult.of(new AppContext(engines, (_, _) -> hosts::apply), words);
    return new Typed(said.exit(), said.out(), said.err());
  }
}
