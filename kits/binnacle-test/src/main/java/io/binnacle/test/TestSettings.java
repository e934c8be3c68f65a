package io.binnacle.test;

import io.binnacle.embedded.ControlPlaneException;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/// The settings of a test, from the annotations of the test, its class and the enclosing classes.
///
/// @param owner the context of the test or class that owns the control plane, and at whose end it
///   is closed
/// @param isShared whether all tests of a class use the same control plane
/// @param manifests the paths that [Manifests] name, those of the outermost class first
record TestSettings(
    ExtensionContext owner, boolean isShared, BinnacleTest annotation, List<String> manifests) {
  private static final String ALL_CONTROLLERS = "*";
  static final String VERSION_PARAMETER = "binnacle.test.kubernetesVersion";

  static TestSettings of(ExtensionContext test) {
    List<ExtensionContext> contextsFromInnermost = new ArrayList<>();
    for (Optional<ExtensionContext> next = Optional.of(test); next.isPresent(); ) {
      contextsFromInnermost.add(next.get());
      next = next.get().getParent();
    }
    ExtensionContext annotated =
        contextsFromInnermost.stream()
            .filter(context -> find(context, BinnacleTest.class).isPresent())
            .findFirst()
            .orElse(test);
    BinnacleTest annotation =
        find(annotated, BinnacleTest.class)
            .orElseThrow(() -> new IllegalStateException("no @BinnacleTest on " + test));
    boolean isShared = annotation.shared() && annotated.getTestMethod().isEmpty();
    ExtensionContext owner = isShared ? annotated : test;
    if (!MatrixVersion.of(test).equals(MatrixVersion.of(owner))) {
      throw new ControlPlaneException(
          "@ForEachKubernetesVersion within "
              + owner.getDisplayName()
              + ": all of its tests share one control plane: repeat that class instead, or add"
              + " @BinnacleTest to the repeated test");
    }
    List<String> manifests = new ArrayList<>();
    Optional<AnnotatedElement> seen = Optional.empty();
    boolean isWithinOwner = true;
    for (ExtensionContext context : contextsFromInnermost) {
      isWithinOwner &= !context.equals(owner);
      // Each invocation of a parameterized test has a context of its own below the method's.
      if (!context.getElement().equals(seen)) {
        Optional<Manifests> found = find(context, Manifests.class);
        if (found.isPresent() && isWithinOwner) {
          throw new ControlPlaneException(
              "@Manifests on "
                  + context.getDisplayName()
                  + ": it shares its control plane with all tests of "
                  + owner.getDisplayName()
                  + ": declare the manifests there, or call load() in the test");
        }
        found.ifPresent(paths -> manifests.addAll(0, List.of(paths.value())));
        seen = context.getElement();
      }
    }
    return new TestSettings(owner, isShared, annotation, manifests);
  }

  /// Whether a context is that of a repeated class whose tests share a control plane for each
  /// version.
  static boolean sharesInEachRepetition(ExtensionContext context) {
    return MatrixVersion.enclosesRepetitions(context)
        && find(context, BinnacleTest.class).filter(BinnacleTest::shared).isPresent();
  }

  /// Starts the control plane of the test, as a fork of a warm one.
  ControlPlane fork() {
    boolean isAnalyzed = TestAnalysis.isEnabled(owner);
    ControlPlane fork =
        WarmControlPlanes.fork(
            flags(), ManifestPaths.read(manifests, owner.getRequiredTestClass().getClassLoader()));
    if (isAnalyzed) {
      fork.startAnalysis();
    }
    return fork;
  }

  private List<String> flags() {
    List<String> configuredFlags = List.of(annotation.flags());
    List<String> flags = new ArrayList<>(configuredFlags);
    kubernetesVersion().ifPresent(version -> flags.add("--kubernetes-version=" + version));
    for (String gate : annotation.featureGates()) {
      flags.add("--feature-gates=" + gate);
    }
    List<String> controllers = List.of(annotation.controllers());
    if (!controllers.isEmpty()) {
      flags.add("--controllers=" + String.join(",", controllers));
    }
    if (controllers.contains(ALL_CONTROLLERS)) {
      for (String addition : List.of("--scheduler=true", "--nodes=1")) {
        String name = addition.substring(0, addition.indexOf('='));
        if (configuredFlags.stream().noneMatch(flag -> flag.startsWith(name))) {
          flags.add(addition);
        }
      }
    }
    return flags;
  }

  /// Returns the version, unless a flag selects it.
  private Optional<String> kubernetesVersion() {
    boolean isElement = !annotation.kubernetesVersion().isEmpty();
    boolean isFlag =
        Arrays.stream(annotation.flags())
            .anyMatch(flag -> flag.matches("--(kubernetes|emulated)-version(=.*)?"));
    Optional<String> repeated = MatrixVersion.of(owner).map(MatrixVersion::version);
    if (repeated.isPresent() && (isElement || isFlag)) {
      throw new ControlPlaneException(
          "both @ForEachKubernetesVersion and @BinnacleTest select the Kubernetes version: remove"
              + " it from @BinnacleTest, or move the test out of the repeated class");
    }
    if (isElement) {
      return Optional.of(annotation.kubernetesVersion());
    }
    return isFlag
        ? Optional.empty()
        : repeated.or(() -> owner.getConfigurationParameter(VERSION_PARAMETER));
  }

  private static <A extends Annotation> Optional<A> find(ExtensionContext context, Class<A> type) {
    return AnnotationSupport.findAnnotation(context.getElement(), type);
  }
}
