package io.binnacle.test;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.AfterClassTemplateInvocationCallback;
import org.junit.jupiter.api.extension.BeforeClassTemplateInvocationCallback;
import org.junit.jupiter.api.extension.ClassTemplateInvocationContext;
import org.junit.jupiter.api.extension.ClassTemplateInvocationContextProvider;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;

/// Repeats a class or a method with [ForEachKubernetesVersion].
///
/// JUnit calls `@BeforeAll` and `@AfterAll` methods once, around all repetitions. In a class that
/// shares a control plane they prepare that control plane, so this extension moves them into each
/// repetition.
final class VersionMatrixExtension
    implements ClassTemplateInvocationContextProvider,
        TestTemplateInvocationContextProvider,
        BeforeClassTemplateInvocationCallback,
        AfterClassTemplateInvocationCallback,
        InvocationInterceptor {
  private static final String VERSIONS_PARAMETER = "binnacle.test.kubernetesVersions";

  private final ControlPlaneExtension controlPlanes = new ControlPlaneExtension();

  private record Repetition(String version)
      implements ClassTemplateInvocationContext, TestTemplateInvocationContext {
    @Override
    public String getDisplayName(int index) {
      return "Kubernetes " + version;
    }

    @Override
    public List<Extension> getAdditionalExtensions() {
      return List.of();
    }

    @Override
    public void prepareInvocation(ExtensionContext invocation) {
      MatrixVersion.set(invocation, version);
    }
  }

  @Override
  public boolean supportsClassTemplate(ExtensionContext context) {
    return annotation(context).isPresent();
  }

  @Override
  public boolean supportsTestTemplate(ExtensionContext context) {
    return annotation(context).isPresent();
  }

  @Override
  public Stream<? extends ClassTemplateInvocationContext> provideClassTemplateInvocationContexts(
      ExtensionContext context) {
    if (TestSettings.sharesInEachRepetition(context)
        && context.getExecutionMode() == ExecutionMode.CONCURRENT) {
      throw new ExtensionConfigurationException(
          "the versions of "
              + context.getDisplayName()
              + " cannot run concurrently with @BinnacleTest(shared = true), because they have the"
              + " same static fields: add @Execution(SAME_THREAD) to the class");
    }
    return versions(context).stream().map(Repetition::new);
  }

  @Override
  public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(
      ExtensionContext context) {
    return versions(context).stream().map(Repetition::new);
  }

  private static Optional<ForEachKubernetesVersion> annotation(ExtensionContext context) {
    return AnnotationSupport.findAnnotation(context.getElement(), ForEachKubernetesVersion.class);
  }

  private static List<String> versions(ExtensionContext context) {
    List<String> items =
        Stream.of(
                String.join(",", annotation(context).orElseThrow().value()),
                context.getConfigurationParameter(VERSIONS_PARAMETER).orElse(""),
                context.getConfigurationParameter(TestSettings.VERSION_PARAMETER).orElse(""))
            .map(VersionMatrixExtension::split)
            .filter(list -> !list.isEmpty())
            .findFirst()
            .orElse(List.of("all"));
    return SupportedVersions.expand(items);
  }

  private static List<String> split(String list) {
    return Stream.of(list.split(",", -1))
        .map(String::strip)
        .filter(item -> !item.isEmpty())
        .toList();
  }

  @Override
  public void interceptBeforeAllMethod(
      Invocation<Void> call, ReflectiveInvocationContext<Method> method, ExtensionContext context)
      throws Throwable {
    proceedUnlessMoved(call, context);
  }

  @Override
  public void interceptAfterAllMethod(
      Invocation<Void> call, ReflectiveInvocationContext<Method> method, ExtensionContext context)
      throws Throwable {
    proceedUnlessMoved(call, context);
  }

  private static void proceedUnlessMoved(Invocation<Void> call, ExtensionContext context)
      throws Throwable {
    if (TestSettings.sharesInEachRepetition(context)) {
      call.skip();
    } else {
      call.proceed();
    }
  }

  @Override
  public void beforeClassTemplateInvocation(ExtensionContext invocation) {
    if (isSharedRepetition(invocation)) {
      controlPlanes.beforeAll(invocation);
      invokeAll(BeforeAll.class, HierarchyTraversalMode.TOP_DOWN, invocation);
    }
  }

  @Override
  public void afterClassTemplateInvocation(ExtensionContext invocation) {
    if (isSharedRepetition(invocation)) {
      try {
        invokeAll(AfterAll.class, HierarchyTraversalMode.BOTTOM_UP, invocation);
      } finally {
        controlPlanes.afterAll(invocation);
      }
    }
  }

  private static boolean isSharedRepetition(ExtensionContext invocation) {
    return invocation.getParent().filter(TestSettings::sharesInEachRepetition).isPresent();
  }

  private static void invokeAll(
      Class<? extends Annotation> type, HierarchyTraversalMode order, ExtensionContext invocation) {
    // Only a class with the lifecycle PER_CLASS has an instance here.
    Object instance =
        invocation.getParent().flatMap(ExtensionContext::getTestInstance).orElse(null);
    for (Method method :
        AnnotationSupport.findAnnotatedMethods(invocation.getRequiredTestClass(), type, order)) {
      invocation.getExecutableInvoker().invoke(method, instance);
    }
  }
}
