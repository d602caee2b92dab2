package io.cairn.contract.step;

import io.cairn.graph.ServiceFile;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * One step of a plan on one node: shown, rehearsed, written down and run from the same value.
 *
 * @param id {@code subject/verb@node}, unique in a plan; never parsed
 * @param intent one sentence: what it does
 * @param why the observation that requires the step
 * @param diff the changes to the user's files, as lines to show: a heading begins with a slash
 * @param guards must hold on the node in the same script, immediately before it acts
 * @param checks must hold there immediately after
 * @param needs runs after every step that provides one of these
 */
public record Step(
    String id,
    Subject subject,
    StepRole role,
    NodeName node,
    PlanSymbol mark,
    Effect effect,
    String intent,
    String why,
    List<String> diff,
    List<Guard> guards,
    Action action,
    List<Guard> checks,
    Set<Condition> needs,
    Set<Condition> provides) {

  /** Copies the lists, and refuses a destructive step without a guard. */
  public Step {
    intent = IpAddress.shortenedIn(intent);
    why = IpAddress.shortenedIn(why);
    diff = List.copyOf(diff);
    guards = List.copyOf(guards);
    checks = List.copyOf(checks);
    needs = Set.copyOf(needs);
    provides = Set.copyOf(provides);
    if (effect == Effect.DESTRUCTIVE && guards.isEmpty()) {
      throw new IllegalArgumentException(
          "This is a bug in Cairn: destructive step without guard: " + id);
    }
  }

  /** The commands that the step runs on its node. */
  public List<Command> commands() {
    return switch (action) {
      case Action.Run(var commands) -> commands;
      case Action.Carry(_, _, var write) -> List.of(write);
      case Action.Upload(_, var write) -> List.of(write);
    };
  }

  /** The same step with a further guard. */
  public Step guardedBy(Guard guard) {
    List<Guard> all = Stream.concat(guards.stream(), Stream.of(guard)).toList();
    return new Step(
        id, subject, role, node, mark, effect, intent, why, diff, all, action, checks, needs,
        provides);
  }

  /** The same step with further conditions. */
  public Step also(Set<Condition> moreNeeds, Set<Condition> moreProvides) {
    return new Step(
        id,
        subject,
        role,
        node,
        mark,
        effect,
        intent,
        why,
        diff,
        guards,
        action,
        checks,
        union(needs, moreNeeds),
        union(provides, moreProvides));
  }

  /** The same step with an empty {@code why}. */
  public Step withoutReason() {
    return new Step(
        id, subject, role, node, mark, effect, intent, "", diff, guards, action, checks, needs,
        provides);
  }

  private static Set<Condition> union(Set<Condition> one, Set<Condition> other) {
    Set<Condition> both = new TreeSet<>(one);
    both.addAll(other);
    return both;
  }

  /** Starts a step about a layer; {@code verb} makes its id unique for that layer and node. */
  public static Builder layer(LayerName layer, String verb, NodeName node) {
    return new Builder(new Subject.OfLayer(layer), verb, node);
  }

  /** Starts a step about the node itself. */
  public static Builder node(String aspect, String verb, NodeName node) {
    return node(new Subject.OfNode(aspect), verb, node);
  }

  /** Starts a step about an aspect of the node that other code refers to. */
  public static Builder node(Subject.OfNode aspect, String verb, NodeName node) {
    return new Builder(aspect, verb, node);
  }

  /** A builder of steps; ends with {@link #build}. By default the step is a safe creation. */
  public static final class Builder {
    private final Subject subject;
    private final String verb;
    private final NodeName node;
    private StepRole role = StepRole.ORDINARY;
    private PlanSymbol mark = PlanSymbol.CREATE;
    private Effect effect = Effect.SAFE;
    private String intent = "";
    private String why = "";
    private List<String> diff = List.of();
    private final List<Guard> guards = new ArrayList<>();
    private final List<Command> commands = new ArrayList<>();
    private Optional<Action> carried = Optional.empty();
    private final List<Guard> checks = new ArrayList<>();
    private final Set<Condition> needs = new TreeSet<>();
    private final Set<Condition> provides = new TreeSet<>();

    private Builder(Subject subject, String verb, NodeName node) {
      this.subject = subject;
      this.verb = verb;
      this.node = node;
    }

    /**
     * Sets the sentence that says what the step does, and the observation that makes it necessary.
     */
    public Builder says(String intent, String why) {
      this.intent = intent;
      this.why = why;
      return this;
    }

    /** Sets the changes to the user's files. */
    public Builder diff(List<String> lines) {
      this.diff = lines;
      return this;
    }

    /** Sets the role by which other planners recognize the step. */
    public Builder role(StepRole role) {
      this.role = role;
      return this;
    }

    /** Sets a sign other than {@code +}. */
    public Builder mark(PlanSymbol mark) {
      this.mark = mark;
      return this;
    }

    /** Sets an effect other than safe. */
    public Builder effect(Effect effect) {
      this.effect = effect;
      return this;
    }

    /** Adds a precondition. */
    public Builder guard(Guard guard) {
      guards.add(guard);
      return this;
    }

    /** Appends commands. */
    public Builder runs(Command... more) {
      return runs(Arrays.asList(more));
    }

    /** Appends commands. */
    public Builder runs(List<Command> more) {
      commands.addAll(more);
      return this;
    }

    /** Makes the step copy data, which may be secret, from another node. */
    public Builder carries(NodeName from, Command read, Command write) {
      carried = Optional.of(new Action.Carry(from, read, write));
      return this;
    }

    /** Makes the step copy a secret from the workstation. */
    public Builder uploads(ServiceFile secret, Command write) {
      return uploads(Payload.of(secret), write);
    }

    public Builder uploads(Payload secret, Command write) {
      carried = Optional.of(new Action.Upload(secret, write));
      return this;
    }

    /** Adds the guards and checks of a step whose commands this one runs among its own. */
    public Builder includes(Step part) {
      guards.addAll(part.guards());
      checks.addAll(part.checks());
      return this;
    }

    /** Adds a postcondition. */
    public Builder check(Guard check) {
      checks.add(check);
      return this;
    }

    /** Adds conditions that other steps must establish first. */
    public Builder needs(Condition... conditions) {
      needs.addAll(Arrays.asList(conditions));
      return this;
    }

    /** Adds conditions that other steps must establish first. */
    public Builder needs(Collection<Condition> conditions) {
      needs.addAll(conditions);
      return this;
    }

    /** Adds conditions that hold after the step. */
    public Builder provides(Condition... conditions) {
      provides.addAll(Arrays.asList(conditions));
      return this;
    }

    public Step build() {
      if (carried.isPresent() && !commands.isEmpty()) {
        throw new IllegalStateException("a step either runs commands or carries data");
      }
      return new Step(
          subject.word() + "/" + verb + "@" + node,
          subject,
          role,
          node,
          mark,
          effect,
          intent,
          why,
          diff,
          guards,
          carried.orElseGet(() -> new Action.Run(commands)),
          checks,
          needs,
          provides);
    }
  }
}
