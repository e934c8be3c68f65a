package io.binnacle.test;

import java.util.Optional;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.platform.commons.support.AnnotationSupport;

/// The version of one repetition of [ForEachKubernetesVersion], in JUnit's store. Unlike
/// [VersionMatrixExtension], this class also loads with JUnit before 5.13.
///
/// @param invocationId the unique ID of the repetition's context
record MatrixVersion(String version, String invocationId) {
  private static final Namespace NAMESPACE = Namespace.create(MatrixVersion.class);

  static void set(ExtensionContext invocation, String version) {
    invocation
        .getStore(NAMESPACE)
        .put(MatrixVersion.class, new MatrixVersion(version, invocation.getUniqueId()));
  }

  /// Returns the version of the innermost repetition that a context is, or is within.
  static Optional<MatrixVersion> of(ExtensionContext context) {
    return Optional.ofNullable(
        context.getStore(NAMESPACE).get(MatrixVersion.class, MatrixVersion.class));
  }

  /// Whether a context is one repetition.
  static boolean isRepetition(ExtensionContext context) {
    return of(context).filter(own -> own.invocationId().equals(context.getUniqueId())).isPresent();
  }

  /// Whether a context is that of a repeated class, which encloses the repetitions.
  static boolean enclosesRepetitions(ExtensionContext context) {
    return context.getTestMethod().isEmpty()
        && AnnotationSupport.isAnnotated(context.getElement(), ForEachKubernetesVersion.class)
        && !isRepetition(context);
  }
}
