package io.binnacle.test;

import java.lang.reflect.Constructor;
import java.util.Optional;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.platform.commons.support.AnnotationSupport;

/// Holds the [DefaultClientGuard] for the outermost class or method with [BinnacleTest], from the
/// first callback that JUnit makes until it closes the context. That includes the callbacks of
/// extensions that were registered earlier.
final class DefaultClientGuardExtension
    implements ExecutionCondition, InvocationInterceptor, BeforeAllCallback, BeforeEachCallback {
  private static final Namespace NAMESPACE = Namespace.create(DefaultClientGuardExtension.class);

  /// Conditions run before all other callbacks of a class, but users can deactivate them.
  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    guard(context);
    return ConditionEvaluationResult.enabled("@BinnacleTest disables no tests");
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    guard(context);
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    guard(context);
  }

  /// Guards the constructor of a class in which only a method has the annotation.
  @Override
  public <T> T interceptTestClassConstructor(
      Invocation<T> invocation,
      ReflectiveInvocationContext<Constructor<T>> constructor,
      ExtensionContext context)
      throws Throwable {
    guard(context);
    return invocation.proceed();
  }

  @Override
  public ExtensionContextScope getTestInstantiationExtensionContextScope(ExtensionContext root) {
    return ExtensionContextScope.TEST_METHOD;
  }

  private static void guard(ExtensionContext context) {
    Optional<BinnacleTest> annotation =
        AnnotationSupport.findAnnotation(context.getElement(), BinnacleTest.class);
    if (annotation.isEmpty()) {
      return;
    }
    // A store also returns the values of enclosing contexts.
    ExtensionContext.Store store = context.getStore(NAMESPACE);
    if (annotation.get().guardDefaultClient()) {
      store.getOrComputeIfAbsent(Hold.class, type -> new Hold());
    } else if (store.get(Hold.class) != null) {
      throw new ExtensionConfigurationException(
          "guardDefaultClient = false on "
              + context.getDisplayName()
              + " cannot disable the guard of an enclosing @BinnacleTest; set it on the outermost"
              + " class");
    }
  }

  /// JUnit closes a `CloseableResource` before version 5.13, and an `AutoCloseable` since then.
  @SuppressWarnings("deprecation")
  private static final class Hold
      implements ExtensionContext.Store.CloseableResource, AutoCloseable {
    Hold() {
      DefaultClientGuard.acquire();
    }

    @Override
    public void close() {
      DefaultClientGuard.release();
    }
  }
}
