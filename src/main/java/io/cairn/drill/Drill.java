package io.cairn.drill;

import io.cairn.engine.Command;
import io.cairn.engine.Effect;
import io.cairn.engine.Mark;
import io.cairn.engine.Shell;
import io.cairn.engine.Step;
import io.cairn.engine.UnitParts;
import io.cairn.engine.Units;
import io.cairn.graph.Cluster;
import io.cairn.graph.Failover;
import io.cairn.graph.Fence;
import io.cairn.graph.IpAddress;
import io.cairn.graph.Layer;
import io.cairn.graph.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One failure on one node.
 *
 * @param resources what is in use there when it begins
 */
public record Drill(Cluster cluster, Failure failure, NodeName node, List<Layer.Drbd> resources) {
  /** Begins a moment after it was asked for, so that who asked hears that it was heard. */
  private static final String SOON = "sleep 1; ";

  private static final String POWER_OFF = "echo o > /proc/sysrq-trigger";

  private static final String UNDISTURBED = "work goes on where it is, by the link for the copies";

  public Drill {
    resources = List.copyOf(resources);
  }

  /** Where what was in use has to be in the end. */
  public enum End {
    SAME_NODE,
    OTHER_NODE,
    ANY_NODE
  }

  /** Why it cannot be tried on this cluster. */
  public Optional<String> impossible() {
    if (others().isEmpty()) {
      return Optional.of("nothing in use on " + node + " has a copy on another node");
    }
    return switch (failure) {
      case POWER, LINK, LINKS, DISK -> Optional.empty();
      case LAN ->
          lan().isEmpty()
              ? Optional.of("the file names no address of the other nodes but that for the copies")
              : Optional.empty();
      case SECOND ->
          isShared()
              ? Optional.of(
                  "where both nodes write, one loses its power as soon as the link is cut")
              : withoutBoard();
      case HANG -> withoutBoard();
      case BOARD ->
          withoutBoard()
              .or(
                  () ->
                      IpAddress.parse(board()).isPresent()
                          ? Optional.empty()
                          : Optional.of("only the way to an address can be cut, not to a name"));
      case SERVICE ->
          services().isEmpty()
              ? Optional.of("nothing that runs lies over the data on " + node)
              : Optional.empty();
    };
  }

  private Optional<String> withoutBoard() {
    return isAutomatic()
        ? Optional.empty()
        : Optional.of(
            (cluster.failover() == Failover.MANUAL ? "with 'failover: manual'" : "for a third copy")
                + " somebody would have to go to "
                + node);
  }

  private String board() {
    return cluster.node(node).fence().map(Fence::address).orElse("");
  }

  /** What has to come of it, in one sentence. */
  public String expected() {
    String others = successors().stream().map(NodeName::text).collect(Collectors.joining(" or "));
    if (isShared() || isUpToMajority()) {
      return ofBoth(others);
    }
    return switch (failure) {
      case POWER, HANG ->
          isAutomatic()
              ? "%s takes over by itself, and %s joins again".formatted(others, node)
              : "all starts again by itself when %s has booted".formatted(node);
      case LINK ->
          "work goes on on %s after some seconds, and the other copy catches up".formatted(node);
      case LAN -> UNDISTURBED;
      case LINKS ->
          isAutomatic()
              ? "%s goes on, %s loses its power before it could, and joins again"
                  .formatted(node, others)
              : "%s goes on, and the other copy catches up".formatted(node);
      case DISK -> "%s goes on with the copy on %s".formatted(node, others);
      case SERVICE -> "what was killed is started again";
      case BOARD ->
          "nobody takes over before the board of %s answers, then %s does".formatted(node, others);
      case SECOND ->
          "%s does not take over with its older copy: all starts again on %s"
              .formatted(others, node);
    };
  }

  private String ofBoth(String others) {
    return switch (failure) {
      case POWER, HANG ->
          "%s goes on when the power of %s is cut for certain, and %s joins again"
              .formatted(others, node, node);
      case LAN -> UNDISTURBED;
      case LINK, LINKS, SECOND ->
          "one of %s and %s loses its power, the other one goes on, and it joins again"
              .formatted(node, others);
      case DISK -> "%s goes on with the copy on %s".formatted(node, others);
      case SERVICE -> "what was killed is started again";
      case BOARD -> "%s does not go on before the board of %s answers".formatted(others, node);
    };
  }

  /** Of two that lose each other, that one goes on with which the further nodes stay. */
  private boolean isUpToMajority() {
    Stream<NodeName> deciding =
        cluster.layers().values().stream()
            .filter(layer -> layer instanceof Layer.Drbd resource && isAutomatic(resource))
            .flatMap(resource -> cluster.nodesOf(resource).stream());
    return failure == Failure.LINKS && isAutomatic() && deciding.distinct().count() > 2;
  }

  /** Whether both nodes are at work at the same time. */
  boolean isShared() {
    return resources.stream().anyMatch(Layer.Drbd::isShared);
  }

  /** Where what was in use has to be in the end. */
  public End end() {
    if (isShared() || isUpToMajority()) {
      return End.ANY_NODE;
    }
    return switch (failure) {
      case POWER -> isAutomatic() ? End.OTHER_NODE : End.SAME_NODE;
      case HANG, BOARD -> End.OTHER_NODE;
      case LINK, LAN, LINKS, DISK, SECOND -> End.SAME_NODE;
      case SERVICE -> End.ANY_NODE;
    };
  }

  /** The steps that begin it; each ends by itself. */
  public List<Step> steps() {
    return switch (failure) {
      case POWER ->
          List.of(
              step(
                  node,
                  "Cut the power of " + node,
                  // without a board nobody would switch it on again
                  SOON + (isAutomatic() ? POWER_OFF : "echo b > /proc/sysrq-trigger")));
      case HANG ->
          List.of(
              step(
                  node,
                  "Have the kernel of " + node + " hang",
                  SOON + "echo 0 > /proc/sys/kernel/panic; echo c > /proc/sysrq-trigger"));
      case LINK -> List.of(step(node, "Cut the link for the copies", cut(copies())));
      case LAN -> List.of(step(node, "Cut the link of the logins between the nodes", cut(lan())));
      case LINKS ->
          List.of(
              step(
                  node,
                  "Cut all links between " + node + " and the others",
                  cut(Stream.concat(copies().stream(), lan().stream()).toList())));
      case DISK ->
          List.of(
              step(
                  node,
                  "Take away the disk below the copies on " + node,
                  drbd("detach --force") + "; sleep " + seconds() + "; " + drbd("attach")));
      case SERVICE ->
          List.of(step(node, "Kill what runs over the data on " + node, kill(services())));
      case BOARD -> {
        List<Step> steps = new ArrayList<>();
        successors()
            .forEach(
                other ->
                    steps.add(
                        step(
                            other,
                            "Have the board of " + node + " not answer",
                            cut(List.of(board())))));
        steps.add(step(node, "Cut the power of " + node, "sleep 5; " + POWER_OFF));
        yield steps;
      }
      case SECOND ->
          List.of(
              step(
                  node,
                  "Cut the link for the copies, and then the power of " + node,
                  blocked("add", copies()) + "; sleep " + seconds() + "; " + POWER_OFF));
    };
  }

  /** The file systems that are in use there, and can be on another node. */
  public List<Layer.FileSystem> fileSystems() {
    return over()
        .filter(Layer.FileSystem.class::isInstance)
        .map(Layer.FileSystem.class::cast)
        .toList();
  }

  private Stream<Layer> over() {
    return resources.stream().flatMap(resource -> cluster.upFrom(resource).stream()).distinct();
  }

  private List<String> services() {
    return over()
        .filter(
            layer ->
                switch (layer) {
                  case Layer.Guest _ -> true;
                  // otherwise its own unit says whether it is started again
                  case Layer.Service _ -> isAutomatic();
                  case Layer _ -> false;
                })
        .flatMap(layer -> Units.active(layer, cluster).stream())
        .toList();
  }

  /** The nodes that have a copy of something that is in use there. */
  public List<NodeName> others() {
    return others(resources.stream());
  }

  /** Those that may go on in its place: a third copy does not by itself. */
  private List<NodeName> successors() {
    return isAutomatic() ? others(resources.stream().filter(this::isAutomatic)) : others();
  }

  private List<NodeName> others(Stream<Layer.Drbd> of) {
    return of.flatMap(resource -> cluster.nodesOf(resource).stream())
        .distinct()
        .filter(other -> !other.equals(node))
        .toList();
  }

  private boolean isAutomatic() {
    return resources.stream().anyMatch(this::isAutomatic);
  }

  private boolean isAutomatic(Layer.Drbd resource) {
    return cluster.failover(resource) == Failover.AUTOMATIC;
  }

  private List<String> copies() {
    return others().stream()
        .flatMap(other -> cluster.node(other).address().stream())
        .map(IpAddress::toString)
        .toList();
  }

  private List<String> lan() {
    return others().stream()
        .flatMap(other -> cluster.node(other).ssh().address().stream())
        .map(IpAddress::toString)
        .filter(address -> !copies().contains(address))
        .distinct()
        .toList();
  }

  private long seconds() {
    return failure.lasts().toSeconds();
  }

  private static String kill(List<String> units) {
    return units.stream()
        .map(Shell::quote)
        .map(unit -> "systemctl kill --signal=KILL -- %s $(%s)".formatted(unit, UnitParts.of(unit)))
        .collect(Collectors.joining("; "));
  }

  private String cut(List<String> addresses) {
    return blocked("add", addresses) + "; sleep " + seconds() + "; " + blocked("del", addresses);
  }

  // packets to there vanish (ip-route(8)): without answers every connection is dead both ways
  private static String blocked(String verb, List<String> addresses) {
    return addresses.stream()
        .map(address -> "ip route " + verb + " blackhole " + Shell.quote(address))
        .collect(Collectors.joining("; "));
  }

  // (drbdadm-8.4(8), detach --force: also where the disk does not answer)
  private String drbd(String verb) {
    return resources.stream()
        .map(resource -> "drbdadm " + verb + " " + resource.name())
        .collect(Collectors.joining("; "));
  }

  private Step step(NodeName on, String intent, String script) {
    return Step.node("drill", failure.word(), on)
        .says(intent, "it is a drill")
        .mark(Mark.CHANGE)
        .effect(Effect.DISRUPTIVE)
        .runs(Command.exec("systemd-run", "--quiet", "--collect", "sh", "-c", script))
        .build();
  }
}
