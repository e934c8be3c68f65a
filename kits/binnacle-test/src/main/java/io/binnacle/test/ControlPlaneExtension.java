package io.binnacle.test;

import io.binnacle.embedded.ControlPlaneException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Resolves the parameters and sets the fields of [BinnacleTest]. A control plane starts when a
/// test first needs it, and is closed after the test.
final class ControlPlaneExtension
    implements ParameterResolver,
        BeforeAllCallback,
        BeforeEachCallback,
        TestExecutionExceptionHandler,
        AfterEachCallback,
        AfterAllCallback {
  private static final Namespace NAMESPACE = Namespace.create(ControlPlaneExtension.class);
  private static final Namespace FIELDS = Namespace.create(InjectedFields.class);
  private static final Namespace REPORTS = Namespace.create(FailureReport.class);

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    Class<?> type = parameter.getParameter().getType();
    return parameter.isAnnotated(Kubeconfig.class)
        ? type == String.class || type == Path.class
        : type == ControlPlane.class || ClientLibrary.of(type).isPresent();
  }

  @Override
  public @Nullable Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    // VersionMatrixExtension skips this call of a @BeforeAll or @AfterAll method.
    if (parameter.getDeclaringExecutable() instanceof Method
        && TestSettings.sharesInEachRepetition(context)) {
      return null;
    }
    return resolve(parameter.getParameter().getType(), context);
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    if (TestSettings.of(context).isShared() && !MatrixVersion.enclosesRepetitions(context)) {
      fields(context)
          .injectStatic(context.getRequiredTestClass(), field -> resolve(field.getType(), context));
    }
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    InjectedFields fields = fields(context);
    for (Object test : context.getRequiredTestInstances().getAllInstances()) {
      fields.injectStatic(test.getClass(), field -> resolveStatic(field, context));
      fields.injectInstance(test, field -> resolve(field.getType(), context));
    }
  }

  private static Object resolveStatic(Field field, ExtensionContext test) {
    if (test.getExecutionMode() == ExecutionMode.CONCURRENT) {
      throw new ControlPlaneException(
          "cannot set "
              + field
              + ": concurrent tests each have their own control plane: remove \"static\", or use"
              + " @BinnacleTest(shared = true) to share one");
    }
    return resolve(field.getType(), test);
  }

  private static InjectedFields fields(ExtensionContext context) {
    return context
        .getStore(FIELDS)
        .getOrComputeIfAbsent(
            context.getUniqueId(), id -> new InjectedFields(), InjectedFields.class);
  }

  private static Object resolve(Class<?> type, ExtensionContext context) {
    TestSettings settings = TestSettings.of(context);
    if (!settings.isShared() && context.getTestMethod().isEmpty()) {
      throw new ParameterResolutionException(
          "there is no control plane outside a test, since each test has its own: use the "
              + type.getSimpleName()
              + " in the test or in @BeforeEach, or use @BinnacleTest(shared = true) to share"
              + " one");
    }
    if (MatrixVersion.enclosesRepetitions(context)) {
      throw new ParameterResolutionException(
          "there is no control plane for all Kubernetes versions, since each has its own: use the "
              + type.getSimpleName()
              + " in a test or a lifecycle method");
    }
    ExtensionContext owner = settings.owner();
    return owner
        .getStore(NAMESPACE)
        .getOrComputeIfAbsent(
            owner.getUniqueId(),
            id -> new TestControlPlane(settings.fork()),
            TestControlPlane.class)
        .resolve(type);
  }

  /// Makes JUnit 5.12 and later construct the test's instance within the test's own context, so
  /// that constructors can take its control plane.
  @Override
  public ExtensionContextScope getTestInstantiationExtensionContextScope(ExtensionContext root) {
    return ExtensionContextScope.TEST_METHOD;
  }

  @Override
  public void handleTestExecutionException(ExtensionContext context, Throwable failure)
      throws Throwable {
    // Before @AfterEach methods delete objects.
    find(context).ifPresent(controlPlane -> report(context).keepCluster(failure, controlPlane));
    throw find(context).isPresent() ? report(context).nameInMessage(failure) : failure;
  }

  @Override
  public void afterEach(ExtensionContext context) {
    try {
      context.getExecutionException().ifPresent(failure -> addReport(failure, context));
      check(context);
    } catch (AssertionError problem) {
      addReport(problem, context);
      throw problem;
    } finally {
      close(context);
    }
  }

  @Override
  public void afterAll(ExtensionContext context) {
    try {
      check(context);
    } finally {
      close(context);
    }
  }

  private static void addReport(Throwable failure, ExtensionContext test) {
    find(test)
        .ifPresent(
            controlPlane -> {
              report(test).add(failure, controlPlane);
              report(test).keepCluster(failure, controlPlane);
            });
  }

  private static FailureReport report(ExtensionContext test) {
    return test.getStore(REPORTS)
        .getOrComputeIfAbsent(
            test.getUniqueId(), id -> new FailureReport(test), FailureReport.class);
  }

  private static void check(ExtensionContext context) {
    ownedBy(context)
        .ifPresent(
            controlPlane -> {
              FaultRuleChecks.check(controlPlane, context);
              TestAnalysis.check(controlPlane, context);
            });
  }

  /// Returns the control plane of a test, its own or a shared one, if it was started.
  private static Optional<ControlPlane> find(ExtensionContext test) {
    return ownedBy(TestSettings.of(test).owner());
  }

  private static Optional<ControlPlane> ownedBy(ExtensionContext owner) {
    return Optional.ofNullable(
            owner.getStore(NAMESPACE).get(owner.getUniqueId(), TestControlPlane.class))
        .map(TestControlPlane::controlPlane);
  }

  /// Closes the control plane that this context owns. JUnit does that automatically only since
  /// version 5.13.
  private static void close(ExtensionContext owner) {
    fields(owner).reset();
    TestControlPlane testControlPlane =
        owner.getStore(NAMESPACE).remove(owner.getUniqueId(), TestControlPlane.class);
    if (testControlPlane != null) {
      testControlPlane.close();
    }
  }
}
