package io.binnacle.test;

import java.lang.reflect.Modifier;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestPlan;

/// Initializes [BinnacleTest] classes that have a static `@RegisterExtension` field while the
/// default client is guarded. JUnit would initialize them before it calls any extension, and such a
/// field often creates a client.
///
/// Not part of the API: it is public so that JUnit can load it as a service.
public final class StaticExtensionGuard implements TestExecutionListener {
  /// Called by JUnit.
  public StaticExtensionGuard() {}

  @Override
  public void testPlanExecutionStarted(TestPlan plan) {
    plan.getRoots().stream()
        .flatMap(engine -> plan.getDescendants(engine).stream())
        .filter(test -> test.getUniqueId().contains("[engine:junit-jupiter]"))
        .flatMap(test -> test.getSource().stream())
        .flatMap(source -> source instanceof ClassSource type ? Stream.of(type) : Stream.empty())
        .map(ClassSource::getJavaClass)
        .filter(type -> isGuarded(type) && hasStaticExtension(type))
        .forEach(StaticExtensionGuard::initialize);
  }

  private static boolean isGuarded(Class<?> type) {
    return AnnotationSupport.findAnnotation(type, BinnacleTest.class)
        .filter(BinnacleTest::guardDefaultClient)
        .isPresent();
  }

  private static boolean hasStaticExtension(Class<?> type) {
    return AnnotationSupport.findAnnotatedFields(type, RegisterExtension.class).stream()
        .anyMatch(field -> Modifier.isStatic(field.getModifiers()));
  }

  private static void initialize(Class<?> type) {
    DefaultClientGuard.acquire();
    try {
      Class.forName(type.getName(), /* initialize= */ true, type.getClassLoader());
    } catch (ClassNotFoundException | Error e) {
      // JUnit reports this as the failure of the class when it reads the field. The JVM keeps the
      // cause.
    } finally {
      DefaultClientGuard.release();
    }
  }
}
