package io.cairn.sim;

import io.cairn.contract.Engine;
import io.cairn.contract.step.Action;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Step;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.function.UnaryOperator;

/** An engine with a mistake in its steps: what the simulation must notice. */
final class Mutant {
  private Mutant() {}

  /** The same step without any proof before or after it. */
  static Step unguarded(Step step) {
    return doing(step, step.action());
  }

  /** The step runs this instead of its own commands, without any proof. */
  static Step doing(Step step, List<Command> commands) {
    return doing(step, new Action.Run(commands));
  }

  /** Steps of that verb run this instead of their own commands, without any proof. */
  static UnaryOperator<Step> instead(String verb, Command... commands) {
    return step -> step.id().contains("/" + verb + "@") ? doing(step, List.of(commands)) : step;
  }

  private static Step doing(Step step, Action action) {
    return new Step(
        step.id(),
        step.subject(),
        step.role(),
        step.node(),
        step.mark(),
        // a destructive step without guards cannot even be made
        Effect.SAFE,
        step.intent(),
        step.why(),
        step.diff(),
        List.of(),
        action,
        List.of(),
        step.needs(),
        step.provides());
  }

  /** The engine with all its interfaces, and with the mistake in every step that it returns. */
  static Engine of(Engine engine, UnaryOperator<Step> mistake) {
    return (Engine)
        Proxy.newProxyInstance(
            Engine.class.getClassLoader(),
            engine.getClass().getInterfaces(),
            (_, method, arguments) ->
                switch (method.invoke(engine, arguments)) {
                  case List<?> list ->
                      list.stream()
                          .map(each -> each instanceof Step step ? mistake.apply(step) : each)
                          .toList();
                  case Object other -> other;
                });
  }
}
