package io.cairn.lab.scenario;

import java.io.IOException;
import java.lang.reflect.Method;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestWatcher;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/** Records the result of one class with {@link Proves}. A run of only some cases is no pass. */
final class JavaScenario implements TestWatcher, AfterAllCallback {
  private final Recorder recorder = new Recorder();
  private final Instant start = Instant.now();
  private final Set<Method> passed = ConcurrentHashMap.newKeySet();
  private volatile boolean hasFailed;
  private volatile boolean isPartial =
      System.getProperties().stringPropertyNames().stream()
          .anyMatch(name -> name.startsWith("cairn."));

  /** The claim of each lab test in Java, by the name of its class. */
  static SortedMap<String, String> claims() {
    SortedMap<String, String> claims = new TreeMap<>();
    for (Class<?> test :
        ReflectionSupport.findAllClassesInPackage(
            "io.cairn", each -> each != ScenarioLabTest.class, name -> name.endsWith("LabTest"))) {
      claims.put(
          test.getSimpleName(),
          Objects.requireNonNull(test.getAnnotation(Proves.class), test + " lacks @Proves")
              .value());
    }
    return claims;
  }

  @Override
  public void testSuccessful(ExtensionContext context) {
    passed.add(context.getRequiredTestMethod());
  }

  @Override
  public void testAborted(ExtensionContext context, @Nullable Throwable cause) {
    isPartial = true;
  }

  @Override
  public void testFailed(ExtensionContext context, @Nullable Throwable cause) {
    hasFailed = true;
  }

  @Override
  public void afterAll(ExtensionContext context) throws IOException {
    Class<?> test = context.getRequiredTestClass();
    boolean isFailure = hasFailed || context.getExecutionException().isPresent();
    List<Method> cases =
        AnnotationSupport.findAnnotatedMethods(
            test, Testable.class, HierarchyTraversalMode.TOP_DOWN);
    if (isFailure || (!isPartial && passed.containsAll(cases))) {
      recorder.record(test.getSimpleName(), !isFailure, start, FixtureLab.Build.UNKNOWN);
    }
  }
}
