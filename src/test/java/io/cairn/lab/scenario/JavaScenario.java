package io.cairn.lab.scenario;

import io.cairn.lab.scenario.FixtureLab.Build;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestWatcher;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Records each {@link JavaCases case} of a class with {@link Proves}, and skips those that the
 * queue has not asked for. A case may be several tests, so its end is the start of the next case.
 */
final class JavaScenario
    implements ExecutionCondition,
        BeforeAllCallback,
        BeforeEachCallback,
        AfterTestExecutionCallback,
        TestWatcher,
        AfterAllCallback {
  /** These options only choose cases. Any other changes what a case proves. */
  private static final Pattern CHOICE = Pattern.compile("cairn\\.(reference|boot|outage|turn)");

  private record Run(String id, Instant start, Set<Method> passed, Set<Flaw> flaws) {}

  private enum Flaw {
    FAILED,
    PARTIAL
  }

  private final Recorder recorder = new Recorder();
  private Instant start = Instant.now();
  private Build build = Build.UNKNOWN;
  private Optional<Run> current = Optional.empty();

  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    // only a single test has an argument; a parameterized method is the parent of its tests
    boolean isContainer =
        context.getTestMethod().isEmpty()
            || (context.getRequiredTestMethod().isAnnotationPresent(MethodSource.class)
                && context.getParent().flatMap(ExtensionContext::getTestMethod).isEmpty());
    return isContainer || isWanted(id(context))
        ? ConditionEvaluationResult.enabled("wanted")
        : ConditionEvaluationResult.disabled("not queued");
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    start = Instant.now();
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    run(context);
  }

  @Override
  public void afterTestExecution(ExtensionContext context) throws IOException {
    if (context.getExecutionException().isPresent()) {
      LabJournals.save(start, id(context));
    }
  }

  @Override
  public void testSuccessful(ExtensionContext context) {
    run(context).passed().add(context.getRequiredTestMethod());
  }

  @Override
  public void testAborted(ExtensionContext context, @Nullable Throwable cause) {
    run(context).flaws().add(Flaw.PARTIAL);
  }

  @Override
  public void testFailed(ExtensionContext context, @Nullable Throwable cause) {
    run(context).flaws().add(Flaw.FAILED);
  }

  @Override
  public void afterAll(ExtensionContext context) throws IOException {
    Class<?> test = context.getRequiredTestClass();
    boolean hasFailed = context.getExecutionException().isPresent();
    if (current.isPresent()) {
      if (hasFailed) {
        current.get().flaws().add(Flaw.FAILED);
      }
      record(test, current.get());
    } else if (hasFailed) {
      for (String id : wanted(test)) {
        recorder.record(id, false, start, build);
      }
    }
  }

  /** The run of this test's case. The first test of a case records the previous case. */
  private Run run(ExtensionContext context) {
    String id = id(context);
    if (current.filter(run -> run.id().equals(id)).isEmpty()) {
      try {
        if (current.isPresent()) {
          record(context.getRequiredTestClass(), current.get());
        } else {
          long seconds = Duration.between(start, Instant.now()).toSeconds();
          build = new Build(seconds, build.accelerator(), build.versions());
        }
        current =
            Optional.of(
                new Run(id, recorder.begin(id), new HashSet<>(), EnumSet.noneOf(Flaw.class)));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return current.orElseThrow();
  }

  private void record(Class<?> test, Run run) throws IOException {
    boolean hasPassed =
        run.flaws().isEmpty()
            && (!JavaCases.isOneCase(test) || run.passed().containsAll(JavaCases.methods(test)))
            && System.getProperties().stringPropertyNames().stream()
                .filter(name -> name.startsWith("cairn."))
                .allMatch(CHOICE.asMatchPredicate());
    if ((hasPassed || run.flaws().contains(Flaw.FAILED)) && wanted(test).contains(run.id())) {
      recorder.record(run.id(), hasPassed, run.start(), build);
    }
  }

  private static List<String> wanted(Class<?> test) throws IOException {
    return JavaCase.all(Checkout.HERE).stream()
        .filter(each -> each.test().equals(test.getSimpleName()))
        .map(JavaCase::id)
        .filter(JavaScenario::isWanted)
        .toList();
  }

  private static boolean isWanted(String id) {
    return Unit.queued().isEmpty() || Unit.queued().contains(id);
  }

  /** With {@code name = "{0}"}, the display name is the argument, which JUnit may have quoted. */
  private static String id(ExtensionContext context) {
    return JavaCases.id(
        context.getRequiredTestClass(),
        context.getRequiredTestMethod(),
        context.getDisplayName().replace("\"", ""));
  }
}
