package io.cairn.app;

import io.cairn.app.file.NameLookup;
import io.cairn.app.port.Result;
import io.cairn.app.port.UserException;
import io.cairn.app.session.Invocation;
import io.cairn.app.session.Session;
import io.cairn.contract.Context;
import io.cairn.graph.Application;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.ExistingLayer;
import io.cairn.graph.FileSystem;
import io.cairn.graph.GlusterMount;
import io.cairn.graph.Layer;
import io.cairn.graph.Luks;
import io.cairn.graph.LvmLayer;
import io.cairn.graph.Partition;
import io.cairn.graph.Raid;
import io.cairn.graph.TopLayer;
import io.cairn.graph.Vip;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import io.cairn.load.Load;
import io.cairn.shell.Reply;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * {@code cairn load}: benchmarks a file system with fio, or a web service with wrk.
 *
 * @param from the node that generates the load
 */
public record RunLoad(
    Invocation invocation, String layer, Optional<String> from, Optional<String> url) {
  /** The figures of one run, as measured on that node. */
  public record Measured(NodeName node, List<Load.Figures> figures) {
    public Measured {
      figures = List.copyOf(figures);
    }

    public Result result() {
      return figures.stream().allMatch(each -> each.errors() == 0) ? Result.DONE : Result.ATTENTION;
    }
  }

  /** Runs for a time such as {@code 30s}; {@code announce} gets a line when the load begins. */
  public Measured run(String time, Consumer<String> announce) {
    Duration wanted =
        Load.time(time)
            .orElseThrow(
                () ->
                    new UserException(
                        "'" + time + "' is not a duration: 30s, 5m or 1h, a day at most."));
    try (Session session = invocation.reading()) {
      Layer on = session.layer(layer);
      Context context = session.survey();
      Load load = load(on, context);
      NodeName node = node(on, load, context);
      announce.accept("%s, by %s on %s, for %s".formatted(layer, load.tool(), node, time));
      return new Measured(node, measure(session, node, load, wanted));
    }
  }

  private static List<Load.Figures> measure(
      Session session, NodeName node, Load load, Duration wanted) {
    Reply reply =
        session
            .connection()
            .ask(
                node,
                "command -v %1$s > /dev/null || { echo '%1$s is not installed; on that node: apt install %1$s' >&2; exit 1; }\n%2$s"
                    .formatted(load.tool(), load.script(wanted)))
            .orElseThrow(() -> new UserException(node + " does not answer any more."));
    List<Load.Figures> figures = load.read(reply.out());
    if (!reply.ok() || figures.isEmpty()) {
      throw new UserException(node + ": " + (reply.err() + reply.out()).strip());
    }
    return figures;
  }

  private Load load(Layer on, Context context) {
    return switch (on) {
      case FileSystem files -> new Load.Files(files.mount());
      case GlusterMount files -> new Load.Files(files.mount());
      case Application _, Vip _ ->
          new Load.Pages(
              url.or(() -> page(on, context))
                  .orElseThrow(
                      () ->
                          new UserException(
                              "The file names no port of "
                                  + layer
                                  + ": give the page with --url.")));
      case ExistingLayer _, Partition _, Raid _, Luks _, LvmLayer _, Drbd _, TopLayer _ ->
          throw new UserException(
              layer + " is neither a file system nor a service nor a floating IP.");
    };
  }

  /** The URL at the service's floating IP, or else at a node that runs it. */
  private static Optional<String> page(Layer on, Context context) {
    Cluster all = context.cluster();
    Optional<Integer> port =
        all.upFrom(on).stream()
            .filter(Application.class::isInstance)
            .flatMap(service -> ((Application) service).port().stream())
            .findFirst();
    Optional<IpAddress> address =
        context.activeOn(on).stream()
            .findFirst()
            .flatMap(node -> all.floatingIp((TopLayer) on, node))
            .or(() -> all.floatingIp((TopLayer) on))
            .or(
                () ->
                    context.activeOn(on).stream()
                        .map(all::node)
                        .flatMap(node -> node.ssh().address().or(node::address).stream())
                        .findFirst());
    return port.flatMap(
        number ->
            address.map(
                at -> "http://%s:%d/".formatted(at.isIpv4() ? at : "[" + at + "]", number)));
  }

  private NodeName node(Layer on, Load load, Context context) {
    if (from.isPresent()) {
      return NameLookup.node(context.cluster(), from.get());
    }
    List<NodeName> using = context.activeOn(on);
    Optional<NodeName> other =
        context.cluster().nodes().keySet().stream()
            .filter(node -> !using.contains(node) && context.facts(node).isPresent())
            .findFirst();
    return (load instanceof Load.Pages ? other : Optional.<NodeName>empty())
        .or(() -> using.stream().findFirst())
        .orElseThrow(() -> new UserException(layer + " is not active on any node."));
  }
}
